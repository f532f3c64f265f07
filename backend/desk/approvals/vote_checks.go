package approvals

import (
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/automation"
)

// validatePersonalStatements returns the reason to refuse an edit that casts an invalid approval vote, changes the pending approvers by
// hand, or marks another person's mention as read. It also refuses an entry with another author or a time of its own in a list that people
// may add to only in their own name.
func validatePersonalStatements(d *desk.Desk, r record.Reader, author record.ID, mutations []record.Mutation) (*record.Reason, error) {
	voted := slices.ContainsFunc(mutations, func(m record.Mutation) bool { return m.Field == trait.FieldVotes && m.Op == record.OpAppend })
	for i := range mutations {
		m := &mutations[i]
		if desk.ClearsMention(m) && m.Value.AsRef() != author {
			return record.NewReason(
				"not_author", i18n.T("desk.mentionOfOther", "Only the mentioned person can mark a mention as read."), nil,
			), nil
		}
		if refusal := d.SelfReportRefusal(m); !refusal.IsZero() && (m.On != 0 || m.By != (record.ID{}) && m.By != author) {
			return record.NewReason("not_author", refusal, nil), nil
		}
		if m.Field == trait.FieldDeciders && !m.Op.Redacts() && !(voted && m.Op == record.OpRemove) {
			return record.NewReason(
				"not_system", i18n.T("desk.approversDerived", "The approvers are determined by the form and cannot be edited manually."),
				nil,
			), nil
		}
		if m.Field != trait.FieldVotes || m.Op != record.OpAppend {
			continue
		}
		state, err := r.Committed(m.Record)
		if err != nil {
			return nil, err
		}
		if desk.ShowsTentative(r) && state != nil {
			state = withPredictedRound(d, state)
		}
		if reason := validateVote(d, r, state, author, m); reason != nil {
			return reason, nil
		}
	}
	return nil, nil
}

// validateVote refuses a vote that is for an unknown round, is backdated or in another person's name, is for the author's own request, or
// rejects without a reason. The vote must also be for one of the round's approvers, who is the author or someone whom the author represents
// as a deputy or in a meeting.
func validateVote(d *desk.Desk, r record.Reader, state *record.State, author record.ID, m *record.Mutation) *record.Reason {
	refuse := func(message i18n.Text) *record.Reason { return record.NewReason("not_asked", message, nil) }
	vote := approval.DecodeVote(m.Value, author, 0)
	var round *approval.Round
	if state != nil {
		round = approval.RoundByID(state, vote.Round)
	}
	switch {
	case round == nil:
		return refuse(i18n.T("desk.noApprovalRequested", "No approval was requested for this record, so there is nothing to vote on."))
	case m.On != 0 || m.By != (record.ID{}) && m.By != author:
		return refuse(i18n.T("desk.voteForOther", "A vote cannot be backdated or cast in another person's name."))
	case round.IsOwnRequest(author):
		return refuse(i18n.T("desk.ownRequest", "You cannot approve or reject your own request."))
	case round.IsImplementer(author) && vote.Seat != author:
		return record.NewReason(desk.DutiesNotSeparated, implementerAsProxyMessage, nil)
	case !round.HasSeat(vote.Seat),
		vote.Seat != author && !slices.Contains(deputiesOf(r, state, vote.Seat), author) &&
			!slices.Contains(representedInMeeting(d, r, state, vote.Meeting, author), vote.Seat):
		return refuse(i18n.T("desk.notApprover", "You are not an approver for this record."))
	case !vote.Yes && strings.TrimSpace(vote.Reason) == "":
		return record.NewReason(desk.ReasonMissing, i18n.T("desk.rejectionNeedsReason", "A rejection needs a reason."), nil)
	}
	return nil
}

// RoundClosed is the code of a vote that arrived too late to count.
const RoundClosed fault.Code = "round_closed"

// refuseLateVote returns the reason to park a vote that no longer counts, so that its author learns of it: the record has changed or was
// reassigned, or the vote contradicts the decision. It returns nil for a late vote that agrees with the decision.
func refuseLateVote(c *desk.GuardContext) (*record.Reason, error) {
	d, r, e := c.Desk, c.Reader, c.Edit
	at := slices.IndexFunc(e.Mutations, func(m record.Mutation) bool { return m.Field == trait.FieldVotes && m.Op == record.OpAppend })
	if at < 0 || e.Author == (record.ID{}) || e.Action == desk.ActionImport {
		return nil, nil
	}
	state, err := r.Committed(e.Mutations[at].Record)
	if err != nil || state == nil {
		return nil, err
	}
	vote, round := approval.DecodeVote(e.Mutations[at].Value, e.Author, e.Time), approval.CurrentRound(state)
	if round == nil || !round.CountsVotesOf(vote.Round) || missedSubjectEdit(d, state, &e.Mutations[at]) {
		return record.NewReason(
			RoundClosed, i18n.T("desk.voteAfterEdit", "The record was edited before this vote arrived, and approval was requested again."),
			nil,
		), nil
	}
	if !round.HasSeat(vote.Seat) {
		return record.NewReason(
			RoundClosed, i18n.T("desk.voteAfterReassignment", "The approval was reassigned before this answer arrived."), nil,
		), nil
	}
	machine, hasWorkflow := d.WorkflowOf(state)
	if !hasWorkflow || d.AwaitsApproval(state) {
		return nil, nil
	}
	agrees := approval.Refused
	if vote.Yes {
		agrees = approval.Approved
	}
	votes := approval.VotesOn(state)
	_, notBegun := machine.ApprovalStateBefore(state.Shown(trait.FieldStatus).AsText())
	if approval.Tally(round, votes).Outcome == agrees ||
		notBegun && (vote.Yes || approval.Tally(round, append(votes, vote)).Outcome == agrees) {
		return nil, nil
	}
	if IsCancelled(d, state) {
		return record.NewReason(RoundClosed, voteAfterCancellationMessage, nil), nil
	}
	return record.NewReason(
		RoundClosed, i18n.T("desk.voteAfterDecision", "The approval was decided before this vote arrived, so the vote does not count."),
		nil,
	), nil
}

// guardVotes lets people vote only in their own name and in an open round. Votes, rounds and rule runs are imported only as history.
func guardVotes(c *desk.GuardContext) (*record.Reason, error) {
	mutations := c.Mutations
	if c.Action == desk.ActionImport {
		mutations = nil
		for i := range c.Mutations {
			if !c.RestoresHistory(c.Mutations[i].Record) {
				mutations = append(mutations, c.Mutations[i])
			}
		}
	}
	if c.IsAutomated && desk.KeepsMeaning(record.ID{}, c.Action) { // a mention that follows a merge stays unread
		mutations = slices.DeleteFunc(slices.Clone(mutations), func(m record.Mutation) bool { return desk.ClearsMention(&m) })
	}
	isForged := func(m record.Mutation) bool {
		isVoting := m.Field == trait.FieldVotes || m.Field == trait.FieldApprovals || m.Field == trait.FieldDeciders
		return c.Action == desk.ActionImport && (isVoting || m.Field == automation.Field) || c.IsAutomated && isVoting
	}
	if slices.ContainsFunc(mutations, isForged) {
		return desk.Forbidden(desk.ImportedStatementMessage), nil
	}
	return validatePersonalStatements(c.Desk, c.Reader, c.Author, mutations)
}
