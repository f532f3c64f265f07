package tabular

import (
	"slices"
	"strings"
	"unicode"
)

// separateSideNote moves what somebody wrote beside a table out of a row. The row stays as it is if its cells are unlike those of the first
// rows, or may have slipped to the right.
func (t *Table) separateSideNote(row Row) Row {
	width, filled := len(t.Headings), trimmedWidth(row.Cells)
	if filled <= width || len(t.Head) == 0 {
		return row
	}
	var others [][]string
	for _, other := range t.Head[1:] {
		if n := trimmedWidth(other.Cells); n > 0 && n <= width {
			others = append(others, append(slices.Clone(other.Cells[:n]), make([]string, width-n)...))
		}
	}
	cells := row.Cells[:filled]
	hasGap := row.Ragged && strings.Trim(cells[width], " -–") == ""
	if isBlankRow(cells[:width]) || !isAligned(cells[:width], others) || !row.Ragged && t.isBrokenLine(cells) ||
		!hasGap && mayHaveSlipped(cells, others) {
		return row
	}
	row.SideNote, row.Cells = strings.Join(strings.Fields(strings.Join(cells[width:], " ")), " "), cells[:width]
	return row
}

// isBrokenLine reports whether the surplus cells of a line of text are enough for another record, or may be the decimals of its last value.
func (t *Table) isBrokenLine(cells []string) bool {
	width := len(t.Headings)
	last, next := cells[width-1], cells[width]
	isDigit := func(c byte) bool { return '0' <= c && c <= '9' }
	return 2*(len(cells)-width) > width ||
		t.Separator == "," && last != "" && next != "" && isDigit(last[len(last)-1]) && isDigit(next[0])
}

// mayHaveSlipped reports whether the end of a row that is too long suits the last columns at least as well as the cells that are in them.
func mayHaveSlipped(cells []string, others [][]string) bool {
	width := len(others[0])
	surplus, lead := len(cells)-width, 0
	for i := width - 1; i > 0; i-- {
		for _, other := range others {
			lead += likeness(cells[i], other[i]) - likeness(cells[i+surplus], other[i])
		}
		if lead <= 0 && cells[i] != cells[i+surplus] { // Equal cells give the same value either way.
			return true
		}
	}
	return false
}

// likeness rates from 0 to 4 how much two cells resemble each other.
func likeness(a, b string) int {
	a, b = strings.TrimSpace(a), strings.TrimSpace(b)
	hasDigit := strings.ContainsFunc(a, unicode.IsDigit)
	switch {
	case a == b:
		return 4
	case a == "" || b == "" || sortOf(a) != sortOf(b):
		return 0
	case strings.Contains(a, " ") != strings.Contains(b, " "), hasDigit != strings.ContainsFunc(b, unicode.IsDigit):
		return 1
	case hasDigit && len(a) == len(b):
		return 3
	}
	return 2
}
