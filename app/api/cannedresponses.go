package api

import (
	"context"
	"net/http"

	"holdfast/backend/service/automation"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// CannedResponses lists the canned responses for one record.
type CannedResponses struct {
	Replies []site.CannedResponse `json:"replies"`
}

// registerCannedResponses adds the route to list the canned responses, filled in for a record.
func (s *routes) registerCannedResponses(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/records/{id}/replies", "ready-replies", "List the canned responses, filled in for a record",
		s.listCannedResponses,
	)
}

// listCannedResponses responds with the canned responses for a record's kind, with their placeholders filled in for that record.
func (s *routes) listCannedResponses(ctx context.Context, in *web.ByID) (*web.Body[CannedResponses], error) {
	v, state, err := s.LoadRecord(ctx, "api.readyReplies", in.ID)
	if err != nil {
		return nil, err
	}
	all := CannedResponses{Replies: []site.CannedResponse{}}
	resolve := site.PlaceholderResolver(v, state)
	for _, reply := range site.BuildCannedResponses(v, state.Kind) {
		reply.Text, reply.Effects = automation.ExpandInMarkdown(reply.Text, resolve),
			site.DescribeMutations(v, state.Kind, reply.Changes)
		all.Replies = append(all.Replies, reply)
	}
	return web.Respond(all, nil)
}
