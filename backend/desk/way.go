package desk

import (
	"cmp"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// onWay takes the steps between for a person who goes to a state that the life cycle has no single step to: who resolves a new ticket begins and ends it in one
// change. Steps that are a decision of certain roles are never taken by the way. Where no way leads, the step stays as it is.
func (d Transitions) onWay(state *record.State, mutations []record.Mutation) []record.Mutation {
	machine, ok := d.MachineOf(state)
	if !ok {
		return mutations
	}
	var all []record.Mutation
	for i := range mutations {
		m := mutations[i]
		if m.Op != record.OpTransition {
			all = append(all, m)
			continue
		}
		current, to := state.Shown(m.Field).AsText(), m.Value.AsText()
		way := machine.Way(current, to, nil)
		if len(way) < 2 || machine.Allowed(current, to) == nil {
			all = append(all, m)
			continue
		}
		all = append(all, SplitTransition(machine, m, way)...)
	}
	return all
}

// leadsOn refuses a step that the life cycle does not have from where the record is: made all the same, it would only wait for somebody's decision.
func (d Transitions) leadsOn(state *record.State, mutations []record.Mutation) error {
	machine, ok := d.MachineOf(state)
	if !ok {
		return nil
	}
	now := map[string]string{}
	for i := range mutations {
		m := &mutations[i]
		if m.Op != record.OpTransition {
			continue
		}
		current, to := cmp.Or(now[m.Field], state.Shown(m.Field).AsText()), m.Value.AsText()
		if now[m.Field] = to; current == "" || current == to {
			continue
		}
		if err := machine.Allowed(current, to); err != nil {
			return err
		}
	}
	return nil
}

// SplitTransition makes a step into those of its way. Each field comes with the first step that asks for it, the others with the last one.
func SplitTransition(machine *workflow.Machine, m record.Mutation, way []workflow.Transition) []record.Mutation {
	rest := slices.Clone(m.With)
	steps := make([]record.Mutation, len(way))
	for i, next := range way {
		step := m
		step.From, step.Value, step.With = next.From, record.Text(next.To), nil
		if i < len(way)-1 {
			required := machine.Required(next.From, next.To)
			asked := func(pair record.Pair) bool { return slices.Contains(required, pair.Field) }
			for _, pair := range rest {
				if asked(pair) {
					step.With = append(step.With, pair)
				}
			}
			rest = slices.DeleteFunc(rest, asked)
		} else {
			step.With = rest
		}
		steps[i] = step
	}
	return steps
}

// ends gives the states in which the work is done and that are further than one step away, each with the way there.
func ends(machine *workflow.Machine, current string) [][]workflow.Transition {
	var found [][]workflow.Transition
	for _, state := range machine.States() {
		if state.Phase != workflow.Resolved || machine.Phase(current) == workflow.Resolved {
			continue
		}
		if way := machine.Way(current, state.Key, nil); len(way) > 1 && machine.Allowed(current, state.Key) != nil {
			found = append(found, way)
		}
	}
	return found
}

// single makes a way of each step.
func single(steps []workflow.Transition) [][]workflow.Transition {
	ways := make([][]workflow.Transition, len(steps))
	for i, step := range steps {
		ways[i] = []workflow.Transition{step}
	}
	return ways
}

// requiredOn names the fields that the steps of a way ask for and that the record lacks, each once.
func requiredOn(kind *record.Kind, machine *workflow.Machine, state *record.State, way []workflow.Transition) []record.Definition {
	var required []record.Definition
	for _, step := range way {
		for _, name := range machine.Required(step.From, step.To) {
			definition, known := kind.Field(name)
			named := func(one record.Definition) bool { return one.Name == name }
			if known && !IsFilled(state, name) && !slices.ContainsFunc(required, named) {
				required = append(required, definition)
			}
		}
	}
	return required
}

// passesOn reports whether an edit takes its record on from a step: what it leads to is then no more than a station.
func passesOn(e *record.Edit, m *record.Mutation) bool {
	after := false
	for i := range e.Mutations {
		other := &e.Mutations[i]
		if after && other.Op == record.OpTransition && other.Record == m.Record && other.Field == m.Field {
			return true
		}
		after = after || other == m
	}
	return false
}

// IsFilled reports whether a record says anything in a field, or in the one that stands in for it.
func IsFilled(state *record.State, field string) bool {
	return len(state.Shown(field)) > 0 || len(state.Fields[field].Elements) > 0 || len(state.Shown(trait.StandIn(field))) > 0
}
