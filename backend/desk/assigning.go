package desk

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// assignedState gives the state that a new record comes into by being assigned: the first on from there that asks for somebody to work on it.
func assignedState(machine *workflow.Machine) string {
	for _, next := range machine.Next(machine.Initial()) {
		if slices.Contains(machine.Required("", next.To), trait.FieldAssignee) {
			return next.To
		}
	}
	return ""
}

// assigned takes the step that assigning is: what is new and gets somebody to work on it, with all that the life cycle asks for, is new no more. Where nobody is
// left to work on it, it goes back.
func (d *Decider) assigned(r record.Reader, e *record.Edit, state *record.State) []record.Mutation {
	kind, known := d.desk.Kinds().Kind(state.Kind)
	machine, alive := d.desk.MachineOf(state)
	if !known || !alive || e.Action == ActionImport {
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
	status := lifeCycleField(kind)
	now, was := state.Shown(status).AsText(), before.Shown(status).AsText()
	agent, former := state.Shown(trait.FieldAssignee), before.Shown(trait.FieldAssignee)
	filled := func(field string) bool { return IsFilled(state, field) }
	switch {
	case was != "" && now != was: // its author takes a step anyway
		return nil
	case now == machine.Initial() && len(agent) > 0 && !agent.Equal(former):
		if len(machine.Missing(now, to, filled)) > 0 || d.mayTake(r, machine, e, now, to) != nil {
			return nil
		}
	case now == to && len(agent) == 0 && len(former) > 0:
		to = machine.Initial()
	default:
		return nil
	}
	return []record.Mutation{{Op: record.OpTransition, Record: state.ID, Field: status, From: now, Value: record.Text(to), Seen: state.SeenIn(status)}}
}
