package tabular

import (
	"bytes"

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
	if t.book == nil || !anySheet(t.book, func(xml []byte) bool { return bytes.Contains(xml, []byte("mergeCell ")) }) {
		return
	}
	ranges, _ := t.book.GetMergeCells(t.Sheet, true) // A damaged sheet is reported when its rows are read.
	var names []string
	for _, merged := range ranges {
		left, first, _ := excelize.CellNameToCoordinates(merged.GetStartAxis()) // An invalid name gives a line above the headings.
		right, last, _ := excelize.CellNameToCoordinates(merged.GetEndAxis())
		if left == right && first > t.HeadingLine && last > first {
			t.merged, names = append(t.merged, mergedColumn{column: left - 1, first: first, last: last}), append(names, merged[0])
		}
	}
	if len(names) > 0 {
		t.Remarks = append(t.Remarks, i18n.T(
			"tabular.mergedCells", "Cells that span several rows, such as {{.range}}, give their value to each of those rows.",
			"range", names[0],
		))
	}
}

// fillMergedColumns copies the texts of merged cells into a row that they span. Rows must come in order.
func (t *Table) fillMergedColumns(row Row) Row {
	for i, merged := range t.merged {
		switch {
		case merged.column >= len(row.Cells):
		case row.Line == merged.first:
			t.merged[i].text = row.Cells[merged.column]
		case row.Line > merged.first && row.Line <= merged.last && row.Cells[merged.column] == "":
			row.Cells[merged.column], row.Inherited = merged.text, append(row.Inherited, merged.column)
		}
	}
	return row
}
