package desk

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// IsManagedHere reports whether a record was created or last changed its status in Holdfast, rather than in the tool that it was
// imported from. An import that updates such a record is an ordinary edit, not history.
func IsManagedHere(state *record.State) bool {
	status := state.Origin(trait.FieldStatus)
	return !WasImported(state) || IsFilled(state, trait.FieldStatus) && status.On == 0 && status.Edit != state.Created.Edit
}

// WasImported reports whether a record came from an import: its creation is backdated, or it has a source system or source number.
func WasImported(state *record.State) bool {
	return state.Created.On != 0 || IsFilled(state, trait.FieldSource) || IsFilled(state, trait.FieldSourceNumber)
}

// RecordsUpdatedBy returns the records that an edit changes without creating them, in the order of its mutations.
func RecordsUpdatedBy(e *record.Edit) (ids []record.ID) {
	seen := map[record.ID]bool{}
	for i := range e.Mutations {
		m := &e.Mutations[i]
		if !seen[m.Record] && m.Op != record.OpCreate {
			ids = append(ids, m.Record)
		}
		seen[m.Record] = true
	}
	return ids
}
