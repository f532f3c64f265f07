package desk

import (
	"context"
	"slices"

	"holdfast/backend/engine/record"
)

// withEmptied has a step empty the fields that end with it, unless the change says itself what they hold.
func (d Transitions) withEmptied(state *record.State, mutations []record.Mutation) []record.Mutation {
	emptied := d.RulesOf(state.Kind).Cleared
	if emptied == nil {
		return mutations
	}
	given := ValuesSetBy(mutations)[state.ID]
	for _, step := range slices.Backward(mutations) {
		if step.Op != record.OpTransition {
			continue
		}
		for _, field := range emptied(state.Shown(step.Field).AsText(), step.Value.AsText()) {
			if _, said := given[field]; !said && len(state.Shown(field)) > 0 {
				mutations = append(slices.Clip(mutations), record.Mutation{Op: record.OpSet, Record: state.ID, Field: field, Seen: state.SeenIn(field)})
			}
		}
		break
	}
	return mutations
}

// withRefilled has a step that is taken back bring back what it emptied.
func (d Transitions) withRefilled(state *record.State, mutations []record.Mutation) []record.Mutation {
	emptied := d.RulesOf(state.Kind).Cleared
	at := slices.IndexFunc(mutations, func(m record.Mutation) bool { return m.Op == record.OpTransition })
	if emptied == nil || d.history == nil || at < 0 {
		return mutations
	}
	status := state.Fields[mutations[at].Field].Values
	rows, err := d.history(context.Background(), state.ID)
	if err != nil || len(status) == 0 {
		return mutations // the step itself can still be taken back
	}
	fields := emptied(mutations[at].Value.AsText(), status[0].Value.AsText())
	for _, row := range rows {
		said := slices.ContainsFunc(mutations, func(m record.Mutation) bool { return m.Field == row.Field })
		if row.Edit == status[0].Edit && slices.Contains(fields, row.Field) && !said && len(state.Shown(row.Field)) == 0 {
			mutations = append(mutations, record.Mutation{Op: record.OpSet, Field: row.Field, Value: row.From})
		}
	}
	return mutations
}
