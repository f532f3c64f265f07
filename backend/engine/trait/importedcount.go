package trait

import (
	"slices"

	"holdfast/backend/engine/record"
)

// IsCountedOnlyByImports reports whether only imports have changed a counter. A counter keeps just the ids of its latest edits, so an
// import is recognised by the creation or the note in the same edit.
func IsCountedOnlyByImports(state *record.State, field string) bool {
	imported := map[record.EditID]bool{state.Created.Edit: state.Created.On != 0}
	for _, note := range state.Fields[FieldNotes].Items {
		imported[note.Edit] = imported[note.Edit] || note.On != 0
	}
	return !slices.ContainsFunc(state.Fields[field].Replaced, func(edit record.EditID) bool { return !imported[edit] })
}
