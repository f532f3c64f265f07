package tabular

import (
	"errors"
	"io"

	"holdfast/backend/core/i18n"
)

// excelBlockRows is the number of rows for which Excel decides at once how many trailing empty cells it writes.
const excelBlockRows = 16

// shortRows counts the lines of a text that have fewer cells than the header row. One of them alone cannot be told from a line that has
// lost a cell, so the whole file decides whether its writer leaves off trailing empty cells.
type shortRows struct {
	width            int // of the header row
	rows             int
	count, firstLine int
	pieces           int  // the short rows that may be parts of broken lines
	keepsEmptyCells  bool // a row of the full width ends with an empty cell

	open           []int // the widths of the latest short rows, as long as they could begin one broken line
	run, runWidth  int   // the latest rows that are equally short
	longestRunRows int
}

func (s *shortRows) add(row Row) {
	cells := len(row.Cells)
	if s.rows++; cells >= s.width {
		s.keepsEmptyCells = s.keepsEmptyCells || trimmedWidth(row.Cells) < s.width
		s.open, s.run = nil, 0
		return
	}
	if s.count++; s.count == 1 {
		s.firstLine = row.Line
	}
	if cells == 1 {
		s.pieces++
		return
	}
	if cells != s.runWidth {
		s.run, s.runWidth = 0, cells
	}
	s.run++
	s.longestRunRows = max(s.longestRunRows, s.run)
	joined := cells
	for _, earlier := range s.open {
		joined += earlier - 1 // A line break divides one cell.
	}
	switch {
	case joined < s.width:
		s.open = append(s.open, cells)
	case joined == s.width:
		s.pieces, s.open = s.pieces+len(s.open)+1, nil
	default:
		s.open = []int{cells}
	}
}

// areOrdinary reports whether the writer leaves off empty cells, either in every row or in blocks of rows.
func (s *shortRows) areOrdinary() bool {
	whole := s.count - s.pieces
	return whole > 1 && whole >= s.pieces && !s.keepsEmptyCells || s.rows > 1 && s.longestRunRows >= min(s.rows, excelBlockRows)
}

// leavesOffEmptyCells reads a text once more to see whether its short rows are ordinary, and adds a remark if so.
func (t *Table) leavesOffEmptyCells(from io.ReadSeeker) (bool, error) {
	position, err := from.Seek(0, io.SeekCurrent)
	if err != nil {
		return false, err
	}
	rows, short := t.newRowReader(&cursor{file: from}), shortRows{width: len(t.Headings)}
	for err == nil {
		var row Row
		if row, err = rows.next(); row.Line > t.HeadingLine && !isBlankRow(row.Cells) {
			short.add(row)
		}
	}
	if !errors.Is(err, io.EOF) {
		return false, err
	}
	if short.areOrdinary() {
		t.Remarks = append(t.Remarks, i18n.T(
			"tabular.shortRows",
			"Some lines have fewer cells than the header row ({{.count}}, the first in line {{.line}}). Their last columns count as empty.",
			"count", short.count, "line", itoa(short.firstLine),
		))
	}
	_, err = from.Seek(position, io.SeekStart)
	return short.areOrdinary(), err
}
