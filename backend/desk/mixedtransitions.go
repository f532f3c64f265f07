package desk

import (
	"slices"

	"holdfast/backend/engine/record"
)

// InOwnWorkflow adapts a transition that was chosen for a mixed selection to one record. The target, a status of any of the kinds, becomes
// the record's equivalent status, and values that only another kind's workflow asks for are dropped. Without an equivalent status the
// target stays, so that the record is refused.
func (d *Desk) InOwnWorkflow(state *record.State, m record.Mutation, kinds []string) record.Mutation {
	own, hasWorkflow := d.Workflow(state.Kind)
	if m.Op != record.OpTransition || !hasWorkflow {
		return m
	}
	for _, kind := range kinds {
		if other, known := d.Workflow(kind); known {
			if status, ok := own.Equivalent(other, m.Value.AsText()); ok {
				m.Value = record.Text(status)
				break
			}
		}
	}
	required := requiredToReach(own, state.Text(m.Field), m.Value.AsText())
	m.With = slices.DeleteFunc(slices.Clone(m.With), func(pair record.Pair) bool { return !slices.Contains(required, pair.Field) })
	return m
}
