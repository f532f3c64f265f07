package exchange

import (
	"cmp"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
)

// questionUnreadable is the question what becomes of a row with a date or number that cannot be read.
const (
	questionUnreadable = "unreadable"
	unreadableAsText   = "as-text" // The row is imported, with the cell in its details.
	unreadableRejects  = "reject"
)

func isQuantity(cell string, field record.Definition) bool {
	_, ok, _ := parseQuantity(cell, "", field)
	return ok
}

func (t *Table) keepsUnreadable() bool { return t.Mapping.Unreadable == unreadableAsText }

// noteUnreadable notes the first date or number that cannot be read.
func (s *surveyor) noteUnreadable(column int, cell string) {
	if t := s.table; s.unreadable == "" && t.snipe == nil && !isBlank(cell) && !vocabulary.IsEmptyName(cell) {
		s.unreadable = t.Headings[column] + ": " + t.sampleOf(column, cell)
	}
}

// askAboutUnreadable offers to import such rows, if their kind has a place for the cell.
func (s *surveyor) askAboutUnreadable() {
	if t := s.table; s.unreadable != "" && canImportField(t.kind, trait.FieldOtherDetails) {
		t.addQuestion(
			questionUnreadable, cmp.Or(t.Mapping.Unreadable, unreadableRejects),
			QuestionChoice{unreadableAsText, i18n.Verbatim(s.unreadable)}, QuestionChoice{Key: unreadableRejects},
		)
	}
}
