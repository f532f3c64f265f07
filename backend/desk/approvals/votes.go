package approvals

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/service/approval"
)

// Actions of the edits with which people vote.
const (
	ActionApprove = "approve"
	ActionRefuse  = "refuse"
)

// Ballot is a person's approval or rejection.
type Ballot struct {
	Round  record.ID // the round that was displayed; zero means the latest
	Seat   record.ID // the approver voted for; zero means the actor, or else somebody whose deputy the actor is
	Yes    bool
	Reason string // required for a rejection
	// Meeting is the CAB meeting in which the vote is cast. Its chair votes for all members who attend.
	Meeting record.ID
	// Alone decides in place of all approvers; see IsEscalated.
	Alone bool
}

// Vote saves the actor's approval or rejection of a record, which in a meeting also counts for the approvers whom they represent; with
// b.Alone, the actor decides alone instead. The leader determines the result from all votes, but a record with enough votes advances at
// once if it is urgent or there is no leader. It fails if no approval is pending, the record is on hold, the round has changed, or a
// rejection has no reason.
func Vote(ctx context.Context, d *desk.Desk, actor desk.Actor, id record.ID, b Ballot) (*record.State, error) {
	const op = "desk.Vote"
	state, err := d.Find(op, id)
	if err != nil {
		return nil, err
	}
	var seenVersion record.Value
	if predicted := withPredictedRound(d, state); predicted != state {
		state, seenVersion = predicted, predictedSubjectVersion(d, state)
	}
	round := approval.CurrentRound(state)
	if round != nil && IsCancelled(d, state) {
		return nil, fault.New(fault.Conflict, op, voteAfterCancellationMessage)
	}
	if round == nil || !d.AwaitsApproval(state) || isOnHold(d, state) {
		return nil, fault.New(
			fault.Conflict, op,
			i18n.T("desk.noPendingApproval", "No approval is pending for this record. It may have been decided in the meantime."),
		)
	}
	if b.Round != (record.ID{}) && !round.CountsVotesOf(b.Round) {
		return nil, fault.New(
			desk.SubjectChanged, op,
			i18n.T("desk.editedSinceShown", "The record was edited after you opened it. Review the current version and decide again."),
		)
	}
	if !b.Yes && strings.TrimSpace(b.Reason) == "" {
		return nil, fault.New(
			desk.ReasonMissing, op,
			i18n.T("desk.enterRejectionReason", "Enter a reason for the rejection, so that the requester knows what to do next."),
		)
	}
	if b.Alone {
		return decideAlone(ctx, d, actor, state, b)
	}
	if b.Seat == (record.ID{}) {
		b.Seat = seatOf(d, d.Views(), state, round, actor.Person)
	}
	seats := RepresentedApprovers(d, state, b.Meeting, actor.Person)
	if b.Seat != (record.ID{}) || len(seats) == 0 {
		seats = append(seats, b.Seat)
	}
	dependencies := lastTentative(d, state.Space, id, b.Meeting)
	var mutations []record.Mutation
	for _, seat := range seats {
		vote := approval.Vote{Round: round.ID, Seat: seat, Yes: b.Yes, Reason: strings.TrimSpace(b.Reason), Meeting: b.Meeting}
		mutations = append(mutations, record.Mutation{
			Op: record.OpAppend, Field: trait.FieldVotes, Value: vote.Encode(), Seen: dependencies, Base: seenVersion,
		})
	}
	for _, element := range state.Fields[trait.FieldDeciders].Elements {
		if element.Value.AsRef() == actor.Person {
			mutations = append(mutations, record.Mutation{Op: record.OpRemove, Field: trait.FieldDeciders, Value: element.Value})
		}
	}
	action := ActionRefuse
	if b.Yes {
		action = ActionApprove
	}
	if state, err = d.Edit(ctx, actor, desk.Intent{Record: id, Action: action, Mutations: mutations}); err != nil {
		return nil, err
	}
	return advanceIfApproved(ctx, d, actor, state)
}

// lastTentative returns each device's last tentative edit of the given records in a space. A vote depends on them, so that the leader
// counts it after the request, the other votes and the attendance that it rests on.
func lastTentative(d *desk.Desk, space record.Space, records ...record.ID) []record.EditID {
	last := map[record.Incarnation]record.EditID{}
	for _, id := range records {
		for _, e := range d.TentativeEdits(id) {
			if e.Space == space && e.ID.Sequence > last[e.ID.Incarnation].Sequence {
				last[e.ID.Incarnation] = e.ID
			}
		}
	}
	return slices.SortedFunc(maps.Values(last), record.EditID.Compare)
}

