package desk

import (
	"context"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// assignedState returns the first state that is one transition away from the initial one and requires an assignee, or "".
func assignedState(machine *workflow.Machine) string {
	for _, next := range machine.Next(machine.Initial()) {
		if slices.Contains(machine.Required("", next.To), trait.FieldAssignee) {
			return next.To
		}
	}
	return ""
}

// assignmentTransition returns the transition from the initial to the assigned state when a record gets an assignee, provided that it has
// the required fields and the author's roles allow it. When the assignee of a record in the assigned state is removed, it returns the
// transition back. It returns nil for imports, for edits that change an existing record's status themselves, and for an automatic
// assignment, after which nobody has seen the record yet.
func (d *Desk) assignmentTransition(r record.Reader, e *record.Edit, state *record.State) []record.Mutation {
	kind, known := d.Kinds().Kind(state.Kind)
	machine, hasWorkflow := d.WorkflowOf(state)
	if _, isAutomatic := trait.AutomaticAssignment(state); !known || !hasWorkflow || e.Action == ActionImport || isAutomatic {
		return nil
	}
	to := assignedState(machine)
	before, err := r.Committed(state.ID)
	if to == "" || err != nil {
		return nil
	}
	if before == nil {
		before = &record.State{}
	}
	status := WorkflowField(kind)
	now, was := state.Shown(status).AsText(), before.Shown(status).AsText()
	agent, former := state.Shown(trait.FieldAssignee), before.Shown(trait.FieldAssignee)
	filled := func(field string) bool { return IsFilled(state, field) }
	switch {
	case was != "" && now != was: // the edit has a transition of its own
		return nil
	case now == machine.Initial() && len(agent) > 0 && !agent.Equal(former):
		if len(machine.Missing(now, to, filled)) > 0 || d.CheckTransitionRoles(r, machine, e, now, to) != nil {
			return nil
		}
	case now == to && len(agent) == 0 && len(former) > 0:
		to = machine.Initial()
	default:
		return nil
	}
	return []record.Mutation{{
		Op: record.OpTransition, Record: state.ID, Field: status, From: now, Value: record.Text(to), Seen: state.SeenIn(status),
	}}
}

// Claim assigns a ticket to the actor. expected is the assignee that the actor saw, or zero; if somebody else is faster, the leader
// parks the claim. If the actor is already the assignee, as after a double click, nothing changes.
func (d *Desk) Claim(ctx context.Context, actor Actor, id, expected record.ID) (*record.State, error) {
	state, err := d.store.View(id)
	if err == nil && state != nil && actor.Person != (record.ID{}) && state.Shown(trait.FieldAssignee).AsRef() == actor.Person {
		return state, nil
	}
	return d.Edit(ctx, actor, Intent{Record: id, Action: "take", Mutations: []record.Mutation{{
		Op: record.OpClaim, Field: trait.FieldAssignee, Value: record.Ref(actor.Person), Base: record.Ref(expected),
	}}})
}
