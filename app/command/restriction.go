package command

import (
	"fmt"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

// restrictedRecord is the cause of a desk.Restricted fault. It holds all that the user may know of the record.
type restrictedRecord struct{ placeholder site.RecordView }

// Error names the record by its id.
func (r *restrictedRecord) Error() string { return "the record " + r.placeholder.ID + " is restricted" }

// printPlaceholder confirms an edit whose record the user cannot open, because they or another user of the computer are not in the
// team to which it is restricted. A confirmation, if not empty, comes first.
func printPlaceholder(e *environment, placeholder *site.RecordView, confirmation i18n.Text) error {
	number := displayNumber(placeholder.Number, placeholder.Provisional)
	return e.print(placeholder, func(w printer) {
		if !confirmation.IsZero() {
			w.println(confirmation)
		}
		fmt.Fprintln(w, strings.TrimSpace(number+"  "+placeholder.Title))
		saved := i18n.T("command.savedRestricted", "The record was saved. Only the members of its team can open it.")
		if placeholder.SharedComputer {
			saved = i18n.Join(" ", i18n.T("command.savedOnShared", "The record was saved."), site.SharedComputerAdvice)
		}
		w.printIndented(saved)
	})
}

// withRestrictionColumn appends the column of the team to which a record is restricted, if any of the records is. An import of the list
// then restricts those records again, and the columns that scripts know keep their places.
func withRestrictionColumn(kind *site.KindDetail, columns []column, records []site.RecordRow) []column {
	at := findField(kind, record.FieldRestrictedTo)
	if at < 0 || !slices.ContainsFunc(records, func(r site.RecordRow) bool { return r.RestrictedTo != nil }) {
		return columns
	}
	return append(columns, column{name: record.FieldRestrictedTo, label: i18n.Term(kind.Fields[at].Label)})
}