// decideAlone takes the approving or rejecting transition directly. The reason for a rejection goes into the fields that the transition
// requires, or else into a note.
func decideAlone(ctx context.Context, d *desk.Desk, actor desk.Actor, state *record.State, b Ballot) (*record.State, error) {
	machine, _ := d.WorkflowOf(state)
	step, reject, _ := machine.Decision(state.Shown(trait.FieldStatus).AsText())
	if b.Yes {
		return d.Edit(ctx, actor, desk.Intent{
			Record: state.ID, Action: ActionApprove, Mutations: []record.Mutation{desk.TransitionTo(state, step.To)},
		})
	}
	refusal := record.Mutation{Op: record.OpTransition, Field: trait.FieldStatus, From: reject.From, Value: record.Text(reject.To)}
	for _, name := range machine.Missing(reject.From, reject.To, func(name string) bool { return desk.IsFilled(state, name) }) {
		refusal.With = append(refusal.With, record.Pair{Field: name, Value: record.Text(b.Reason)})
	}
	mutations := []record.Mutation{refusal}
	if len(refusal.With) == 0 {
		list, reason := d.RulesOf(state.Kind).Approval.RefusalList, b.Reason
		if list == "" { // only notes are Markdown
			list, reason = trait.FieldNotes, markdown.Escape(reason)
		}
		why := record.Named(map[string]record.Value{trait.ItemText: record.Text(reason)})
		mutations = append(mutations, record.Mutation{Op: record.OpAppend, Field: list, Value: why})
	}
	return d.Edit(ctx, actor, desk.Intent{Record: state.ID, Action: ActionRefuse, Mutations: mutations})
}

// RepresentedApprovers returns the approvers of a record for whom a person may record votes in a meeting.
func RepresentedApprovers(d *desk.Desk, state *record.State, meeting, person record.ID) []record.ID {
	round := approval.CurrentRound(withPredictedRound(d, state))
	if round == nil || round.IsOwnRequest(person) || round.IsImplementer(person) {
		return nil
	}
	return slices.DeleteFunc(representedInMeeting(d, d.Views(), state, meeting, person), func(seat record.ID) bool {
		return seat == person || !round.HasSeat(seat)
	})
}

// representedInMeeting returns the people whom a person represents in a meeting. Only kinds with ApprovalRules.Represented have any, so
// a CAB decides on changes and on nothing else that its members approve.
func representedInMeeting(d *desk.Desk, r record.Reader, subject *record.State, meeting, person record.ID) []record.ID {
	represented := d.RulesOf(subject.Kind).Approval.Represented
	meetingState, err := r.Committed(meeting)
	if err != nil || meetingState == nil || represented == nil {
		return nil
	}
	return represented(meetingState, person)
}

// IsEscalated reports whether the deadline of a record's approval has passed, and a person may decide in place of the approvers.
func IsEscalated(d *desk.Desk, state *record.State, person record.ID, now time.Time) bool {
	round := currentRound(d, state)
	if round == nil || !round.IsEscalatedTo(person, clock.At(now)) || !d.AwaitsApproval(state) ||
		isOnHold(d, state) || wouldApproveAlone(d, state, nil, person) || !mayStandIn(d, state, round, person) {
		return false
	}
	machine, _ := d.WorkflowOf(state)
	approve, _, _ := machine.Decision(state.Shown(trait.FieldStatus).AsText())
	roles, err := desk.RolesOf(d.Views(), person)
	return err == nil && machine.MayTake(approve.From, approve.To, roles)
}

var voteAfterCancellationMessage = i18n.T(
	"desk.voteAfterCancellation", "The request was withdrawn or cancelled before this vote arrived, so the vote does not count.",
)

// IsCancelled reports whether a record that can need approval was withdrawn or cancelled, as opposed to rejected.
func IsCancelled(d *desk.Desk, state *record.State) bool {
	machine, hasWorkflow := d.WorkflowOf(state)
	if !hasWorkflow || !d.HasApprovals(state) || !desk.IsCancellation(machine, state.Text(trait.FieldStatus)) {
		return false
	}
	round := approval.CurrentRound(state)
	return round == nil || approval.Tally(round, approval.VotesOn(state)).Outcome != approval.Refused
}

// WasAsked reports whether a person is an approver in a record's latest round, or the deputy of one.
func WasAsked(d *desk.Desk, state *record.State, person record.ID) bool {
	round := approval.CurrentRound(state)
	return round != nil && seatOf(d, d.Views(), state, round, person) != record.ID{}
}

