package api

import (
	"strconv"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// The leader keeps the text that was entered in a rejected transition as a note of the form "Resolution: text". The stored label is
// English, so it is translated for display.

// The number of mutations of an edit, and of fields of a transition, among which isKeptNote searches.
const (
	keptNoteMutationsMax = 32
	keptNoteFieldsMax    = 16
)

// isKeptNote reports whether the leader made a note on the record with that id from a rejected transition. The edit may have been trimmed
// from the log, so the note is recognised by its id, which derives from the edit and the position of the text in it.
func isKeptNote(id record.ID, note *record.Item) bool {
	const nameBased = 5
	if note.ID.Version() != nameBased {
		return false
	}
	for mutation := range keptNoteMutationsMax {
		prefix := note.Edit.String() + "/" + strconv.Itoa(mutation) + "/"
		for field := range keptNoteFieldsMax {
			if uuid.NewSHA1(id, []byte(prefix+strconv.Itoa(field))) == note.ID {
				return true
			}
		}
	}
	return false
}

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
	if translated := v.locale.Text(keptNoteText(stored)); translated != stored && isKeptNote(id, note) {
		return translated
	}
	return stored
}
