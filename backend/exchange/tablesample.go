package exchange

import (
	"strings"

	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
)

// Suggestions for a table rest on this many rows, and on the beginning of their cells.
const (
	peekRows      = 50
	peekCellBytes = 200
)

// tableSample is the beginning of a table.
type tableSample struct {
	ahead   []tabular.Row // the rows that readRow has yet to return
	failure error         // what ended the reading, such as io.EOF
	columns []shape.Column
	marked  map[string]bool // the normalised headings of the JSON comments that say who may read them
	filled  []shape.Column  // the same without words such as "None"
	words   [][]string      // of each heading
}

// peek reads the first rows ahead, so that the file need not be opened again.
func (t *Table) peek() {
	s := &t.sample
	s.columns, s.marked = make([]shape.Column, len(t.Headings)), map[string]bool{}
	s.filled = make([]shape.Column, len(t.Headings))
	for _, heading := range t.Headings {
		s.words = append(s.words, vocabulary.Words(heading))
	}
	for len(s.ahead) < peekRows {
		var row tabular.Row
		if row, s.failure = t.rows.Next(); s.failure != nil {
			return
		}
		s.ahead = append(s.ahead, row)
		for i := range row.IsPublic {
			s.marked[vocabulary.Normalise(t.Headings[i])] = true
		}
		for i, cell := range row.Cells {
			if names, _ := shape.Unpack(cell); len(names) > 0 && names[0] != "" {
				cell = strings.Join(names, " ")
			}
			if row.Problem.IsZero() && i < len(s.columns) && !isBlank(cell) && !isLostValue(cell) {
				cell = strings.TrimSpace(cell[:min(len(cell), peekCellBytes)])
				if s.columns[i] = append(s.columns[i], cell); !vocabulary.IsEmptyName(cell) && !isNull(cell) {
					s.filled[i] = append(s.filled[i], cell)
				}
			}
		}
	}
}

// readRow returns the next row as it is in the file.
func (t *Table) readRow() (row tabular.Row, err error) {
	switch s := &t.sample; {
	case len(s.ahead) > 0:
		row, s.ahead = s.ahead[0], s.ahead[1:]
		return row, nil
	case s.failure != nil:
		return row, s.failure
	}
	return t.rows.Next()
}

// upcomingRow returns the row that readRow will return next, or an empty one at the end.
func (t *Table) upcomingRow() tabular.Row {
	s := &t.sample
	if len(s.ahead) == 0 {
		var row tabular.Row
		if row, s.failure = t.readRow(); s.failure != nil {
			return tabular.Row{}
		}
		s.ahead = []tabular.Row{row}
	}
	return s.ahead[0]
}

// sampleFirstRows gives the user some values by which to correct a mapping that cannot be surveyed.
func (t *Table) sampleFirstRows() {
	t.Samples = make([][]string, len(t.Headings))
	for _, row := range t.sample.ahead {
		for i := range t.Headings {
			if row.Problem.IsZero() {
				t.addSample(i, row.Cells[i])
			}
		}
	}
}
