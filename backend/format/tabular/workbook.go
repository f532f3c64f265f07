package tabular

import (
	"errors"
	"io"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"
)

// unpackedBytesMax bounds what a workbook may unpack to. All of it stays in memory: what people bring in is never written to a temporary folder.
const unpackedBytesMax = 256 << 20

// openWorkbook opens a workbook's sheet: the one that is named, or the only one that says anything.
func openWorkbook(from io.Reader, size int64, options Options) (*Table, error) {
	if size > WorkbookBytesMax {
		return nil, tooLarge("The workbook", WorkbookBytesMax)
	}
	book, err := excelize.OpenReader(from, excelize.Options{UnzipSizeLimit: unpackedBytesMax, UnzipXMLSizeLimit: unpackedBytesMax})
	if err != nil {
		return nil, unreadable(
			"The workbook cannot be read: it is damaged, has a password, or unpacks to more than 256 MB. Save the sheet as CSV and choose that file.",
			err,
		)
	}
	t := &Table{Options: options}
	if t.Sheet == "" {
		t.Sheet, t.Question = sheetOf(book)
	}
	if t.Question != nil {
		return t, nil
	}
	sheet, err := openSheet(book, t.Sheet)
	if err != nil {
		return nil, unreadable("The workbook has no sheet "+t.Sheet+" that can be read.", err)
	}
	return t, t.headed(sheet)
}

// sheetOf gives the only sheet with a table in it, or the only one that says anything at all, or asks which one is meant.
func sheetOf(book *excelize.File) (string, *Question) {
	question := &Question{About: "sheet"}
	var tables []string // sheets that have a row of several cells; a cover has none
	for _, name := range book.GetSheetList() {
		sheet, err := openSheet(book, name)
		if err != nil {
			continue // a chart
		}
		first := ""
		for line := 0; line < headRows; {
			row, err := sheet.next()
			if err != nil {
				break
			}
			if blank(row.Cells) {
				continue
			}
			line++
			if first == "" {
				first = strings.Join(row.Cells, " | ")
				question.Choices = append(question.Choices, Choice{Key: name, Sample: first})
			}
			if filledCells(row.Cells) > 1 {
				tables = append(tables, name)
				break
			}
		}
	}
	switch {
	case len(tables) == 1:
		return tables[0], nil
	case len(question.Choices) > 1:
		return "", question
	case len(question.Choices) == 1:
		return question.Choices[0].Key, nil
	}
	return book.GetSheetName(0), nil
}

// sheet reads the rows of one sheet. A date is a number with a format, and the reader that streams tells either the one or the other: so two go side by side.
type sheet struct {
	shown, raw *excelize.Rows
	from1904   bool
	line       int
}

func openSheet(book *excelize.File, name string) (*sheet, error) {
	shown, err := book.Rows(name)
	if err != nil {
		return nil, err
	}
	raw, err := book.Rows(name)
	if err != nil {
		return nil, err
	}
	s := &sheet{shown: shown, raw: raw}
	if properties, err := book.GetWorkbookProps(); err == nil && properties.Date1904 != nil {
		s.from1904 = *properties.Date1904
	}
	return s, nil
}

func (s *sheet) next() (Row, error) {
	if !s.shown.Next() || !s.raw.Next() {
		if err := errors.Join(s.shown.Error(), s.raw.Error()); err != nil {
			return Row{}, unreadable("The sheet is damaged below line "+itoa(s.line)+". Save it as CSV and choose that file.", err)
		}
		return Row{}, io.EOF
	}
	s.line++
	shown, err := s.shown.Columns()
	if err != nil {
		return Row{Line: s.line, Problem: "The line cannot be read: " + err.Error() + "."}, nil
	}
	raw, err := s.raw.Columns(excelize.Options{RawCellValue: true})
	if err != nil {
		return Row{Line: s.line, Problem: "The line cannot be read: " + err.Error() + "."}, nil
	}
	// Behind the last filled cell a sheet has none at all.
	cells := make([]string, max(len(shown), len(raw)))
	for i := range cells {
		cells[i] = s.cell(at(shown, i), at(raw, i))
	}
	return Row{Line: s.line, Cells: cells, Open: true}, nil
}

func at(cells []string, i int) string {
	if i < len(cells) {
		return cells[i]
	}
	return ""
}

// looksLikeDate finds a date or a time in what a sheet shows of a number.
var looksLikeDate = regexp.MustCompile(`\d{1,4}[-/. ]+(\d{1,2}|\pL{3,})\.?[-/., ]+\d{2,4}|\d:\d\d|\d{1,2}[-/]\pL{3}`)

// onlyDigits finds numbers such as 000104, whose zeros are a matter of format.
func onlyDigits(text string) bool { return strings.Trim(text, "0123456789") == "" }

// cell gives a date as ISO 8601 writes it, a number as it is, and all else as it is shown.
func (s *sheet) cell(shown, raw string) string {
	number, err := strconv.ParseFloat(raw, 64)
	if err != nil || shown == raw || onlyDigits(shown) {
		return shown
	}
	if !looksLikeDate.MatchString(shown) {
		return raw
	}
	when, err := excelize.ExcelDateToTime(number, s.from1904)
	if err != nil {
		return shown
	}
	return when.Round(time.Second).Format("2006-01-02 15:04:05")
}
