package tabular

import (
	"errors"
	"io"
	"slices"
	"strings"
	"unicode"
)

// joinedLinesMax bounds the lines of one row.
const joinedLinesMax = 100

// nextLine returns the next row as it is in the file.
func (t *Table) nextLine() (row Row, err error) {
	if len(t.ahead) == 0 {
		return t.rows.next()
	}
	row, t.ahead = t.ahead[0], t.ahead[1:]
	return row, nil
}

// lookAhead returns the row that nextLine will return after n others, or io.EOF. n must be at most the number of rows read ahead.
func (t *Table) lookAhead(n int) (Row, error) {
	if n == len(t.ahead) {
		row, err := t.rows.next()
		if err != nil {
			return row, err
		}
		t.ahead = append(t.ahead, row)
	}
	return t.ahead[n], nil
}

// joinLines repairs a row whose cells have unquoted line breaks: it joins a short line with the following ones if together they have
// exactly a cell for each heading. It returns any other row unchanged.
func (t *Table) joinLines(row Row) (Row, error) {
	if row.Ragged || len(row.Cells) < 2 || len(row.Cells) >= len(t.Headings) {
		return row, nil
	}
	cells, used := slices.Clone(row.Cells), 0
	for ; len(cells) < len(t.Headings) && used < joinedLinesMax; used++ {
		following, err := t.lookAhead(used)
		if errors.Is(err, io.EOF) {
			return row, nil
		}
		if err != nil {
			return row, err
		}
		next := following.Cells
		if len(next) == 0 || len(next) > 1 && areLikeKeys(row.Cells[0], next[0]) {
			return row, nil
		}
		cells[len(cells)-1] += "\n" + next[0]
		cells = append(cells, next[1:]...)
	}
	if len(cells) == len(t.Headings) {
		row.Cells, row.Joined, t.ahead = cells, true, t.ahead[used:]
	}
	return row, nil
}

// areLikeKeys reports whether two cells differ only in their last digits, so that each probably begins a row of its own.
func areLikeKeys(a, b string) bool {
	stemA, stemB := strings.TrimRightFunc(a, unicode.IsDigit), strings.TrimRightFunc(b, unicode.IsDigit)
	return stemA == stemB && stemA != a && stemB != b
}
