package tabular

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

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
		if i+1 < len(rows) && row.Ragged && countsColumns(row.Cells) || precedesHeadings(rows[i:]) ||
			i+2 < len(rows) && isSummary(row.Cells) {
			continue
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

// isSummary reports whether a row has several labels with their counts, such as "Spare:" and 26.
func isSummary(cells []string) bool {
	counts := 0
	for i := 1; i < len(cells); i++ {
		if count := strings.TrimSpace(cells[i]); count != "" && onlyDigits(count) && strings.HasSuffix(strings.TrimSpace(cells[i-1]), ":") {
			counts++
		}
	}
	return counts > 1
}

func cleanHeading(cell string) string { return strings.Join(strings.Fields(cleanCell(cell)), " ") }

// countsColumns reports whether a row only numbers the columns, as people do for lookup formulas.
func countsColumns(cells []string) bool {
	const columnsMin = 4
	numbers := strings.Fields(strings.Join(cells, " "))
	for i, number := range numbers {
		if !onlyDigits(number) || i < columnsMin && number != itoa(i+1) {
			return false
		}
	}
	return len(numbers) >= columnsMin
}

var defaultHeading = regexp.MustCompile(`^(Column|Spalte|Colonne|Columna|Coluna|Colonna|Kolom)\d+$`)

// precedesHeadings reports whether the first row has the names that Excel gives to unnamed columns, and the file's own headings follow:
// a full row without digits above rows with some.
func precedesHeadings(rows []Row) bool {
	const rowsMin = 3
	hasDigits := func(row Row) bool { return strings.ContainsAny(strings.Join(row.Cells, ""), "0123456789") }
	isNamed := func(cell string) bool { return !defaultHeading.MatchString(cleanHeading(cell)) }
	return len(rows) >= rowsMin && len(rows[0].Cells) > 1 && !slices.ContainsFunc(rows[0].Cells, isNamed) &&
		filledCells(rows[1].Cells) == len(rows[0].Cells) && !hasDigits(rows[1]) && hasDigits(rows[2]) && hasDigits(rows[len(rows)-1])
}

// remarksOnHeadings reports whether the first row is a title with remarks, such as the range of a rating, and the headings follow: a wider
// row without digits, which has words above columns of numbers. One missing heading and one word among numbers may be a coincidence.
func remarksOnHeadings(rows []Row) bool {
	const rowsMin = 4
	if len(rows) < rowsMin || strings.ContainsAny(strings.Join(rows[1].Cells, ""), "0123456789") {
		return false
	}
	added, aboveNumbers := filledCells(rows[1].Cells)-filledCells(rows[0].Cells), 0
	for i, cell := range rows[1].Cells {
		if strings.ContainsFunc(cell, unicode.IsLetter) && holdsNumbers(rows[2:], i) &&
			!slices.ContainsFunc(rows[2:], func(row Row) bool { return cellAt(row.Cells, i) == cell }) {
			aboveNumbers++
		}
	}
	return added > 0 && aboveNumbers > 0 && added+aboveNumbers > 2
}

// holdsNumbers reports whether a column begins with several values, all of which are numbers or dates. An empty row ends it.
func holdsNumbers(rows []Row, column int) bool {
	count := 0
	for i, row := range rows {
		cell := cellAt(row.Cells, column)
		if count > 1 && (isBlankRow(row.Cells) || row.Ragged && row.Line > rows[i-1].Line+1) {
			break
		}
		if strings.ContainsFunc(cell, unicode.IsLetter) {
			return false
		}
		if strings.ContainsFunc(cell, unicode.IsDigit) {
			count++
		}
	}
	return count > 1
}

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
	if hasSubheadings(head[at:]) || remarksOnHeadings(head[at:]) {
		at++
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
	if at > 0 && !precedesHeadings(head[at-1:]) {
		t.Headings = joinGroups(t.Headings, head[at-1].Cells)
	}
	if hasRowNames(head[at:]) {
		t.Headings, head[at].Cells = slices.Insert(t.Headings, 0, ""), slices.Insert(head[at].Cells, 0, "")
	}
	width := len(t.Headings)
	if t.gathersRest = overflows(head[at+1:], width); t.gathersRest {
		t.Headings = append(t.Headings, "#"+itoa(width+1))
	}
	for _, row := range head[at+1:] { // In text, trailing separators stand for columns without a heading.
		for !row.Ragged && len(row.Cells) == len(head[at].Cells) && width < min(trimmedWidth(row.Cells), ColumnsMax) {
			width++
			t.Headings = append(t.Headings, "#"+itoa(width))
		}
	}
	numberUnnamed(t.Headings, head[at+1:])
	t.HeadingLine, t.Head = head[at].Line, head[at:]
	t.rows = &bufferedRows{head: head[at+1:], rest: from, widths: shortWidths(head[at+1:], width)}
	return nil
}

var numberHeading = regexp.MustCompile(`(?i)(id|\bno|\bnr|num(ber|mer|ero)?|key|code|tag|ticket|ref|index|row|s/n|#)\W*$`)

// hasRowNames reports whether each row below the headings begins with a number that has no heading, as R writes them. If the first
// heading could be theirs, another number must follow.
func hasRowNames(rows []Row) bool {
	const rowsMin = 3
	width, last, fillsLast := len(rows[0].Cells), 0, false
	for _, row := range rows[1:] {
		if isBlankRow(row.Cells) {
			continue
		}
		number, err := strconv.Atoi(row.Cells[0])
		if err != nil || number <= last || row.Ragged || len(row.Cells) != width+1 || len(rejoinCells(row.Cells, width)) == width ||
			numberHeading.MatchString(rows[0].Cells[0]) && !strings.ContainsAny(row.Cells[1], "0123456789") {
			return false
		}
		last, fillsLast = number, fillsLast || trimmedWidth(row.Cells) > width
	}
	return len(rows) >= rowsMin && fillsLast && cellAt(rows[1].Cells, 0) == "1"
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

// overflows reports whether most rows of a workbook have values beyond the headings. A few such rows have probably slipped instead.
func overflows(rows []Row, headings int) bool {
	lead := 0
	for _, row := range rows {
		if width := trimmedWidth(row.Cells); row.Ragged && width > headings {
			lead++
		} else if width > 0 {
			lead--
		}
	}
	return lead > 1
}

// SupplyHeadings names the columns of a file that has no headings, so that its first row is read as data. Call it before Next.
func (t *Table) SupplyHeadings(headings []string) {
	t.Headings, t.rows = headings, &bufferedRows{head: t.Head[:1], rest: t.rows, widths: shortWidths(t.Head, len(headings))}
}

// bufferedRows returns the rows that were read ahead, and then the rest.
type bufferedRows struct {
	head   []Row
	rest   rowReader
	widths []int // see shortWidths
}

// next returns the next row that was read ahead, or else the next row of the file.
func (r *bufferedRows) next() (row Row, err error) {
	if len(r.head) == 0 {
		row, err = r.rest.next()
	} else {
		row, r.head = r.head[0], r.head[1:]
	}
	row.Ragged = row.Ragged || slices.Contains(r.widths, len(row.Cells))
	return row, err
}
