package tabular

import "strings"

// headRows is how far down the headings are looked for.
const headRows = 25

// headingAt gives the index of the row with the headings: the first that fills at least half as many cells as the fullest one. Titles and notes above a
// table fill one or two. It gives -1 where no row says anything.
func headingAt(rows []Row) int {
	fullest := 0
	for _, row := range rows {
		fullest = max(fullest, filledCells(row.Cells))
	}
	for i, row := range rows {
		if filled := filledCells(row.Cells); filled > 0 && 2*filled >= fullest && (filled > 1 || fullest == 1) {
			return i
		}
	}
	return -1
}

func filledCells(cells []string) int {
	filled := 0
	for _, cell := range cells {
		if strings.TrimSpace(cell) != "" {
			filled++
		}
	}
	return filled
}

// lastFilled gives how many cells a row has without the empty ones at its end.
func lastFilled(cells []string) int {
	n := len(cells)
	for n > 0 && strings.TrimSpace(cells[n-1]) == "" {
		n--
	}
	return n
}

// headed reads up to the headings.
func (t *Table) headed(from rows) error {
	var head []Row
	for len(head) < headRows {
		row, err := from.next()
		if err != nil {
			break // the end, or what the first row below says again
		}
		head = append(head, row)
	}
	at := headingAt(head)
	if at < 0 {
		return unreadable("The file has no heading line with the names of the columns.", nil)
	}
	for _, row := range head[:at] {
		if text := strings.TrimSpace(strings.Join(row.Cells, " ")); text != "" {
			t.Above = append(t.Above, text)
		}
	}
	cells := head[at].Cells[:lastFilled(head[at].Cells)]
	if len(cells) > ColumnsMax {
		return unreadable("The table has more than 1,000 columns. Leave out those that are not needed.", nil)
	}
	for _, cell := range cells {
		t.Headings = append(t.Headings, strings.Join(strings.Fields(cleaned(cell)), " "))
	}
	t.HeadingLine = head[at].Line
	t.rows = &resumed{head: head[at+1:], rest: from}
	return nil
}

// resumed gives rows that were read ahead, then the others.
type resumed struct {
	head []Row
	rest rows
}

func (r *resumed) next() (Row, error) {
	if len(r.head) == 0 {
		return r.rest.next()
	}
	row := r.head[0]
	r.head = r.head[1:]
	return row, nil
}
