package api

import (
	"context"
	"net/http"

	"holdfast/backend/engine/record"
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
		web.OfRecord(s.Server, site.AnyKind, listCannedResponses),
	)
}

// listCannedResponses responds with the canned responses for a record's kind, with their placeholders filled in for that record.
func listCannedResponses(_ context.Context, r *site.ReadContext, state *record.State) (CannedResponses, error) {
	all := CannedResponses{Replies: []site.CannedResponse{}}
	resolve := site.PlaceholderResolver(r.Services, state)
	for _, reply := range site.BuildCannedResponses(r.Services, state.Kind) {
		reply.Text, reply.Effects = automation.ExpandInMarkdown(reply.Text, resolve),
			site.DescribeMutations(r.Services, state.Kind, reply.Changes)
		all.Replies = append(all.Replies, reply)
	}
	return all, nil
}
