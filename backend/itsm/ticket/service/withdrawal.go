package service

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/metrics"
)

// Withdrawal returns the transition with which a requester cancels their request for a reason. It returns none once the fulfilment has
// begun, or if the workflow cancels only with a role or with further fields.
func Withdrawal(d *desk.Desk, state *record.State, reason string) []record.Mutation {
	machine, known := d.WorkflowOf(state)
	if !known || state.Kind != ticket.Request || !d.IsActive(state) {
		return nil
	}
	from := state.Text(trait.FieldStatus)
	_, isJustApproved := machine.ApprovalStateBefore(from)
	if from != machine.Initial() && !isJustApproved && machine.IsPastApproval(from) {
		return nil
	}
	for _, next := range machine.Next(from) {
		step := desk.TransitionTo(state, next.To)
		step.With = []record.Pair{{Field: trait.FieldCancelReason, Value: record.Text(reason)}}
		if outcomeOfStatus(d, state.Kind, next.To) == metrics.Cancelled && !isRejection(d, state.Kind, next.To) && len(next.Roles) == 0 &&
			len(d.MissingFields(machine, state, &step, from, false)) == 0 {
			return []record.Mutation{step}
		}
	}
	return nil
}

// WasCancelled reports whether a record is an unarchived ticket that was cancelled or withdrawn, as opposed to rejected.
func WasCancelled(d *desk.Desk, state *record.State) bool {
	return state != nil && ticket.IsTicket(state.Kind) && !state.Archived && isCancelled(d, state) &&
		!isRejection(d, state.Kind, state.Text(trait.FieldStatus))
}

// Resubmission returns the transitions with which a requester puts their rejected request to its approvers again. It returns none for any
// other ticket, or if the way needs a role or further fields.
func Resubmission(d *desk.Desk, state *record.State) []record.Mutation {
	machine, known := d.WorkflowOf(state)
	if !known || state.Kind != ticket.Request || d.IsWorkedOnElsewhere(d.Views(), state) {
		return nil
	}
	lacksFields := func(step workflow.Transition) bool {
		return len(d.FieldsLacking(machine, state, step.From, step.To)) > 0
	}
	path := d.ResubmissionPath(machine, state)
	if len(path) == 0 || slices.ContainsFunc(path, lacksFields) {
		return nil
	}
	return desk.SplitTransition(machine, desk.TransitionTo(state, path[len(path)-1].To), path)
}
