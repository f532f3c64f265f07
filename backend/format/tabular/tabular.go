// Package tabular reads tables as people and programs save them: separated text in any usual encoding and separator, and workbooks. It finds out how a
// file is written, and asks where that can be read in two ways.
package tabular

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"

	"golang.org/x/text/unicode/norm"

	"holdfast/backend/core/fault"
)

// What a table may be. Beyond it a file is refused before it is read.
const (
	FileBytesMax     = 512 << 20 // of separated text
	WorkbookBytesMax = 32 << 20  // of a workbook, which is read into memory
	ColumnsMax       = 1000
	RowBytesMax      = 1 << 20
)

// Options say how a file is written. What is empty is found out.
type Options struct {
	Encoding  string // one of the keys of Encodings
	Separator string // one character
	Sheet     string // of a workbook
	// Columns are the headings of a file that was opened before. With them, JSON is not read to its end for its headings.
	Columns []string
}

// Question is something that a file leaves open.
type Question struct {
	About   string // "encoding", "separator" or "sheet"
	Choices []Choice
}

// Choice is one answer, with what the file would say then.
type Choice struct {
	Key    string
	Sample string
}

// Row is one row of a table.
type Row struct {
	Line    int // where it begins in the file, from 1
	Cells   []string
	Problem string // why it cannot be read; there are no cells then
	Open    bool   // empty cells at its end may be missing, as in a workbook
}

// Table is a file that was opened. Its rows come in order, from the one below the headings.
type Table struct {
	Options               // as they were given or found
	Headings    []string  // without spaces around them; a heading may come several times, and may be empty
	HeadingLine int       // from 1
	Above       []string  // what stands above the headings
	Question    *Question // what has to be answered first; there are no rows then
	rows        rows
}

// rows gives rows one by one; io.EOF ends them.
type rows interface {
	next() (Row, error)
}

// markBytes is how much of a file's beginning tells what it is.
const markBytes = 64

var (
	zipMark      = []byte("PK\x03\x04")
	oldExcelMark = []byte("\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1")
)

// Open finds out how the file is written and reads up to its headings.
func Open(from io.ReadSeeker, options Options) (*Table, error) {
	size, err := from.Seek(0, io.SeekEnd)
	if err != nil {
		return nil, err
	}
	mark := make([]byte, markBytes)
	if err := rewind(from); err != nil {
		return nil, err
	}
	n, err := io.ReadFull(from, mark)
	if err != nil && !errors.Is(err, io.ErrUnexpectedEOF) && !errors.Is(err, io.EOF) {
		return nil, err
	}
	if err := rewind(from); err != nil {
		return nil, err
	}
	mark = mark[:n]
	switch {
	case bytes.HasPrefix(mark, oldExcelMark):
		return nil, refuseOldWorkbook(from)
	case bytes.HasPrefix(mark, zipMark):
		if err := errors.Join(refuseOtherArchive(from, size), rewind(from)); err != nil {
			return nil, err
		}
		return openWorkbook(from, size, options)
	}
	if err := refuseForeign(mark); err != nil {
		return nil, err
	}
	return openSeparated(from, size, options)
}

func rewind(from io.Seeker) error {
	_, err := from.Seek(0, io.SeekStart)
	return err
}

// Next gives the next row that says anything; io.EOF ends the table. A row that cannot be read has a Problem and stops nothing else.
func (t *Table) Next() (Row, error) {
	for {
		row, err := t.rows.next()
		if err != nil || row.Problem != "" {
			return row, err
		}
		if blank(row.Cells) {
			continue
		}
		for i := range row.Cells {
			row.Cells[i] = cleaned(row.Cells[i])
		}
		return fitted(row, len(t.Headings)), nil
	}
}

var colourCodes = regexp.MustCompile("\x1b\\[[0-9;]*m")

// cleaned leaves out what nobody sees in a cell: control characters and colours of terminals. A space that keeps words together is one like others, and a
// letter that was saved apart from its accent, as Macs do, is the one letter that others write.
func cleaned(cell string) string {
	seen := func(r rune) rune {
		switch {
		case r == '\u00a0', r == '\u202f':
			return ' '
		case r == '\ufeff', r < ' ' && r != '\n' && r != '\t', r == '\x7f':
			return -1
		}
		return r
	}
	return norm.NFC.String(strings.Map(seen, colourCodes.ReplaceAllString(cell, "")))
}

// fitted gives a row the width of the headings. Cells that are missing in between cannot be told from a line break without quotes, so such a row is refused.
func fitted(row Row, width int) Row {
	filled := lastFilled(row.Cells)
	switch {
	case len(row.Cells) == width:
		return row
	case filled > width, len(row.Cells) < width && filled > 1 && !row.Open:
		return Row{Line: row.Line, Problem: fmt.Sprintf("The line has %d columns; the heading has %d.", len(row.Cells), width)}
	case len(row.Cells) > width:
		row.Cells = row.Cells[:width]
		return row
	}
	row.Cells = append(row.Cells, make([]string, width-len(row.Cells))...)
	return row
}

func blank(cells []string) bool { return lastFilled(cells) == 0 }

func unreadable(sentence string, err error) error {
	return &fault.Fault{Code: fault.Invalid, Op: "tabular.Open", Sentence: sentence, Err: err}
}

func tooLarge(what string, most int64) error {
	return unreadable(
		fmt.Sprintf("%s is larger than the %d MB that an import reads. Split it into several files, each with the headings.", what, most>>20),
		nil,
	)
}
