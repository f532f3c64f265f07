package tabular

import (
	"slices"
	"strings"

	"github.com/xuri/excelize/v2"

	"holdfast/backend/core/i18n"
)

// mergedColumn is a cell that spans several rows of one column. Only the first of them stores its text.
type mergedColumn struct {
	column, first, last int
	text                string
}

// findMergedColumns notes the cells below the headings that span several rows.
func (t *Table) findMergedColumns() {
	var names []string
	for _, name := range t.book.sheet(t.Sheet).merged {
		start, end, _ := strings.Cut(name, ":")
		left, first, _ := excelize.CellNameToCoordinates(start) // An invalid name gives a line above the headings.
		right, last, _ := excelize.CellNameToCoordinates(end)
		if left == right && first > t.HeadingLine && last > first {
			t.merged, names = append(t.merged, mergedColumn{column: left - 1, first: first, last: last}), append(names, name)
		}
	}
	slices.SortStableFunc(t.merged, func(a, b mergedColumn) int { return a.first - b.first })
	if len(names) > 0 {
		t.Remarks = append(t.Remarks, i18n.T(
			"tabular.mergedCells", "Cells that span several rows, such as {{.range}}, give their value to each of those rows.",
			"range", names[0],
		))
	}
}

// fillMergedColumns copies the texts of merged cells into a row that they span. Rows must come in order.
func (t *Table) fillMergedColumns(row Row) Row {
	for ; len(t.merged) > 0 && t.merged[0].first <= row.Line; t.merged = t.merged[1:] {
		if begun := t.merged[0]; begun.first == row.Line && begun.column < len(row.Cells) {
			begun.text = row.Cells[begun.column]
			t.spanning = append(slices.DeleteFunc(t.spanning, func(m mergedColumn) bool { return m.column == begun.column }), begun)
		}
	}
	for _, merged := range t.spanning {
		if merged.column < len(row.Cells) && row.Line > merged.first && row.Line <= merged.last && row.Cells[merged.column] == "" {
			row.Cells[merged.column], row.Inherited = merged.text, append(row.Inherited, merged.column)
		}
	}
	return row
}
