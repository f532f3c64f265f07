package tabular

import (
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
)

// headRows is how many rows are searched for the headings.
const headRows = 25

// loneLineCellsMax is the most values that the only line of a file can have and still pass for headings.
const loneLineCellsMax = 1000

// headingAt returns the index of the heading row: the first that fills at least half as many cells as the fullest one. Titles and notes
// above a table fill only one or two. It returns -1 if all rows are empty.
func headingAt(rows []Row) int {
	fullest := 0
	for _, row := range rows {
		fullest = max(fullest, filledCells(row.Cells))
	}
	for i, row := range rows {
		if len(row.Cells) > 0 && strings.HasPrefix(row.Cells[0], "#TYPE ") {
			continue // PowerShell names the type of its objects there.
		}
		if filled := filledCells(row.Cells); filled > 0 && 2*filled >= fullest && (filled > 1 || fullest == 1) &&
			(i+2 >= len(rows) || !isCaption(row.Cells, fullest)) {
			return i
		}
	}
	return -1
}

// isCaption reports whether a row is a title in merged cells, or a comment or a label with its value that is much shorter than the fullest.
func isCaption(cells []string, fullest int) bool {
	filled := slices.DeleteFunc(slices.Clone(cells), func(cell string) bool { return strings.TrimSpace(cell) == "" })
	first := strings.TrimSpace(filled[0])
	if 3*len(filled) <= 2*fullest && (strings.HasPrefix(first, "# ") || strings.Contains(first+" ", ": ")) {
		return true
	}
	return len(filled) > 2 && len(slices.Compact(filled)) == 1 && strings.Contains(first, " ")
}

func cleanHeading(cell string) string { return strings.Join(strings.Fields(cleanCell(cell)), " ") }

// filledCells counts the cells that hold more than white space.
func filledCells(cells []string) int {
	filled := 0
	for _, cell := range cells {
		if strings.TrimSpace(cell) != "" {
			filled++
		}
	}
	return filled
}

// trimmedWidth returns the number of cells in a row, without trailing empty ones.
func trimmedWidth(cells []string) int {
	n := len(cells)
	for n > 0 && strings.TrimSpace(cells[n-1]) == "" {
		n--
	}
	return n
}

// readHeadings finds the heading row, stores the headings and any text above them in t, and prepares to read the rows below it.
func (t *Table) readHeadings(from rowReader) error {
	var head []Row
	for len(head) < headRows {
		row, err := from.next()
		if err != nil {
			break // the end of the file, or an error that a later read reports again
		}
		head = append(head, row)
	}
	at := headingAt(head)
	if at < 0 {
		return invalidFileError(i18n.T("tabular.noHeader", "The file has no header row with column names."), nil)
	}
	t.DetectedLine, t.Top = head[at].Line, slices.DeleteFunc(slices.Clone(head), func(row Row) bool { return isBlankRow(row.Cells) })
	if t.HeaderLine != 0 {
		if at = slices.IndexFunc(head, func(row Row) bool { return row.Line == t.HeaderLine && !isBlankRow(row.Cells) }); at < 0 {
			return invalidFileError(i18n.T(
				"tabular.headerLine", "Line {{.line}} cannot be the header row. Choose one of the first 25 rows that is not empty.",
				"line", itoa(t.HeaderLine),
			), nil)
		}
	}
	for _, row := range head[:at] {
		if text := strings.TrimSpace(strings.Join(row.Cells, " ")); text != "" {
			t.Above = append(t.Above, text)
		}
	}
	cells := head[at].Cells[:trimmedWidth(head[at].Cells)]
	if len(cells) > loneLineCellsMax && len(head) == 1 && !head[0].Ragged {
		return invalidFileError(i18n.T(
			"tabular.noLineEnds", "The file has more than 1,000 values in a single line. Its line breaks are missing. Export it again.",
		), nil)
	}
	if len(cells) > ColumnsMax {
		return invalidFileError(
			i18n.T("tabular.tooManyColumns", "The table has more than 5,000 columns. Remove the columns that you do not need."), nil,
		)
	}
	for _, cell := range cells {
		t.Headings = append(t.Headings, cleanHeading(cell))
	}
	for width := min(usedWidth(head[at], head[at+1:]), ColumnsMax); len(t.Headings) < width; {
		t.Headings = append(t.Headings, "#"+itoa(len(t.Headings)+1))
	}
	numberUnnamed(t.Headings, head[at+1:])
	t.HeadingLine, t.Head = head[at].Line, head[at:]
	t.rows = &bufferedRows{head: head[at+1:], rest: from}
	return nil
}

// numberUnnamed gives headings such as "#3" to the columns that have values and no heading, if there are several to tell apart.
func numberUnnamed(headings []string, rows []Row) {
	var unnamed []int
	for i, heading := range headings {
		if heading == "" && slices.ContainsFunc(rows, func(row Row) bool { return strings.TrimSpace(cellAt(row.Cells, i)) != "" }) {
			unnamed = append(unnamed, i)
		}
	}
	for _, i := range unnamed {
		if len(unnamed) > 1 {
			headings[i] = "#" + itoa(i+1)
		}
	}
}

// usedWidth returns the number of columns, including those at the right that have values and no heading. In text, the header row has
// separators for them. In a workbook, most rows must use them, because a few rows may have slipped.
func usedWidth(header Row, rows []Row) int {
	named := trimmedWidth(header.Cells)
	width, lead := named, 0
	for _, row := range rows {
		filled := trimmedWidth(row.Cells)
		if filled > named && (row.Ragged || len(row.Cells) == len(header.Cells)) {
			width, lead = max(width, filled), lead+1
		} else if filled > 0 {
			lead--
		}
	}
	if header.Ragged && lead <= 1 {
		return named
	}
	return width
}

// SupplyHeadings names the columns of a file that has no headings, so that its first row is read as data. Call it before Next.
func (t *Table) SupplyHeadings(headings []string) {
	t.Headings, t.rows, t.lacksHeader = headings, &bufferedRows{head: t.Head[:1], rest: t.rows}, true
}

// bufferedRows returns the rows that were read ahead, and then the rest.
type bufferedRows struct {
	head []Row
	rest rowReader
}

// next returns the next row that was read ahead, or else the next row of the file.
func (r *bufferedRows) next() (Row, error) {
	if len(r.head) == 0 {
		return r.rest.next()
	}
	row := r.head[0]
	r.head = r.head[1:]
	return row, nil
}
