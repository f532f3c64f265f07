package tabular

import (
	"errors"
	"io"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"

	"holdfast/backend/core/i18n"
)

// unpackedBytesMax bounds the uncompressed size of a workbook. It is held in memory, because imported data is never written to a
// temporary folder.
const unpackedBytesMax = 256 << 20

// openWorkbook opens the named sheet of a workbook as a table, or else the one that chooseSheet picks. If the user has to choose, it
// returns a table with Question set and no rows.
func openWorkbook(from io.ReadSeeker, size int64, options Options) (*Table, error) {
	if size > WorkbookBytesMax {
		return nil, tooLargeError(WorkbookBytesMax)
	}
	loaded, err := loadWorkbook(from, size)
	if err != nil {
		return nil, err
	}
	book := loaded.File
	showFullDates(book)
	t := &Table{Options: options, book: loaded}
	if t.Sheet == "" {
		t.Sheet, t.Question = chooseSheet(book)
	}
	if t.Question != nil {
		return t, nil
	}
	names := strings.Split(t.Sheet, sheetSeparator)
	t.remarkOnOthers(slices.DeleteFunc(book.GetSheetList(), func(name string) bool {
		isChosen := slices.ContainsFunc(names, func(chosen string) bool { return strings.EqualFold(chosen, name) })
		return isChosen || countLines(book, name, 2) < 2
	}))
	t.remarkOnUncalculatedFormulas(book)
	if len(names) == 1 {
		return t, t.readSheet(book)
	}
	var parts []joinedPart
	var starts []string
	offset := 0
	for _, name := range names {
		part := &Table{Options: Options{Sheet: name}, book: t.book}
		if err := part.readSheet(book); err != nil {
			return nil, err
		}
		parts, starts = append(parts, joinedPart{table: part, offset: offset}), append(starts, name+" ("+itoa(offset+1)+")")
		offset += countLines(book, name, excelize.TotalRows)
	}
	t.join(parts, "Sheet")
	t.Remarks = append(t.Remarks, i18n.T(
		"tabular.joinedSheets", "Several sheets are imported as one table. In messages, they begin at these lines: {{.starts}}.",
		"starts", strings.Join(starts, ", "),
	))
	return t, nil
}

// readSheet reads the headings of t.Sheet.
func (t *Table) readSheet(book *excelize.File) error {
	sheet, err := openSheet(book, t.Sheet)
	if err != nil {
		return invalidFileError(i18n.T("tabular.sheetNotFound", "The workbook has no readable sheet {{.sheet}}.", "sheet", t.Sheet), err)
	}
	if err := t.readHeadings(sheet); err != nil {
		return err
	}
	t.findMergedColumns()
	return nil
}

// countLines counts the lines of a sheet up to a limit. A chart has none.
func countLines(book *excelize.File, name string, limit int) (lines int) {
	rows, err := book.Rows(name)
	for err == nil && lines < limit && rows.Next() {
		lines++
	}
	return lines
}

// anySheet reports whether the unparsed XML of any sheet satisfies has. That is much faster than having the library parse a sheet.
func anySheet(book *excelize.File, has func(xml []byte) bool) (found bool) {
	book.Pkg.Range(func(name, content any) bool {
		path, _ := name.(string)
		data, _ := content.([]byte)
		found = strings.Contains(path, "worksheets/") && has(data)
		return !found
	})
	return found
}

// chooseSheet returns the only sheet with a table, or else the only non-empty sheet, or asks which one is meant, the fullest first.
func chooseSheet(book *excelize.File) (string, *Question) {
	question := &Question{About: "sheet"}
	sizes := map[string]int{} // the filled cells in the first rows
	headings := map[string][]string{}
	var tables []string // sheets with a row of several cells, which a cover sheet lacks
	for _, name := range book.GetSheetList() {
		sheet, err := openSheet(book, name)
		if err != nil {
			continue // a chart
		}
		var head []Row
		for len(head) < headRows {
			row, err := sheet.next()
			if err != nil {
				break
			}
			if !isBlankRow(row.Cells) {
				head = append(head, row)
				sizes[name] += filledCells(row.Cells)
			}
		}
		if len(head) > 0 {
			at := max(0, headingAt(head))
			isVisible, _ := book.GetSheetVisible(name) // The sheet exists.
			choice := Choice{Key: name, Sample: strings.Join(head[at].Cells, " | "), IsAuxiliary: !isVisible || areValueLists(head[at+1:])}
			for _, row := range head[at+1:] {
				if 2*filledCells(row.Cells) > filledCells(head[at].Cells) {
					choice.FullRows++
				}
			}
			if question.Choices = append(question.Choices, choice); isVisible && at+1 < len(head) {
				headings[name] = head[at].Cells
			}
		}
		if sizes[name] > len(head) {
			tables = append(tables, name)
		}
	}
	if len(tables) > 0 {
		sizes[tables[0]] += sizes[tables[0]] / 2 // People put the main list first.
	}
	slices.SortStableFunc(question.Choices, func(a, b Choice) int { return sizes[b.Key] - sizes[a.Key] })
	switch {
	case len(tables) == 1:
		return tables[0], nil
	case len(question.Choices) > 1:
		question.offerTogether(tables, func(a, b string) bool { return haveSameColumns(headings[a], headings[b]) })
		return "", question
	case len(question.Choices) == 1:
		return question.Choices[0].Key, nil
	}
	return book.GetSheetName(0), nil
}

