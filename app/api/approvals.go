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

type voteInput struct {
	web.ByID
	Body struct {
		Approve bool   `json:"approve"`
		Reason  string `json:"reason,omitempty" doc:"required for a rejection"`
		Round   string `json:"round,omitempty" doc:"the round that was shown; defaults to the current one"`
		Meeting string `json:"meeting,omitempty" doc:"the CAB meeting in which the vote is cast; its chair votes for all attendees"`
	}
}

type reassignInput struct {
	web.ByID
	Body struct {
		From string `json:"from,omitempty" doc:"the id of an approver who has not voted yet; omitted if there is no approver"`
		To   string `json:"to" doc:"the id of the active person who decides instead"`
	}
}

// registerApprovals adds the routes that list the user's pending approvals, vote on one, and reassign one.
func (s *routes) registerApprovals(router *web.Router) {
	web.Handle(router, http.MethodGet, "/approvals", "list-approvals", "List the approvals that await your decision", s.listApprovals)
	web.Handle(router, http.MethodPost, "/records/{id}/vote", "vote", "Approve or reject a record", s.vote)
	web.Handle(
		router, http.MethodPost, "/records/{id}/reassign-approval", "reassign-approval", "Reassign a pending approval", s.reassignApproval,
	)
}

// reassignApproval gives an approver's pending vote to another person, or assigns one if the round has no approver. It responds with
// the updated record.
func (s *routes) reassignApproval(ctx context.Context, in *reassignInput) (*web.Body[site.RecordView], error) {
	v, state, err := s.LoadRecord(ctx, "api.reassignApproval", in.ID)
	if err != nil {
		return nil, err
	}
	var from record.ID
	if in.Body.From != "" {
		if from, err = site.ParseID(in.Body.From); err != nil {
			return nil, err
		}
	}
	to, err := site.ParseID(in.Body.To)
	if err != nil {
		return nil, err
	}
	if state, err = v.Desk.Approvals().Reassign(ctx, v.Actor, state.ID, from, to); err != nil {
		return nil, err
	}
	return web.Respond(v.RecordView(state), nil)
}

// listApprovals responds with the records that await the current user's vote, earliest deadline first, or their direct approval.
func (s *routes) listApprovals(ctx context.Context, _ *struct{}) (*web.Body[site.PendingApprovals], error) {
	v, err := s.Services(ctx, "api.approvals")
	if err != nil {
		return nil, err
	}
	pending, err := v.PendingApprovals()
	if err != nil {
		return nil, err
	}
	pending.Direct, err = directApprovals(v)
	return web.Respond(pending, err)
}

// vote saves the actor's approval or rejection, dismisses their earlier votes that came too late, and responds with the record. A vote cast
// in a meeting also links the record to that meeting. If the overdue approval has escalated to the actor, their vote decides in place of
// all approvers, unless they vote for other approvers in that meeting.
func (s *routes) vote(ctx context.Context, in *voteInput) (*web.Body[site.RecordView], error) {
	v, state, err := s.LoadRecord(ctx, "api.vote", in.ID)
	if err != nil {
		return nil, err
	}
	ballot := desk.Ballot{Yes: in.Body.Approve, Reason: in.Body.Reason}
	if in.Body.Round != "" {
		if ballot.Round, err = site.ParseID(in.Body.Round); err != nil {
			return nil, err
		}
	}
	if in.Body.Meeting != "" {
		_, meeting, err := s.LoadRecord(ctx, "api.vote", in.Body.Meeting)
		if err != nil {
			return nil, err
		}
		if !v.Presenter(meeting.Kind).HostsVotes {
			return nil, fault.New(fault.NotFound, "api.vote", i18n.T("api.notAMeeting", "This record is not a meeting."))
		}
		ballot.Meeting = meeting.ID
		// The link keeps the record on the agenda after the decision. A member without permission to edit can still vote.
		if _, err := v.Desk.Link(ctx, v.Actor, meeting.ID, link.RelatesTo, state.ID); err != nil && !fault.Is(err, fault.Forbidden) {
			return nil, err
		}
	}
	ballot.Alone = v.Desk.Approvals().IsEscalated(state, v.Actor.Person, v.Now()) &&
		len(v.Desk.Approvals().RepresentedApprovers(state, ballot.Meeting, v.Actor.Person)) == 0
	if state, err = v.Desk.Approvals().Vote(ctx, v.Actor, state.ID, ballot); err != nil {
		return nil, err
	}
	return web.Respond(v.RecordView(state), site.DismissLateVotes(ctx, v, state))
}
