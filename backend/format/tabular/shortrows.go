package tabular

import (
	"slices"
	"strings"
	"unicode"
)

// shortWidths returns the numbers of cells with which a row is complete although the headings are more, because the file's writer evidently
// omits empty cells at the end.
func shortWidths(rows []Row, headings int) []int {
	if width := commonWidth(rows, headings); width > 0 {
		return []int{width}
	}
	var full, short [][]string
	var widths []int
	for _, row := range rows {
		switch width := len(row.Cells); {
		case isBlankRow(row.Cells):
		case width > headings, trimmedWidth(row.Cells) < width, 2*width-1 <= headings:
			return nil // The writer keeps empty cells, or a line is broken.
		case width == headings:
			full = append(full, row.Cells)
		default:
			short, widths = append(short, row.Cells), append(widths, width)
		}
	}
	if len(short) < 2 || slices.ContainsFunc(short, func(cells []string) bool { return !isAligned(cells, full) }) {
		return nil
	}
	return widths
}

// isAligned reports whether each cell of a short row is of the same sort as in some full row, so that none seems to be missing in between.
func isAligned(cells []string, full [][]string) bool {
	for i, cell := range cells {
		if cell != "" && !slices.ContainsFunc(full, func(other []string) bool { return sortOf(other[i]) == sortOf(cell) }) {
			return false
		}
	}
	return true
}

// sortOf tells email addresses, words and numbers apart.
func sortOf(cell string) [2]bool {
	return [2]bool{strings.Contains(cell, "@"), strings.ContainsFunc(cell, unicode.IsLetter)}
}

// commonWidth returns the number of cells that all rows have if their writer evidently omits empty cells at the end, and otherwise 0.
// The two parts of a broken line cannot both be that long.
func commonWidth(rows []Row, headings int) (width int) {
	count := 0
	for _, row := range rows {
		if isBlankRow(row.Cells) {
			continue
		}
		if count > 0 && len(row.Cells) != width || trimmedWidth(row.Cells) == len(row.Cells) {
			return 0
		}
		width, count = len(row.Cells), count+1
	}
	if count < 2 || 2*width-1 <= headings {
		return 0
	}
	return width
}
