package offline

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// concurrentValues is the reason for parking a decision without a change of status, such as a planned visit, that met another one.
var concurrentValues = i18n.T("desk.concurrentValues", "Somebody else chose other values in the meantime, so this edit was not applied.")

func isDecidedTogether(d *desk.Desk, kind, field string) bool {
	return slices.Contains(d.RulesOf(kind).Together, field)
}

// isJointDecision reports whether mutations set several fields of a record that are decided together.
func isJointDecision(d *desk.Desk, state *record.State, mutations []record.Mutation) bool {
	count := 0
	for i := range mutations {
		if m := &mutations[i]; m.Record == state.ID && m.Op == record.OpSet && isDecidedTogether(d, state.Kind, m.Field) {
			count++
		}
	}
	return count > 1
}

// refuseMixedValues returns the reason to park a joint decision if somebody else has given one of its fields another value meanwhile.
func refuseMixedValues(d *desk.Desk, state *record.State, author record.ID, mutations []record.Mutation) *record.Reason {
	if !isJointDecision(d, state, mutations) {
		return nil
	}
	for _, m := range mutations {
		isMissed := func(held record.Held) bool {
			wasShown := slices.Contains(m.Seen, held.Edit) || held.Edit == state.Created.Edit ||
				len(m.Seen) == 0 && held.Value.Equal(m.Base)
			return !wasShown && held.Author != author && held.Author != (record.ID{}) && !held.Value.Equal(m.Value)
		}
		if m.Record == state.ID && m.Op == record.OpSet && isDecidedTogether(d, state.Kind, m.Field) &&
			slices.ContainsFunc(state.Fields[m.Field].Values, isMissed) {
			return record.NewReason(fault.Conflict, concurrentValues, nil)
		}
	}
	return nil
}

// noteShownValue sets m.Base to the value that this device shows, where the leader may need it: to tell what an author added to a line
// of text that was erased meanwhile, and to tell a script that names no seen edits from somebody who saw an empty field.
func noteShownValue(d *desk.Desk, state *record.State, m *record.Mutation) {
	kind, known := d.Kinds().Kind(state.Kind)
	if m.Op != record.OpSet || !known || len(m.Base) > 0 {
		return
	}
	field, _ := kind.Field(m.Field)
	isLine := field.Type == record.TypeText && field.Rule != record.RuleText && !field.Hidden
	if isLine && slices.Contains(m.Seen, state.Origin(m.Field).Edit) || len(m.Seen) == 0 && isDecidedTogether(d, state.Kind, m.Field) {
		m.Base = state.Shown(m.Field)
	}
}
