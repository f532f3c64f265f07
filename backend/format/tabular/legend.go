package tabular

import (
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// legendRowsMax bounds the rows of a legend, including the empty ones that follow it.
const legendRowsMax = 1000

var legendTitle = regexp.MustCompile(`(?i)^\s*(l[eé]gend[ae]?|leyenda|key|(zeichen)?erklärung)\s*:?\s*$`)

// markLegend reports whether a row after an empty one begins a legend, and if so marks the rest of the file. The rows of a legend fill at
// most half as many cells as any of the first records. Unless it has a title such as "Legend", each also has words in a column of numbers,
// which tells it from an incomplete record. In a workbook, it is enough that the first row has only a caption or a footnote with its mark,
// and that no row fills more than a third.
func (t *Table) markLegend(first Row) (bool, error) {
	const recordsMin, noteCellsMax = 3, 2
	var records []Row
	fewest := len(t.Headings)
	for _, row := range t.Head[min(1, len(t.Head)):] {
		if filled := filledCells(row.Cells); filled > 1 && row.Line < first.Line {
			records, fewest = append(records, row), min(fewest, filled)
		}
	}
	hasTitle := slices.ContainsFunc(first.Cells, legendTitle.MatchString)
	beginsWithNote := t.Sheet != "" && filledCells(first.Cells) <= noteCellsMax
	belongs := func(row Row) bool {
		fits := hasTitle || beginsWithNote && 3*filledCells(row.Cells) <= fewest
		for i, cell := range row.Cells {
			fits = fits || strings.ContainsFunc(cell, unicode.IsLetter) && holdsNumbers(records, i)
		}
		return fits && 2*filledCells(row.Cells) <= fewest
	}
	if len(records) < recordsMin || !belongs(first) {
		return false, nil
	}
	for n := range legendRowsMax {
		row, err := t.lookAhead(n)
		if errors.Is(err, io.EOF) {
			for i := range t.ahead {
				t.ahead[i].IsLegend = !isBlankRow(t.ahead[i].Cells)
			}
			return true, nil
		}
		if err != nil || !row.Problem.IsZero() || !isBlankRow(row.Cells) && !belongs(row) {
			return false, err
		}
	}
	return false, nil
}
