package tabular

import (
	"slices"
	"strings"
)

// separateSideNote moves what somebody wrote beside a workbook's table out of a row. The row stays as it is if its cells may have
// slipped to the right: if they are unlike those of the first rows, or if it has no gap and ends like the last columns.
func (t *Table) separateSideNote(row Row) Row {
	width, filled := len(t.Headings), trimmedWidth(row.Cells)
	if !row.Ragged || filled <= width || len(t.Head) == 0 {
		return row
	}
	surplus := min(filled-width, width)
	var others, lastColumns [][]string
	for _, other := range t.Head[1:] {
		if n := trimmedWidth(other.Cells); n > 0 && n <= width {
			cells := append(slices.Clone(other.Cells[:n]), make([]string, width-n)...)
			others, lastColumns = append(others, cells), append(lastColumns, cells[width-surplus:])
		}
	}
	hasGap := strings.Trim(row.Cells[width], " -–") == ""
	if isBlankRow(row.Cells[:width]) || !isAligned(row.Cells[:width], others) ||
		!hasGap && isAligned(row.Cells[filled-surplus:filled], lastColumns) {
		return row
	}
	row.SideNote, row.Cells = strings.Join(strings.Fields(strings.Join(row.Cells[width:], " ")), " "), row.Cells[:width]
	return row
}
