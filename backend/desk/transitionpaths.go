package desk

import (
	"cmp"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// withIntermediateTransitions expands a transition that the workflow does not allow directly into a path of several, so that a new
// ticket can be resolved in one edit. Transitions that are restricted to roles are never taken implicitly. If there is no path, the
// transition stays as it is.
func (d *Desk) withIntermediateTransitions(state *record.State, mutations []record.Mutation) []record.Mutation {
	machine, ok := d.WorkflowOf(state)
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
		offering := cmp.Or(d.workflowOfClient(state, &m), machine)
		path := offering.ShortestPath(current, to, nil)
		if len(path) < 2 || offering.Allowed(current, to) == nil {
			all = append(all, m)
			continue
		}
		all = append(all, SplitTransition(offering, m, path)...)
	}
	return all
}

// WithoutIntermediateTransitions returns the mutations of an edit with each path of transitions reduced to its last one, which takes over
// the fields that the others set.
func WithoutIntermediateTransitions(e *record.Edit) []record.Mutation {
	var all []record.Mutation
	var carried []record.Pair
	for i := range e.Mutations {
		m := e.Mutations[i]
		if m.Op == record.OpTransition {
			if isIntermediateTransition(e, &e.Mutations[i]) {
				carried = append(carried, m.With...)
				continue
			}
			m.With, carried = slices.Concat(carried, m.With), nil
		}
		all = append(all, m)
	}
	return all
}

// checkTransitionsAllowed refuses a transition that the workflow does not allow from the record's state. The leader would only park it.
func (d *Desk) checkTransitionsAllowed(state *record.State, mutations []record.Mutation) error {
	machine, ok := d.WorkflowOf(state)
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
		if err := machine.Allowed(current, to); err != nil && (!d.IsClientAction() || !d.wasAllowedEarlier(state, current, to)) {
			return err
		}
	}
	return nil
}

// SplitTransition splits a transition into those of a path. Each field is set with the first one that requires it, and the rest with
// the last one.
func SplitTransition(machine *workflow.Machine, m record.Mutation, path []workflow.Transition) []record.Mutation {
	rest := slices.Clone(m.With)
	steps := make([]record.Mutation, len(path))
	for i, next := range path {
		step := m
		step.From, step.Value, step.With = next.From, record.Text(next.To), nil
		if i < len(path)-1 {
			required := machine.Required(next.From, next.To)
			isRequired := func(pair record.Pair) bool { return slices.Contains(required, pair.Field) }
			for _, pair := range rest {
				if isRequired(pair) {
					step.With = append(step.With, pair)
				}
			}
			rest = slices.DeleteFunc(rest, isRequired)
		} else {
			step.With = rest
		}
		steps[i] = step
	}
	return steps
}

// pathsToResolved returns the path to each resolved state that is more than one transition away. It returns none if current is itself a
// resolved state.
func pathsToResolved(machine *workflow.Machine, current string) [][]workflow.Transition {
	var found [][]workflow.Transition
	for _, state := range machine.States() {
		if state.Phase != workflow.Resolved || machine.Phase(current) == workflow.Resolved {
			continue
		}
		if path := machine.ShortestPath(current, state.Key, nil); len(path) > 1 && machine.Allowed(current, state.Key) != nil {
			found = append(found, path)
		}
	}
	return found
}

// singleStepPaths wraps each transition in a path of its own.
func singleStepPaths(steps []workflow.Transition) [][]workflow.Transition {
	paths := make([][]workflow.Transition, len(steps))
	for i, step := range steps {
		paths[i] = []workflow.Transition{step}
	}
	return paths
}

// missingOnPath returns the fields that the transitions of a path require and that the record lacks, each once.
func missingOnPath(kind *record.Kind, machine *workflow.Machine, state *record.State, path []workflow.Transition) []record.Definition {
	var required []record.Definition
	for _, step := range path {
		for _, name := range machine.Required(step.From, step.To) {
			definition, known := kind.Field(name)
			named := func(other record.Definition) bool { return other.Name == name }
			if known && !IsFilled(state, name) && !slices.ContainsFunc(required, named) {
				required = append(required, definition)
			}
		}
	}
	return required
}

// isIntermediateTransition reports whether the same edit has a later transition of the same record and field.
func isIntermediateTransition(e *record.Edit, m *record.Mutation) bool {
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

// IsFilled reports whether a record has a value in a field, or in the field that may substitute for it.
func IsFilled(state *record.State, field string) bool {
	return len(state.Shown(field)) > 0 || len(state.Fields[field].Elements) > 0 || len(state.Shown(trait.SubstituteField(field))) > 0
}
