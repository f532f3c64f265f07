package exchange

import (
	"strconv"
	"strings"

	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/shape"
)

// keepsSideNote reports whether the text to the right of a row's last column goes into the details. No heading would reveal a password
// there, so whatever looks like one stays out.
func (t *Table) keepsSideNote(note string) bool {
	return strings.ContainsFunc(note, isContentRune) && !shape.MayBePassword(note) && t.listsDetails &&
		(t.hasField(trait.FieldOtherDetails) || t.kind.Has(trait.HasComments))
}

func (t *Table) warnOfSideNote(note string) {
	warning := Warning{
		Cause: WarnPartial, Detail: partSideNote, Column: "#" + strconv.Itoa(len(t.Headings)+1), Count: 1, Sample: truncateSample(note),
	}
	if t.keepsSideNote(note) {
		warning.Detail = partSideNoteKept
	}
	t.warnings = append(t.warnings, warning)
}

// addSideNote adds a row's side note to the details of its record.
func (t *Table) addSideNote(note string) {
	if t.keepsSideNote(note) {
		t.laterDetails = append(t.laterDetails, formatDetail("Column "+strconv.Itoa(len(t.Headings)+1), note))
	}
}
