package service

import (
	"fmt"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// FileDelayNote returns the text, in a mailbox's language, which says that a reply is waiting for one of its files.
func FileDelayNote(mailbox *record.State, file string) string {
	return fmt.Sprintf(desk.InLanguage(mailbox,
		"A reply has not been mailed yet, because its file %s has not reached the node. It goes out once the author's device has synced.",
		"Eine Antwort wurde noch nicht gesendet, weil ihre Datei %s den Knoten nicht erreicht hat. "+
			"Sie wird gesendet, sobald das Gerät, auf dem sie geschrieben wurde, synchronisiert ist.",
	), file)
}

// HasNote reports whether a record has the note with this id.
func HasNote(state *record.State, note record.ID) bool {
	return slices.ContainsFunc(state.Fields[trait.FieldNotes].Items, func(item record.Item) bool { return item.ID == note })
}
