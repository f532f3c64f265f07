package exchange

import (
	"slices"

	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
)

// historyFields are the fields of a ticket whose earlier values metrics need. None holds text that somebody typed, so no erased text can
// leave through them. SLA clocks need no history, because the ticket itself holds its phases and former priorities.
var historyFields = []string{trait.FieldStatus, trait.FieldTeam, trait.FieldAssignee}

// earlierValuesMax bounds the earlier values that are restored for one field, so that the ticket still fits one edit.
const earlierValuesMax = limit.MutationsMax / 10

// addHistory adds the earlier values of historyFields to a ticket's line, and whether it was created in Holdfast.
func (l *exportLine) addHistory(state *record.State, rows []record.Change) {
	l.History, l.Native = map[string][]versionLine{}, ticket.IsNative(state)
	for _, field := range historyFields {
		for _, step := range earlierSteps(rows, field, state.Shown(field)) {
			at := originOf(record.Origin{Edit: step.Edit, Author: step.Author, At: step.At})
			l.History[field] = append(l.History[field], versionLine{valueToJSON(step.To), at})
		}
	}
}

// earlierSteps returns the history rows of a field before the one that set its current value. It omits those that were undone, because
// metrics do not count them and an import cannot mark them.
func earlierSteps(rows []record.Change, field string, current record.Value) (steps []record.Change) {
	for _, row := range rows {
		isErased := row.Action == record.ActionRedact || row.To.AsText() == record.Removed
		if row.Field != field || isErased {
			continue
		}
		if last := len(steps) - 1; row.Action == record.ActionUndo && last >= 0 && steps[last].From.Equal(row.To) {
			steps = steps[:last]
		}
		steps = append(steps, row)
	}
	if last := len(steps) - 1; last >= 0 && steps[last].To.Equal(current) {
		return steps[:last]
	}
	return steps
}

// restoreHistory inserts the earlier values of a line's historyFields before the mutations that set their current ones, and marks a native
// ticket. It fails if a value cannot be read.
func (i *Item) restoreHistory(line *exportLine) error {
	if line.Native {
		mark := restorer{line: line, mutations: i.Mutations}
		mark.add(line.Created, record.Mutation{Op: record.OpSet, Field: ticket.FieldNative, Value: record.Flag(true)})
		i.Mutations = mark.mutations
	}
	for _, field := range historyFields {
		current := slices.IndexFunc(i.Mutations, func(m record.Mutation) bool { return m.Field == field })
		if current < 0 {
			continue
		}
		steps, earlier := restorer{line: line}, line.History[field]
		for _, version := range earlier[max(len(earlier)-earlierValuesMax, 0):] {
			value, err := valueFromJSON(version.Value)
			if err != nil {
				return err
			}
			steps.add(version.origin, record.Mutation{Op: i.Mutations[current].Op, Field: field, Value: value})
		}
		i.Mutations = slices.Insert(i.Mutations, current, steps.mutations...)
	}
	return nil
}
