package exchange

import (
	"slices"
	"strings"
	"unicode"

	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
)

// isNote reports whether a row is none of the table's records but says something about the table, as "Time zone: Europe/Berlin", a line of dashes or the
// totals below it do.
func (t *Table) isNote(cells []string) bool {
	first := slices.IndexFunc(cells, func(cell string) bool { return strings.TrimSpace(cell) != "" })
	if first < 0 || !strings.ContainsFunc(strings.Join(cells, ""), isWritten) {
		return true
	}
	if len(cells) < 3 {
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
	return len(others) == 0 && first <= begin && t.cellOf(cells, t.kind.Title) == ""
}

func isWritten(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsDigit(r) || unicode.IsSymbol(r) && r > unicode.MaxLatin1
}
