package service

import (
	"context"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// ActionStartWork names the edit that moves a ticket out of its initial status because an agent has taken or answered it. It is separate
// from the reply or claim, so that it cannot cause them to be parked.
const ActionStartWork = "start_work"

// StartWork moves a ticket out of its initial status and returns it. It changes nothing if the ticket has another status, if startStatus
// finds none, or while a node runs a release that would reopen a ticket which a colleague has resolved in the meantime.
func StartWork(ctx context.Context, d *desk.Desk, actor desk.Actor, state *record.State) (*record.State, error) {
	machine, hasWorkflow := d.WorkflowOf(state)
	if !hasWorkflow || state.Shown(trait.FieldStatus).AsText() != machine.Initial() || d.HasOutdatedNode() {
		return state, nil
	}
	offered, err := d.Transitions().OfferedTransitions(state, trait.FieldStatus, actor.Person)
	status := startStatus(machine, offered)
	if err != nil || status == "" || !d.IsAgent(actor.Person) {
		return state, err
	}
	transition := desk.TransitionTo(state, status)
	started, err := d.Edit(ctx, actor, desk.Intent{Record: state.ID, Action: ActionStartWork, Mutations: []record.Mutation{transition}})
	if err != nil {
		// The leader's own transition after an assignment may have arrived since the ticket was read.
		if current, _ := d.Store().View(state.ID); current != nil && current.Shown(trait.FieldStatus).AsText() != transition.From {
			return current, nil
		}
	}
	return started, err
}

// startStatus returns the first open status that an allowed, direct transition reaches without further input, and that either requires an
// assignee or can be resolved next. It returns "" if there is none, as for a request that must be approved first.
func startStatus(machine *workflow.Machine, offered []desk.OfferedTransition) string {
	resolves := func(next workflow.Transition) bool { return machine.Phase(next.To) == workflow.Resolved }
	for _, step := range offered {
		if !step.Allowed || len(step.Required) > 0 || len(step.Through) > 0 || machine.Phase(step.To) != workflow.Open {
			continue
		}
		if slices.Contains(machine.Required("", step.To), trait.FieldAssignee) || slices.ContainsFunc(machine.Next(step.To), resolves) {
			return step.To
		}
	}
	return ""
}

// isOutdatedStart reports whether e is an edit of StartWork whose ticket has left its initial status since.
func isOutdatedStart(r record.Reader, e *record.Edit) (bool, error) {
	at := slices.IndexFunc(e.Mutations, func(m record.Mutation) bool { return m.Op == record.OpTransition })
	if e.Action != ActionStartWork || at < 0 {
		return false, nil
	}
	transition := &e.Mutations[at]
	state, err := r.Committed(transition.Record)
	return state != nil && state.Shown(transition.Field).AsText() != transition.From, err
}
