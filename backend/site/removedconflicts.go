package site

import (
	"maps"
	"slices"
	"strings"

	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
)

// removedConflict is a conflict in a removed custom field. If it is between an edit and the conversion that emptied the field, people see
// and settle it as a conflict of the successor.
type removedConflict struct {
	field     record.Definition
	successor string        // empty if the conflict stays in the removed field
	rivals    []record.Held // the concurrent values, converted for the successor
}

func removedConflicts(v *Services, kind *record.Kind, state *record.State) (all []removedConflict) {
	for _, removed := range desk.RemovedFieldsOf(v.Desk, kind, state) {
		if field := state.Fields[removed.Name]; len(field.Conflicts()) > 0 {
			all = append(all, newRemovedConflict(v, kind, state, removed))
		}
	}
	return all
}

func newRemovedConflict(v *Services, kind *record.Kind, state *record.State, removed record.Definition) removedConflict {
	successor := convertedTo(kind, state, &removed)
	if successor == nil {
		return removedConflict{field: removed}
	}
	conflict := removedConflict{field: removed, successor: successor.Name}
	for _, held := range state.Fields[removed.Name].Values {
		if len(held.Value) == 0 {
			continue
		}
		if held.Value = config.Convert(held.Value, &removed, successor, v.Zone()); len(held.Value) == 0 {
			return removedConflict{field: removed}
		}
		conflict.rivals = append(conflict.rivals, held)
	}
	return conflict
}

// convertedTo returns the filled custom field with the label of an emptied one, or else the one that the same edit wrote, or nil.
func convertedTo(kind *record.Kind, state *record.State, removed *record.Definition) (successor *record.Definition) {
	for _, held := range state.Fields[removed.Name].Values {
		for i := range kind.Fields {
			switch field := &kind.Fields[i]; {
			case len(held.Value) > 0, !strings.HasPrefix(field.Name, record.CustomFieldPrefix), len(state.Fields[field.Name].Values) == 0:
			case field.Label == removed.Label:
				return field
			case state.Origin(field.Name).Edit == held.Edit:
				successor = field
			}
		}
	}
	return successor
}

// withConvertedRivals returns a record in which successors have the conflicts of their removed fields. It does not modify state.
func withConvertedRivals(v *Services, kind *record.Kind, state *record.State) *record.State {
	for _, conflict := range removedConflicts(v, kind, state) {
		if conflict.successor != "" {
			state = new(*state)
			state.Fields = maps.Clone(state.Fields)
			field := state.Fields[conflict.successor]
			field.Values = slices.Concat(field.Values, conflict.rivals)
			state.Fields[conflict.successor] = field
			delete(state.Fields, conflict.field.Name)
		}
	}
	return state
}

// SettlingRemoved returns a desk that can write a record's removed fields with conflicts, and a function that completes an edit: one that
// replaces a successor's converted rivals also empties the field that stores them.
func (se *Services) SettlingRemoved(state *record.State) (*desk.Desk, func([]record.Mutation) []record.Mutation) {
	d := se.Desk
	var conflicts []removedConflict
	if kind, known := se.Kinds.Kind(state.Kind); known {
		conflicts = removedConflicts(se, kind, state)
		for _, conflict := range conflicts {
			d = desk.WithEarlierField(d, kind, conflict.field.Name)
		}
	}
	return d, func(mutations []record.Mutation) []record.Mutation {
		for _, conflict := range conflicts {
			if conflict.successor != "" && slices.ContainsFunc(mutations, conflict.isSettledBy) {
				mutations = append(mutations, Overwrite(state, &conflict.field, nil))
			}
		}
		return mutations
	}
}

func (c *removedConflict) isSettledBy(m record.Mutation) bool {
	return m.Field == c.successor && !slices.ContainsFunc(c.rivals, func(rival record.Held) bool {
		return !slices.Contains(m.Seen, rival.Edit) && !rival.Value.Equal(m.Value)
	})
}

// Overwrite returns the mutation that replaces all versions of a single value or a text.
func Overwrite(state *record.State, field *record.Definition, value record.Value) record.Mutation {
	m := state.SetMutation(field.Name, value)
	if field.Rule == record.RuleText {
		m.Op, m.Base = record.OpText, state.Shown(field.Name)
	}
	return m
}

// ConflictedFields returns a record as its conflicts are shown, and its fields that have one, including removed fields.
func (se *Services) ConflictedFields(kind *record.Kind, state *record.State) (shown *record.State, fields []record.Definition) {
	shown = withConvertedRivals(se, kind, state)
	for _, removed := range removedConflicts(se, kind, shown) {
		fields = append(fields, removed.field)
	}
	return shown, append(fields, kind.ConflictedFields(shown)...)
}
