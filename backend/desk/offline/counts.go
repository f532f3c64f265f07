package offline

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// reconcileImportedCount keeps the corrections of two imports from adding up: a counter ends at the sum of the later one. A correction
// has the sum that it saw as its Base, except from an earlier release, and is followed by a note that states both sums.
func reconcileImportedCount(state *record.State, e *record.Edit, mutations []record.Mutation) []record.Mutation {
	at := slices.IndexFunc(mutations, func(m record.Mutation) bool { return m.Record == state.ID && m.Op == record.OpCount })
	if at < 0 || at+1 == len(mutations) || mutations[at+1].Record != state.ID || mutations[at+1].Field != record.FieldNotes {
		return mutations
	}
	var latest record.Item
	for _, note := range state.Fields[record.FieldNotes].Items {
		if note.On != 0 && note.At >= latest.At {
			latest = note
		}
	}
	count, isObsolete := &mutations[at], mutations[at+1].Value.Equal(latest.Value)
	missed := state.Fields[count.Field].Sum - count.Base.AsInteger()
	if len(count.Base) > 0 && missed != 0 && trait.IsCountedOnlyByImports(state, count.Field) {
		count.Delta -= missed
		isObsolete = count.Delta == 0 || latest.At > e.Time
	}
	if isObsolete {
		return slices.Delete(mutations, at, at+2)
	}
	return mutations
}
