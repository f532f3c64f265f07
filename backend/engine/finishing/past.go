package finishing

import (
	"maps"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
)

// AsOf returns a copy of a record without the edits after an instant. history holds its applied edits. An erasure also empties the
// history, so an erased value never returns. The record keeps its present number and restriction.
func AsOf(state *record.State, history []record.Change, at clock.Stamp) *record.State {
	past := *state
	past.Fields = maps.Clone(state.Fields)
	for _, row := range slices.Backward(history) {
		field, origin := past.Fields[row.Field], state.Origin(row.Field)
		if isBackdated := row.Edit == origin.Edit && origin.At > at; row.At <= at && !isBackdated {
			continue
		}
		switch {
		case row.Field == record.FieldRestrictedTo:
		case row.Field == record.FieldArchived:
			past.Archived = row.From.AsFlag()
		case field.Rule == record.RuleSet:
			field.Elements = slices.DeleteFunc(slices.Clone(field.Elements), func(e record.Element) bool { return e.Value.Equal(row.To) })
			if len(row.From) > 0 {
				field.Elements = append(field.Elements, record.Element{Value: row.From})
			}
		case field.Rule == record.RuleList:
			field.Items = slices.DeleteFunc(slices.Clone(field.Items), func(item record.Item) bool { return item.Edit == row.Edit })
		case field.Rule != record.RuleNumber && field.Rule != record.RuleCounter:
			field.Values = []record.Held{{Origin: state.Created, Value: row.From}}
		}
		past.Fields[row.Field] = field
	}
	return &past
}
