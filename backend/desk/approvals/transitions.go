package approvals

import (
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/approval"
)

// ApprovalOpen is the code of a transition that one person may not take, because other approvers have not decided yet.
const ApprovalOpen fault.Code = "approval_open"

// CheckTransition adds the approval rule to Desk.Transition: until the round's deadline, a person may approve or reject by a transition
// only if their vote alone decides. It accepts a transition that the leader has just taken itself.
func CheckTransition(
	d *desk.Desk, r record.Reader, s *record.State, e *record.Edit, m *record.Mutation, received clock.Stamp,
) *record.Reason {
	if s.Shown(m.Field).Equal(m.Value) && RepeatsLeader(d, r, s, e, m) {
		return nil
	}
	if reason := d.Transition(r, s, e, m); reason != nil || e.Author == (record.ID{}) || e.Action == desk.ActionImport {
		return reason
	}
	return approvalRefusal(d, withRoundOfEdit(d, r, s, e, m), m, e.Mutations, e.Author, min(e.Time, received))
}

// withRoundOfEdit returns a copy of a record with the approval round that the edit e would start, if a transition before m in the same edit
// has submitted the record for approval. Otherwise it returns state. Rounds start only after an edit, so one that submits and decides would
// bypass the approvers without this.
func withRoundOfEdit(d *desk.Desk, r record.Reader, state *record.State, e *record.Edit, m *record.Mutation) *record.State {
	machine, hasWorkflow := d.WorkflowOf(state)
	if !hasWorkflow || state.Origin(m.Field).Edit != e.ID || !d.HasApprovals(state) {
		return state
	}
	approve, _, asks := machine.Decision(state.Shown(m.Field).AsText())
	if !asks {
		return state
	}
	round := newRound(d, r, e, state, approval.CurrentRound(state), approve)
	return withRound(state, &round, e)
}

// approvalRefusal returns the reason why a person may not take a transition at an instant, or nil. A record on hold may only be cancelled.
// Approving or rejecting is refused unless the person's vote would decide the round that way; after the round's deadline, this applies only
// to their own request and as mayStandIn says. An implementer never approves alone. edit holds all mutations of m's edit.
func approvalRefusal(
	d *desk.Desk, state *record.State, m *record.Mutation, edit []record.Mutation, person record.ID, at clock.Stamp,
) *record.Reason {
	machine, hasWorkflow := d.WorkflowOf(state)
	round := currentRound(d, state)
	if hasWorkflow && isOnHold(d, state) && !desk.IsCancellation(machine, m.Value.AsText()) {
		return record.NewReason(OnHold, i18n.T("desk.onHold", "The record is on hold. Release the hold first, or cancel the record."), nil)
	}
	if reason := selfApprovalRefusal(d, state, m, edit, person); reason != nil {
		return reason
	}
	if !hasWorkflow || round == nil {
		return nil
	}
	approve, reject, asks := machine.Decision(state.Shown(m.Field).AsText())
	to := m.Value.AsText()
	if !asks || to != approve.To && to != reject.To {
		return nil
	}
	standsIn := len(round.Groups) == 0 || round.IsEscalatedTo(person, at)
	if standsIn && (to != approve.To || mayStandIn(d, state, round, person)) {
		return nil
	}
	wanted := approval.Refused
	if to == approve.To {
		wanted = approval.Approved
	}
	own := approval.Vote{Round: round.ID, Seat: person, By: person, Yes: to == approve.To, At: at}
	if result := approval.Tally(round, append(approval.VotesOn(state), own)); result.Outcome == wanted {
		return nil
	}
	if standsIn {
		return record.NewReason(ApprovalOpen, sharedApproverMessage, nil)
	}
	return record.NewReason(
		ApprovalOpen,
		i18n.T(
			"desk.approvalOpen",
			"This approval needs decisions from other approvers. The status changes automatically once they have decided.",
		),
		nil,
	)
}

// OnHold is the code of a transition that is refused because the record is on hold.
const OnHold fault.Code = "on_hold"

// isOnHold reports whether a record's approval is suspended. Nobody is asked about it then, and it can only be cancelled.
func isOnHold(d *desk.Desk, state *record.State) bool {
	return state.Shown(d.RulesOf(state.Kind).Approval.HoldField).AsFlag()
}

// CheckApproval returns at once the error with which the leader would refuse a transition that other approvers still have to decide.
func CheckApproval(d *desk.Desk, state *record.State, person record.ID, mutations []record.Mutation, now time.Time) error {
	for i := range mutations {
		if mutations[i].Op != record.OpTransition {
			continue
		}
		if reason := approvalRefusal(d, withPredictedRound(d, state), &mutations[i], mutations, person, clock.At(now)); reason != nil {
			return fault.New(fault.Code(reason.Code), "desk.Change", reason.Message())
		}
	}
	return nil
}

// OfferedTransitionsAt returns the transitions that a record offers a person, each marked as allowed or not. Unlike OfferedTransitions,
// it also disallows those that other approvers still have to decide at now.
func OfferedTransitionsAt(
	d *desk.Desk, state *record.State, field string, person record.ID, now time.Time,
) ([]desk.OfferedTransition, error) {
	steps, err := d.OfferedTransitions(state, field, person)
	state = withPredictedRound(d, state)
	for i := range steps {
		m := record.Mutation{Op: record.OpTransition, Record: state.ID, Field: field, Value: record.Text(steps[i].To)}
		if reason := approvalRefusal(d, state, &m, nil, person, clock.At(now)); reason != nil && steps[i].Allowed {
			steps[i].Allowed, steps[i].Why = false, reason.Message()
		}
	}
	return steps, err
}
