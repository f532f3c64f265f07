package api

import (
	"context"
	"net/http"

	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type ReassignInputBody struct {
	From string `json:"from,omitempty" doc:"the id of an approver who has not voted yet; omitted if there is no approver"`
	To   string `json:"to" doc:"the id of the active person who decides instead"`
}

// registerApprovals adds the routes that list the user's pending approvals, vote on one, and reassign one.
func (s *routes) registerApprovals(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/approvals", "list-approvals", "List the approvals that await your decision",
		web.WithoutInput(s.Server, site.ListApprovals),
	)
	web.Handle(
		router, http.MethodPost, "/records/{id}/vote", "vote", "Approve or reject a record",
		web.WithRecordAndBody(s.Server, site.AnyKind, site.CastVote),
	)
	web.Handle(
		router, http.MethodPost, "/records/{id}/reassign-approval", "reassign-approval", "Reassign a pending approval",
		web.WithRecordAndBody(s.Server, site.AnyKind, reassignApproval),
	)
}

// reassignApproval gives an approver's pending vote to another person, or assigns one if the round has no approver. It responds with
// the updated record.
func reassignApproval(ctx context.Context, r *site.ReadContext, state *record.State, in *ReassignInputBody) (site.RecordView, error) {
	from, err := site.ParseOptionalID(in.From)
	if err != nil {
		return site.RecordView{}, err
	}
	to, err := site.ParseID(in.To)
	if err != nil {
		return site.RecordView{}, err
	}
	return r.RecordResponse(approvals.Reassign(ctx, r.Desk, r.Actor, state.ID, from, to))
}
