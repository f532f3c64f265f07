package api

import (
	"context"
	"net/http"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type VoteInputBody struct {
	Approve bool   `json:"approve"`
	Reason  string `json:"reason,omitempty" doc:"required for a rejection"`
	Round   string `json:"round,omitempty" doc:"the round that was shown; defaults to the current one"`
	Meeting string `json:"meeting,omitempty" doc:"the CAB meeting in which the vote is cast; its chair votes for all attendees"`
}

type ReassignInputBody struct {
	From string `json:"from,omitempty" doc:"the id of an approver who has not voted yet; omitted if there is no approver"`
	To   string `json:"to" doc:"the id of the active person who decides instead"`
}

// registerApprovals adds the routes that list the user's pending approvals, vote on one, and reassign one.
func (s *routes) registerApprovals(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/approvals", "list-approvals", "List the approvals that await your decision",
		web.WithoutInput(s.Server, listApprovals),
	)
	web.Handle(
		router, http.MethodPost, "/records/{id}/vote", "vote", "Approve or reject a record",
		web.WithRecordAndBody(s.Server, site.AnyKind, castVote),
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
	return r.RecordResponse(r.Desk.Approvals().Reassign(ctx, r.Actor, state.ID, from, to))
}

// listApprovals responds with the records that await the current user's vote, earliest deadline first, or their direct approval.
func listApprovals(_ context.Context, r *site.ReadContext) (site.PendingApprovals, error) {
	pending, err := r.PendingApprovals()
	if err != nil {
		return site.PendingApprovals{}, err
	}
	pending.Direct, err = directApprovals(r.Services)
	return pending, err
}

// castVote saves the actor's approval or rejection, dismisses their earlier votes that came too late, and responds with the record. A vote
// cast in a meeting also links the record to that meeting. If the overdue approval has escalated to the actor, their vote decides in place
// of all approvers, unless they vote for other approvers in that meeting.
func castVote(ctx context.Context, r *site.ReadContext, state *record.State, in *VoteInputBody) (_ site.RecordView, err error) {
	ballot := desk.Ballot{Yes: in.Approve, Reason: in.Reason}
	if ballot.Round, err = site.ParseOptionalID(in.Round); err != nil {
		return site.RecordView{}, err
	}
	if in.Meeting != "" {
		meeting, err := r.FindAny(ctx, in.Meeting)
		if err != nil {
			return site.RecordView{}, err
		}
		if !r.Presenter(meeting.Kind).HostsVotes {
			return site.RecordView{}, fault.New(fault.NotFound, "api.vote", i18n.T("api.notAMeeting", "This record is not a meeting."))
		}
		ballot.Meeting = meeting.ID
		// The link keeps the record on the agenda after the decision. A member without permission to edit can still vote.
		if _, err := r.Desk.Link(ctx, r.Actor, meeting.ID, link.RelatesTo, state.ID); err != nil && !fault.Is(err, fault.Forbidden) {
			return site.RecordView{}, err
		}
	}
	ballot.Alone = r.Desk.Approvals().IsEscalated(state, r.Actor.Person, r.Now()) &&
		len(r.Desk.Approvals().RepresentedApprovers(state, ballot.Meeting, r.Actor.Person)) == 0
	if state, err = r.Desk.Approvals().Vote(ctx, r.Actor, state.ID, ballot); err != nil {
		return site.RecordView{}, err
	}
	return r.RecordView(state), site.DismissLateVotes(ctx, r.Services, state)
}
