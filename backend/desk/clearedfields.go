package desk

import (
	"context"
	"slices"

	"holdfast/backend/engine/record"
)

// withClearedFields adds mutations that clear the fields which KindRules.Cleared names for the last transition, unless the edit sets
// them.
func (d Transitions) withClearedFields(state *record.State, mutations []record.Mutation) []record.Mutation {
	cleared := d.RulesOf(state.Kind).Cleared
	if cleared == nil {
		return mutations
	}
	given := ValuesSetBy(mutations)[state.ID]
	for _, step := range slices.Backward(mutations) {
		if step.Op != record.OpTransition {
			continue
		}
		for _, field := range cleared(state.Shown(step.Field).AsText(), step.Value.AsText()) {
			if _, isSet := given[field]; !isSet && len(state.Shown(field)) > 0 {
				mutations = append(slices.Clip(mutations), record.Mutation{Op: record.OpSet, Record: state.ID, Field: field, Seen: state.SeenIn(field)})
			}
		}
		break
	}
	return mutations
}

// withRestoredFields adds to the undo of a transition the mutations that restore the fields which it cleared.
func (d Transitions) withRestoredFields(state *record.State, mutations []record.Mutation) []record.Mutation {
	cleared := d.RulesOf(state.Kind).Cleared
	at := slices.IndexFunc(mutations, func(m record.Mutation) bool { return m.Op == record.OpTransition })
	if cleared == nil || d.history == nil || at < 0 {
		return mutations
	}
	status := state.Fields[mutations[at].Field].Values
	rows, err := d.history(context.Background(), state.ID)
	if err != nil || len(status) == 0 {
		return mutations // the transition itself can still be undone
	}
	fields := cleared(mutations[at].Value.AsText(), status[0].Value.AsText())
	for _, row := range rows {
		isSet := slices.ContainsFunc(mutations, func(m record.Mutation) bool { return m.Field == row.Field })
		if row.Edit == status[0].Edit && slices.Contains(fields, row.Field) && !isSet && len(state.Shown(row.Field)) == 0 {
			mutations = append(mutations, record.Mutation{Op: record.OpSet, Field: row.Field, Value: row.From})
		}
	}
	return mutations
}