// Approval is the status of a record's latest approval round.
type Approval struct {
	Round  approval.Round
	Result approval.Result
	Open   bool      // whether the record still awaits approval
	Seat   record.ID // the approver for whom the person may vote now, or zero
	// NoApprover is set while the record needs approval and nobody is eligible to give it.
	NoApprover bool
	// TooFew is set while there are approvers, but not a different one for each group.
	TooFew bool
	// Cancelled is set if the record was withdrawn or cancelled before a decision.
	Cancelled bool
	// Predicted is set while the leader has not started the round. Provisional is set while the round, a counted vote or the deciding
	// transition is not committed, so that the leader may still come to another result.
	Predicted, Provisional bool
}

// Of returns the status of a record's latest approval round, as a person sees it. It returns nil if nobody was or has to be
// asked.
func Of(d *desk.Desk, state *record.State, person record.ID) *Approval {
	round := currentRound(d, withPredictedRound(d, state))
	if round == nil {
		return nil
	}
	a := &Approval{Round: *round, Result: approval.Tally(round, VotesOn(d, state))}
	a.Predicted = approval.RoundByID(state, round.ID) == nil
	a.Provisional = isProvisional(d, state, a)
	a.Open = d.AwaitsApproval(state) && !state.Archived && !d.IsWorkedOnElsewhere(d.Views(), state)
	a.Cancelled = a.Result.Outcome == approval.Waiting && IsCancelled(d, state)
	a.NoApprover = a.Open && unfilledGroup(d, state, round) != nil
	a.TooFew = a.Open && len(round.Understaffed(round.Groups)) > 0
	if len(round.Groups) == 0 && !a.NoApprover {
		return nil
	}
	if a.Open && !isOnHold(d, state) && a.Result.Outcome == approval.Waiting {
		a.Seat = seatOf(d, d.Views(), state, round, person)
	}
	return a
}

// HasProvisionalDirectDecision reports whether a record without configured approvers was approved or rejected in the status menu, and that
// transition is its latest and is not committed yet.
func HasProvisionalDirectDecision(d *desk.Desk, state *record.State) (decided bool) {
	if !state.Fields[trait.FieldStatus].Pending {
		return false
	}
	kind, known := d.Kinds().Kind(state.Kind)
	machine, hasWorkflow := d.WorkflowOf(state)
	if !known || !hasWorkflow || !kind.Has(trait.HasApprovals) || approval.CurrentRound(state) != nil || d.ApprovalPolicy(state) != nil {
		return false
	}
	for _, edit := range d.TentativeEdits(state.ID) {
		for _, m := range edit.Mutations {
			if m.Op == record.OpTransition && m.Record == state.ID {
				approve, reject, asks := machine.Decision(m.From)
				decided = asks && (m.Value.AsText() == approve.To || m.Value.AsText() == reject.To)
			}
		}
	}
	return decided
}

// seatOf returns the approver for whom a person may vote: themselves, or the first one whose deputy they are. It returns zero if there
// is none, or if the person is inactive or made the request. An implementer votes only in their own name.
func seatOf(d *desk.Desk, r record.Reader, state *record.State, round *approval.Round, person record.ID) record.ID {
	if round.IsOwnRequest(person) || person == (record.ID{}) || desk.IsInactive(r, person) {
		return record.ID{}
	}
	if round.HasSeat(person) {
		return person
	}
	if round.IsImplementer(person) {
		return record.ID{}
	}
	for _, group := range round.Groups {
		for _, seat := range group.Seats {
			if slices.Contains(deputiesOf(r, state, seat), person) {
				return seat
			}
		}
	}
	return record.ID{}
}

// deputiesOf returns the active people who may vote in an approver's place: their own deputy, and the deputies of the record's services
// that they own.
func deputiesOf(r record.Reader, state *record.State, seat record.ID) []record.ID {
	var deputies []record.ID
	if person, err := r.Committed(seat); err == nil && person != nil {
		deputies = append(deputies, person.Shown(identity.FieldDeputy).AsRef())
	}
	for _, service := range desk.ReferencedRecords(r, state, trait.FieldService, trait.FieldServices) {
		if service.Shown(trait.FieldOwner).AsRef() == seat {
			deputies = append(deputies, service.Shown(trait.FieldDeputy).AsRef())
		}
	}
	return slices.DeleteFunc(deputies, func(id record.ID) bool { return id == record.ID{} || id == seat || desk.IsInactive(r, id) })
}
