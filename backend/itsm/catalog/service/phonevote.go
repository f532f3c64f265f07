package service

import (
	"cmp"
	"context"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/service/approval"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

// SeenApproval identifies what an approver was shown.
type SeenApproval struct {
	Round   string `json:"round"`
	Seat    string `json:"seat" doc:"the approver for whom the user votes"`
	Alone   bool   `json:"alone,omitempty" doc:"the user was told that their vote alone decides"`
	Version []byte `json:"version,omitempty" doc:"of the fields under approval, if the leader had not started the round yet"`
}

// PhoneVote approves or rejects the action's record.
type PhoneVote struct {
	Approve bool         `json:"approve"`
	Comment string       `json:"comment,omitempty" doc:"required for a rejection"`
	Seen    SeenApproval `json:"seen"`
}

// seenApproval returns what binds a later vote to a record as it is now. view is the record's approval.
func seenApproval(v *site.Services, state *record.State, view *site.ApprovalView) SeenApproval {
	seen := SeenApproval{Round: view.Round, Seat: cmp.Or(view.For, v.Ref(v.Actor.Person)).ID, Alone: view.Escalated}
	if committed := approval.CurrentRound(state); committed == nil || committed.ID.String() != view.Round {
		seen.Version = approvals.SubjectVersion(v.Desk, state)
	}
	return seen
}

// VoteFromPhone saves a vote that may have been cast days ago. A deadline that has passed since then does not make it decide alone.
func VoteFromPhone(ctx context.Context, v *site.Services, action phone.Action, in *PhoneVote) error {
	state, err := v.NewReadContext().FindAny(ctx, action.Record.String())
	if err != nil {
		return err
	}
	round, roundErr := site.ParseID(in.Seen.Round)
	seat, seatErr := site.ParseID(in.Seen.Seat)
	version := record.Value(in.Seen.Version)
	if roundErr != nil || seatErr != nil || round == (record.ID{}) || len(version) > 0 && len(version.AsNamed()) == 0 {
		return fault.New(fault.Invalid, "api.voteFromPhone", i18n.T(
			"catalog.voteWithoutVersion", "The vote does not say which version it is for. Open the approval and decide again.",
		))
	}
	status := approvals.Of(v.Desk, state, v.Actor.Person)
	isCurrent := status != nil && status.Open && status.Round.CountsVotesOf(round) && status.Round.HasSeat(seat) &&
		(len(version) == 0 || version.Equal(approvals.SubjectVersion(v.Desk, state)))
	if !isCurrent && !in.Seen.Alone {
		vote := approval.Vote{Round: round, Seat: seat, Yes: in.Approve, Reason: strings.TrimSpace(in.Comment)}
		return saveLateVote(ctx, v, state.ID, vote, version)
	}
	return saveBallot(ctx, v, state.ID, approvals.Ballot{
		Round: round, Seat: seat, Yes: in.Approve, Reason: strings.TrimSpace(in.Comment),
		Alone: in.Seen.Alone && approvals.IsEscalated(v.Desk, state, v.Actor.Person, v.Now()),
	})
}

// saveBallot saves a vote in the current round, and dismisses the user's parked votes that it replaces. An approval that decides alone has
// no place for a comment, which becomes an internal note.
func saveBallot(ctx context.Context, v *site.Services, id record.ID, b approvals.Ballot) error {
	state, err := approvals.Vote(ctx, v.Desk, v.Actor, id, b)
	if err == nil && b.Alone && b.Yes && b.Reason != "" {
		_, err = v.Desk.AddComment(ctx, v.Actor, id, trait.FieldNotes, markdown.Escape(b.Reason), record.ID{})
	}
	if err != nil {
		return err
	}
	return site.DismissLateVotes(ctx, v, state)
}

// saveLateVote saves the edit that an offline laptop would have made in a round that has ended since. The leader parks it, unless it agrees
// with the decision.
func saveLateVote(ctx context.Context, v *site.Services, id record.ID, vote approval.Vote, version record.Value) error {
	action := approvals.ActionRefuse
	if vote.Yes {
		action = approvals.ActionApprove
	}
	_, err := v.Edit(ctx, id, action, record.Mutation{Op: record.OpAppend, Field: trait.FieldVotes, Value: vote.Encode(), Base: version})
	return err
}
