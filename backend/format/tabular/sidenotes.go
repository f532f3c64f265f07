package tabular

import (
	"slices"
	"strings"
)

// separateSideNote moves what somebody wrote beside a workbook's table out of a row. The row stays as it is if its cells may have
// slipped to the right: if they are unlike those of the first rows, or if it has no gap and its end suits the last columns as well as
// the cells that are in them.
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
	ending := row.Cells[filled-surplus : filled]
	fitsInPlace := surplus > 1 && countAlike(row.Cells[width-surplus:width], lastColumns) > countAlike(ending, lastColumns)
	if isBlankRow(row.Cells[:width]) || !isAligned(row.Cells[:width], others) ||
		!hasGap && !fitsInPlace && isAligned(ending, lastColumns) {
		return row
	}
	row.SideNote, row.Cells = strings.Join(strings.Fields(strings.Join(row.Cells[width:], " ")), " "), row.Cells[:width]
	return row
}

// countAlike counts the cells of other rows that are of the same sort as the cell in their column.
func countAlike(cells []string, others [][]string) (count int) {
	for _, other := range others {
		for i, cell := range cells {
			if cell == "" || sortOf(other[i]) == sortOf(cell) {
				count++
			}
		}
	}
	return count
}
