// Package tabular reads tables from delimited text in any common encoding, JSON and XLSX workbooks, and writes CSV and XLSX. It detects
// how a file is written, and returns a Question if that is ambiguous.
package tabular

import (
	"bytes"
	"errors"
	"io"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/budget"
)

// Size limits. A file that exceeds one is rejected.
const (
	FileBytesMax     = 512 << 20 // for a text file
	WorkbookBytesMax = 32 << 20  // for a workbook, which is read into memory
	ColumnsMax       = 5000      // Jira exports a column for each custom field, comment and attachment
	RowBytesMax      = 1 << 20
)

// Options say how a file is written. Empty values are detected.
type Options struct {
	Encoding  string // one of Encodings or another; a file that is evidently Unicode is read as such
	Separator string // one character
	Sheet     string // of a workbook, or the list in a JSON file that has several; “A / B” joins two
	// HeaderLine is the line of the header row, which must be one of Table.Top.
	HeaderLine int
	// Columns are the headings from an earlier Open of the same file. They save a full pass over a JSON file.
	Columns []string
	// LiteralApostrophes are the columns in which an apostrophe before a formula sign is kept; see Table.Apostrophes.
	LiteralApostrophes []int
}

// Question is an ambiguity that the user must resolve.
type Question struct {
	About   string // "encoding", "separator" or "sheet"
	Choices []Choice
	Default string // the answer to assume if nobody can be asked, or ""
}

// Choice is a possible answer, with a sample of how the file would then be read.
type Choice struct {
	Key    string
	Sample string

	FullRows    int  // of the first rows of a sheet, those that fill more than half of the columns
	IsAuxiliary bool // the sheet is hidden, or holds the values of drop-down lists
}

// Row is one row of a table.
type Row struct {
	Line    int // first line in the file, counted from 1
	Cells   []string
	Problem i18n.Text // why it cannot be read; there are no cells then
	Ragged  bool      // trailing empty cells may be omitted, as in a workbook
	Hidden  bool      // a workbook hides it, or filters it out
	// Displayed holds, by column, how a workbook shows the numbers that Cells has unformatted. It may name their currency.
	Displayed map[int]string
	// IsPublic says, by column, whether requesters may read a comment. It has no entry for one that nothing marks.
	IsPublic  map[int]bool
	Inherited []int // the columns whose value is that of a merged cell which begins in a row above

	brokenCells []string // of a row with a Problem, as far as they can be read
	isUnclosed  bool     // the last of them opens a quotation mark that is never closed
}

// Table is an open file. Next returns its rows in order, starting below the headings.
type Table struct {
	Options               // as used
	Headings    []string  // trimmed; a heading may be repeated or empty
	HeadingLine int       // from 1
	Above       []string  // the text of the rows above the headings
	Question    *Question // must be answered first; there are no rows then
	// Head holds the heading row and the first rows below it, as they are in the file. JSON has none.
	Head []Row
	// Top holds the first rows that are not empty, any of which may be chosen as the header row. DetectedLine is that of the likeliest.
	Top          []Row
	DetectedLine int
	// Remarks say which parts of the file or of its source the rows leave out.
	Remarks  []i18n.Text
	omitted  *omissions        // nil unless the file is JSON
	guards   *formulaGuards    // nil unless the file is delimited text
	merged   []mergedColumn    // those that begin below the previous row, in order
	spanning []mergedColumn    // the last that has begun in each column
	cells    *budget.Allowance // for all rows, which padding and merged cells make larger than they are in the file
	rows     rowReader
	parts    []joinedPart // the sheets or lists, if there are several
	book     *workbook    // nil unless the file is one

	lacksHeader bool // see SupplyHeadings
	// allowsShortRows reports whether a text leaves off trailing empty cells. It is nil for other formats, and is called only on demand.
	allowsShortRows func() (bool, error)
}

// rowReader returns rows one by one, and io.EOF at the end.
type rowReader interface {
	next() (Row, error)
}

// magicBytes is how much of a file's start is read to identify its format.
const magicBytes = 64

var (
	zipMagic          = []byte("PK\x03\x04")
	compoundFileMagic = []byte("\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1")
)

