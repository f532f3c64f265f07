package service

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// FileDelayNote returns the text which says that a reply is waiting for one of its files.
func FileDelayNote(locale i18n.Locale, file string) string {
	return locale.Text(i18n.T(
		"integration.fileDelayNote",
		"A reply has not been emailed yet, because its attachment {{.file}} has not reached the sync node. It will be sent once the author's device has synced.",
		"file", file,
	))
}

// HasNote reports whether a record has the note with this id.
func HasNote(state *record.State, note record.ID) bool {
	return slices.ContainsFunc(state.Fields[trait.FieldNotes].Items, func(item record.Item) bool { return item.ID == note })
}
