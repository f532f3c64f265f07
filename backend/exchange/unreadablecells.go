package exchange

import (
	"cmp"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/dates"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract"
)

// questionUnreadable is the question what becomes of a row with a date or number that cannot be read.
const (
	questionUnreadable = "unreadable"
	unreadableAsText   = "as-text" // The row is imported, with the cell in its details.
	unreadableRejects  = "reject"
)

// findUnreadable notes the first date or number that cannot be read. That parses cells twice, so it is done only for a proposal.
func (s *surveyor) findUnreadable(column int, cell string) {
	t := s.table
	if !t.options.Proposes || s.unreadable != "" || t.snipe != nil {
		return
	}
	isRead := true
	switch field, _ := t.kind.Field(t.targets[column]); {
	case field.Name == asset.FieldWarrantyUntil && isQuantity(cell, field): // These are months.
	case field.Name == contract.FieldNotice && t.kind.Name == contract.Contract && t.statesNoticeUnit(cell):
	case isLifecycleTime(t.targets[column]) && vocabulary.IsEmptyName(cell):
	case t.isTimeField(t.targets[column]):
		var at time.Time
		if at, isRead = dates.Read(cell, dates.DayFirst, time.UTC); !isRead {
			at, isRead = dates.Read(cell, dates.MonthFirst, time.UTC)
		}
		isRead = isRead && !isHistoric(at)
	case field.Type == record.TypeInteger, field.Type == record.TypeMoney:
		isRead = t.canRead(field, column, cell)
	}
	if !isRead && !isBlank(cell) && !vocabulary.IsNoValue(cell) {
		s.unreadable = t.Headings[column] + ": " + t.sampleOf(column, cell)
	}
}

// statesNoticeUnit reports whether a cell is a number and a unit, which splitNotice separates.
func (t *Table) statesNoticeUnit(cell string) bool {
	number, _, key := t.cutNotice(cell)
	return isDigits(number) && key != "" && t.headingOf(contract.FieldNoticeUnit) == ""
}

func isQuantity(cell string, field record.Definition) bool {
	_, ok, _ := parseQuantity(cell, "", field)
	return ok
}

// askAboutUnreadable proposes to import such rows, if their kind has a place for the cell.
func (s *surveyor) askAboutUnreadable() {
	if t := s.table; s.unreadable != "" && canImportField(t.kind, trait.FieldOtherDetails) {
		t.Mapping.Unreadable = cmp.Or(t.Mapping.Unreadable, unreadableAsText)
		t.addQuestion(
			questionUnreadable, t.Mapping.Unreadable,
			QuestionChoice{unreadableAsText, i18n.Verbatim(s.unreadable)}, QuestionChoice{Key: unreadableRejects},
		)
	}
}

func (t *Table) keepsUnreadable() bool { return t.Mapping.Unreadable == unreadableAsText }