// Open detects how the file is written and reads up to its headings. If the encoding, separator or sheet is ambiguous, the table has a
// Question instead of rows. A file that is too large or is not a table fails with fault.Invalid.
func Open(from io.ReadSeeker, options Options) (*Table, error) {
	size, err := from.Seek(0, io.SeekEnd)
	if err != nil {
		return nil, err
	}
	t, err := openByContent(from, size, options)
	if t != nil {
		t.cells = budget.Unpacked(int(size))
	}
	return t, err
}

func openByContent(from io.ReadSeeker, size int64, options Options) (*Table, error) {
	magic := make([]byte, magicBytes)
	if err := rewind(from); err != nil {
		return nil, err
	}
	n, err := io.ReadFull(from, magic)
	if err != nil && !errors.Is(err, io.ErrUnexpectedEOF) && !errors.Is(err, io.EOF) {
		return nil, err
	}
	if err := rewind(from); err != nil {
		return nil, err
	}
	magic = magic[:n]
	switch {
	case bytes.HasPrefix(magic, compoundFileMagic):
		return nil, rejectCompoundFile(from)
	case bytes.HasPrefix(magic, zipMagic):
		if err := errors.Join(rejectOtherArchive(from, size), rewind(from)); err != nil {
			return nil, err
		}
		return openWorkbook(from, size, options)
	}
	if err := rejectUnsupported(magic); err != nil {
		return nil, err
	}
	return openText(from, size, options)
}

// rewind seeks to the start of the file.
func rewind(from io.Seeker) error {
	_, err := from.Seek(0, io.SeekStart)
	return err
}

// Next returns the next non-empty row, or io.EOF. A row that cannot be read has a Problem and does not affect the others.
func (t *Table) Next() (Row, error) {
	for followsGap := false; ; followsGap = true {
		row, err := t.rows.next()
		if err != nil || !row.Problem.IsZero() {
			return row, err
		}
		if isBlankRow(row.Cells) {
			continue
		}
		for i := range row.Cells {
			row.Cells[i] = cleanCell(row.Cells[i])
		}
		isNote := followsGap && filledCells(row.Cells) == 1
		if t.allowsShortRows != nil && len(row.Cells) < len(t.Headings) && !isNote {
			if row.Ragged, err = t.allowsShortRows(); err != nil {
				return Row{}, err
			}
		}
		row = t.fillMergedColumns(fitToWidth(row, len(t.Headings), row.Ragged || isNote))
		if t.cells == nil { // It is a part, whose rows count in the joined table.
			return row, nil
		}
		return row, t.cells.Spend(costOf(row))
	}
}

func costOf(row Row) (bytes int) {
	const cellBytes = 4
	for _, cell := range row.Cells {
		bytes += cellBytes + len(cell)
	}
	return bytes
}

// fitToWidth pads or trims a row to the width of the headings. A row with extra values, or one that is short and must not be, gets a
// Problem instead.
func fitToWidth(row Row, width int, mayBeShort bool) Row {
	switch {
	case len(row.Cells) == width:
		return row
	case trimmedWidth(row.Cells) > width, len(row.Cells) < width && !mayBeShort:
		return Row{
			Line: row.Line, brokenCells: row.Cells,
			Problem: i18n.T(
				"tabular.columnCount", "The line has {{.columns}} columns, but the header row has {{.expected}}.", "columns",
				len(row.Cells), "expected", width,
			),
		}
	case len(row.Cells) > width:
		row.Cells = row.Cells[:width]
		return row
	}
	row.Cells = append(row.Cells, make([]string, width-len(row.Cells))...)
	return row
}

func isBlankRow(cells []string) bool { return trimmedWidth(cells) == 0 }

// invalidFileError returns a fault.Invalid with the user-facing message and the cause err, which may be nil.
func invalidFileError(message i18n.Text, err error) error {
	return &fault.Fault{Code: fault.Invalid, Op: "tabular.Open", Message: message, Err: err}
}

// tooLargeError returns the error for a file or workbook above its size limit.
func tooLargeError(bytesMax int64) error {
	return invalidFileError(
		i18n.T(
			"tabular.tooLarge",
			"The file is larger than the import limit of {{.limit}} MB. Split it into several files, each with the header row.", "limit",
			bytesMax>>20,
		),
		nil,
	)
}
