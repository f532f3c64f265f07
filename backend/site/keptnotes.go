package site

import (
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/markdown"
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

// noteText returns the Markdown of a note for display. That is the stored text, except that a kept note has its label in the request's
// language, and is escaped if it comes from a field of plain text.
func noteText(v *Services, state *record.State, note *record.Item, stored string) string {
	shown := v.Locale.Text(keptNoteText(stored))
	if isFromPlainField(v, state.Kind, stored) {
		shown = markdown.Escape(shown)
	}
	if shown != stored && record.IsKeptNote(state.ID, note) {
		return shown
	}
	return stored
}

// isFromPlainField reports whether a note begins with the label of a kind's field of plain text.
func isFromPlainField(v *Services, kindName, stored string) bool {
	label, _, found := strings.Cut(stored, ": ")
	kind, known := v.Kinds.Kind(kindName)
	return found && known && slices.ContainsFunc(kind.Fields, func(field record.Definition) bool {
		return field.Label == label && field.Type == record.TypeText
	})
}
