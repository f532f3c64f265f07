package exchange

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
)

// skipUnlessData queues a row as skipped if it is an annotation, a deleted or outdated record, or no person in a list of people. It
// reports whether it did.
func (t *Table) skipUnlessData(row tabular.Row) bool {
	item := Item{Line: row.Line}
	switch {
	case t.isAnnotationRow(row.Cells):
		item.Skip = i18n.T("exchange.annotationRow", "The line is a note about the table, not a data row.")
	case t.snipe != nil && t.snipe.file.IsDeleted(row.Cells):
		item.Skip = i18n.T("exchange.deletedInSnipeIT", "The record is deleted in Snipe-IT.")
	case t.outdated[t.position] && !t.isRead:
		item.Skip = i18n.T("exchange.outdatedRow", "A later line has a more recent version of the ticket.")
	case t.isOtherObject(row.Cells):
		item.Skip = i18n.T("exchange.notAPerson", "The line describes a group, a computer or a room, not a person.")
	default:
		return false
	}
	t.queue = append(t.queue, item)
	return true
}

var (
	objectTypeHeading = regexp.MustCompile(`(?i)^(obj(ect)?|recipient|account|entry)[ _]?(type(details)?|class)$`)
	otherObject       = regexp.MustCompile(`(?i)(group|computer|organizationalunit|(room|equipment)mailbox)$`)
)

// isOtherObject reports whether a directory's list of people says that a row is something else.
func (t *Table) isOtherObject(cells []string) bool {
	at := t.objectColumn
	return t.kind.Name == identity.Person && at >= 0 && t.targets[at] == "" && otherObject.MatchString(strings.TrimSpace(cells[at]))
}

// isAnnotationRow reports whether a row describes the table instead of a record: it has no content, as a line of dashes, or, in a table of
// three or more columns, it holds totals or only a first cell that does not supply a title, such as "Time zone: Europe/Berlin".
func (t *Table) isAnnotationRow(cells []string) bool {
	first := slices.IndexFunc(cells, func(cell string) bool { return strings.TrimSpace(cell) != "" })
	if first < 0 || !strings.ContainsFunc(strings.Join(cells, ""), isContentRune) {
		return true
	}
	if vocabulary.IsNameTemplate(t.cellOf(cells, t.kind.Title)) && t.kind.Name == identity.Person {
		return true
	}
	if t.repeatsHeadings(cells) {
		return true // Exports that were joined repeat their headings.
	}
	if t.snipe != nil && t.snipe.file.IsAnnotation(cells) {
		return true
	}
	if len(cells) < 3 || t.snipe.listsCheckouts() {
		return false
	}
	others := slices.DeleteFunc(slices.Clone(cells[first+1:]), func(cell string) bool { return strings.TrimSpace(cell) == "" })
	if vocabulary.IsTotal(cells[first]) && !strings.ContainsFunc(strings.Join(others, ""), unicode.IsLetter) {
		return true
	}
	begin := slices.IndexFunc(t.Headings, func(heading string) bool { return heading != "" })
	if t.titlesFromText() && !slices.Contains(t.targets, t.kind.Title) && t.targets[first] == trait.FieldDescription {
		return false
	}
	if len(others) > 0 || first > begin || t.cellOf(cells, t.kind.Title) != "" {
		return false
	}
	_, label := t.identifyingCell(cells)
	return !shape.HasDigit(label) || strings.ContainsAny(label, " :") || shape.IsDate(label)
}

// isPreparedRow reports whether a row with the given title has only the formulas that a template holds ready.
func (t *Table) isPreparedRow(row tabular.Row, title string) bool {
	return title == "" && !t.isUpdateList() && t.rows.HasOnlyFormulas(row)
}

// repeatsHeadings reports whether at least two and most of a row's values are the headings of their columns.
func (t *Table) repeatsHeadings(cells []string) bool {
	equal, filled := 0, 0
	for i, cell := range cells {
		if cell = strings.TrimSpace(cell); cell != "" {
			if filled++; strings.EqualFold(cell, t.Headings[i]) {
				equal++
			}
		}
	}
	return equal > 1 && 3*equal > 2*filled
}

// isContentRune reports whether r is a letter, a digit or a symbol outside Latin-1, such as an emoji.
func isContentRune(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsDigit(r) || unicode.IsSymbol(r) && r > unicode.MaxLatin1
}
