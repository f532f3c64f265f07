package offline

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// unseenTwin returns the decided edit in which somebody else gave a record the same values as e, without the knowledge of e's author, or
// the zero id. isOutdated reports whether one of those values was replaced after e was made, so that online e would have left no trace.
func unseenTwin(d *desk.Desk, state *record.State, e *record.Edit) (twin record.EditID, isOutdated bool) {
	wanted := desk.ValuesSetBy(e.Mutations)[state.ID]
	rows, _ := d.History(state.ID) // without it, fewer repetitions are recognised
	var unseen []record.Change
	for _, row := range rows {
		field := state.Fields[row.Field]
		if _, isWanted := wanted[row.Field]; !isWanted || !field.HasArrived(row.Edit) {
			continue
		}
		if unseen = append(unseen, row); slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool {
			return slices.Contains(m.Seen, row.Edit)
		}) {
			unseen = nil
		}
	}
	same := map[record.EditID]int{}
	for _, row := range unseen {
		value := wanted[row.Field]
		isSame := row.To.Equal(value) ||
			value.AsRef() == e.Author && row.To.AsRef() == row.Author && !isDecidedTogether(d, state.Kind, row.Field)
		switch {
		case !twin.IsZero() && row.Edit != twin && !isSame:
			return twin, row.At > e.Time
		case isSame && row.Author != e.Author:
			if same[row.Edit]++; same[row.Edit] == len(wanted) {
				twin = row.Edit
			}
		}
	}
	return twin, false
}

// isOutdatedRepetition reports whether somebody else gave a record the same values as an edit, and replaced one after that edit was made.
func isOutdatedRepetition(d *desk.Desk, state *record.State, e *record.Edit) bool {
	_, isOutdated := unseenTwin(d, state, e)
	return isOutdated
}

// withoutValues omits the mutations that set a field of a record.
func withoutValues(state *record.State, mutations []record.Mutation) []record.Mutation {
	return slices.DeleteFunc(mutations, func(m record.Mutation) bool { return m.Record == state.ID && m.Op == record.OpSet })
}
