package site

import (
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// The leader keeps the text that was entered in a rejected transition as a note of the form "Resolution: text". The stored label is
// English, so it is translated for display.

// keptNoteText returns the text of a kept note with a translatable label.
func keptNoteText(stored string) i18n.Text {
	label, typed, found := strings.Cut(stored, ": ")
	if !found {
		return i18n.Verbatim(stored)
	}
	return i18n.Join(": ", i18n.Term(label), i18n.Verbatim(typed))
}

// noteText returns the text of a note on the record with that id for display. That is the stored text, except that the label of a kept
// note is in the request's language.
func noteText(v *Services, id record.ID, note *record.Item, stored string) string {
	if translated := v.locale.Text(keptNoteText(stored)); translated != stored && record.IsKeptNote(id, note) {
		return translated
	}
	return stored
}