// areValueLists reports whether the columns are independent lists: each begins at the top, has no gap and no repetition, and they end
// in different rows.
func areValueLists(rows []Row) bool {
	const lengthsMin = 3
	columns := map[int][]string{}
	for n, row := range rows {
		for i, cell := range row.Cells {
			if cell == "" {
				continue
			}
			if len(columns[i]) < n || slices.Contains(columns[i], cell) {
				return false
			}
			columns[i] = append(columns[i], cell)
		}
	}
	lengths := map[int]bool{}
	for _, values := range columns {
		lengths[len(values)] = true
	}
	return len(lengths) >= lengthsMin
}

// sheetReader reads the rows of one sheet. A date is a number with a format, and the streaming reader returns either the formatted or
// the raw value, so two readers run in parallel.
type sheetReader struct {
	shown, raw *excelize.Rows
	from1904   bool
	line       int
}

// openSheet returns a reader for the rows of the named sheet.
func openSheet(book *excelize.File, name string) (*sheetReader, error) {
	shown, err := book.Rows(name)
	if err != nil {
		return nil, err
	}
	raw, err := book.Rows(name)
	if err != nil {
		return nil, err
	}
	s := &sheetReader{shown: shown, raw: raw}
	if properties, err := book.GetWorkbookProps(); err == nil && properties.Date1904 != nil {
		s.from1904 = *properties.Date1904
	}
	return s, nil
}

// next returns the next row of the sheet with its cells converted by cellText, or io.EOF. An unreadable row becomes a Problem.
func (s *sheetReader) next() (Row, error) {
	if !s.shown.Next() || !s.raw.Next() {
		if err := errors.Join(s.shown.Error(), s.raw.Error()); err != nil {
			return Row{}, invalidFileError(
				i18n.T(
					"tabular.sheetDamaged", "The sheet is damaged below line {{.line}}. Save it as CSV and choose that file.", "line",
					itoa(s.line),
				),
				err,
			)
		}
		return Row{}, io.EOF
	}
	s.line++
	isHidden := s.shown.GetRowOpts().Hidden
	shown, err := s.shown.Columns()
	if err != nil {
		return Row{
			Line: s.line, Problem: i18n.T("tabular.lineUnreadable", "The line cannot be read: {{.detail}}.", "detail", err.Error()),
		}, nil
	}
	raw, err := s.raw.Columns(excelize.Options{RawCellValue: true})
	if err != nil {
		return Row{
			Line: s.line, Problem: i18n.T("tabular.lineUnreadable", "The line cannot be read: {{.detail}}.", "detail", err.Error()),
		}, nil
	}
	// A sheet stores no cells after the last filled one.
	cells, displayed := make([]string, max(len(shown), len(raw))), map[int]string{}
	for i := range cells {
		if cells[i] = s.cellText(cellAt(shown, i), cellAt(raw, i)); cells[i] != cellAt(shown, i) {
			displayed[i] = cellAt(shown, i)
		}
	}
	return Row{Line: s.line, Cells: cells, Ragged: true, Hidden: isHidden, Displayed: displayed}, nil
}

// cellAt returns the cell at index i, or "" beyond the end of the row.
func cellAt(cells []string, i int) string {
	if i < len(cells) {
		return cells[i]
	}
	return ""
}

// looksLikeDate matches a date or a time in the formatted text of a number.
var looksLikeDate = regexp.MustCompile(`\d{1,4}[-/. ]+(\d{1,2}|\pL{3,})\.?[-/., ]+\d{2,4}|\d:\d\d|\d{1,2}[-/]\pL{3}`)

// onlyDigits reports whether a text has no characters other than digits, as in 000104, whose leading zeros come from the cell's format.
func onlyDigits(text string) bool { return strings.Trim(text, "0123456789") == "" }

// isRounded reports whether shown is a number with a fraction that is displayed as a whole number.
func isRounded(shown string, number float64) bool {
	whole, err := strconv.ParseFloat(shown, 64)
	return err == nil && number != math.Trunc(number) && math.Abs(whole-number) < 1
}

// isPercentage reports whether shown is a hundred times the number. A format can also append a percent sign without multiplying.
func isPercentage(shown string, number float64) bool {
	digits, hasSign := strings.CutSuffix(strings.TrimSpace(shown), "%")
	if !hasSign {
		return false
	}
	percent, err := strconv.ParseFloat(strings.TrimSpace(digits), 64)
	return err == nil && math.Abs(percent-100*number) <= math.Abs(percent-number)
}

// cellText returns a spreadsheet cell's text for import: a date or time in ISO 8601 form, a number or percentage unrounded, and anything
// else as displayed. A cell that is displayed as digits only keeps them, including leading zeros, unless the display rounds its number.
// shown is the cell as the spreadsheet displays it, and raw is its stored value.
func (s *sheetReader) cellText(shown, raw string) string {
	number, err := strconv.ParseFloat(raw, 64)
	if err == nil && len(raw) > 16 && strings.Contains(raw, ".") && !strings.ContainsAny(raw, "eE") { // 1.1 is saved as 1.1000000000000001.
		short := strconv.FormatFloat(number, 'f', -1, 64)
		if shown == raw {
			shown = short
		}
		raw = short
	}
	if err != nil || shown == raw || onlyDigits(shown) && !isRounded(shown, number) {
		return shown
	}
	if isPercentage(shown, number) {
		return strconv.FormatFloat(math.Round(number*1e10)/1e8, 'f', -1, 64) + "%"
	}
	if !looksLikeDate.MatchString(shown) {
		return raw
	}
	if number >= 0 && number < 1 {
		return time.Time{}.Add(time.Duration(number * float64(24*time.Hour))).Round(time.Second).Format(time.TimeOnly)
	}
	when, err := excelize.ExcelDateToTime(number, s.from1904)
	if err != nil {
		return shown
	}
	return when.Round(time.Second).Format("2006-01-02 15:04:05")
}
