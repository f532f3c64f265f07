package tabular

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"regexp"
	"strings"
	"sync"
	"unicode/utf8"

	"holdfast/backend/core/i18n"
)

// openText opens a text file as a table: delimited text such as CSV, or JSON. If the encoding or separator is unclear, it returns a table
// with Question set and no rows.
func openText(from io.ReadSeeker, size int64, options Options) (*Table, error) {
	if size > FileBytesMax {
		return nil, tooLargeError(FileBytesMax)
	}
	t := &Table{Options: options}
	if err := t.findEncoding(from); err != nil || t.Question != nil {
		return t, err
	}
	if err := rewind(from); err != nil {
		return nil, err
	}
	if looksLikeJSONObjects(newDecoder(from, t.Encoding)) {
		return t, t.openObjects(from)
	}
	t.Sheet = "" // It may belong to the workbook from which the rows were copied.
	if err := t.findSeparator(from); err != nil || t.Question != nil {
		return t, err
	}
	if err := rewind(from); err != nil {
		return nil, err
	}
	rows := t.newRowReader(from)
	t.guards, t.allowsShortRows = rows.guards, sync.OnceValues(func() (bool, error) { return t.leavesOffEmptyCells(from) })
	if err := t.readHeadings(rows); err != nil {
		return nil, err
	}
	if len(t.Headings) != 1 || !quotedLine.MatchString(t.Headings[0]) {
		return t, nil
	}
	separator := quotedCell.FindString(t.Headings[0])
	if separator == "" {
		return nil, invalidFileError(quotedLinesMessage, nil)
	}
	t = &Table{Options: t.Options, Remarks: t.Remarks, allowsShortRows: func() (bool, error) { return false, nil }}
	if err := rewind(from); err != nil {
		return nil, err
	}
	rows = t.newRowReader(from)
	t.guards = rows.guards
	return t, t.readHeadings(quotedRows{rows, rune(separator[0])})
}

// quotedCell matches a separator before a quoted cell.
var quotedCell = regexp.MustCompile(`[,;]"`)

// quotedRows reads a file whose lines are each quoted as a whole, as a spreadsheet saves a CSV file that it has opened in one column.
type quotedRows struct {
	lines     *delimitedReader
	separator rune
}

func (q quotedRows) next() (Row, error) {
	line, err := q.lines.next()
	if err != nil || trimmedWidth(line.Cells) != 1 {
		return line, err
	}
	cells := *q.lines
	cells.from, cells.separator, cells.line = bufio.NewReader(strings.NewReader(line.Cells[0])), q.separator, line.Line
	return cells.next()
}

// quotedLine matches a cell that holds a whole header row.
var quotedLine = regexp.MustCompile(`[,;]"|"[,;]|[,;]\S.*[,;]\S`)

var quotedLinesMessage = i18n.T(
	"tabular.quotedLines",
	"Each line is read as a single cell, because it is in quotation marks as a whole or has another separator. Import the original export, or split the cells with “Text to Columns” in a spreadsheet program.",
)

func (t *Table) newRowReader(from io.Reader) *delimitedReader {
	separator, _ := utf8.DecodeRuneInString(t.Separator)
	rows := newDelimitedReader(newDecoder(from, t.Encoding), separator)
	rows.guards.literal = t.LiteralApostrophes
	rows.skipDeclaration()
	return rows
}

// delimitedReader reads rows of delimited text. A quote is special only at the start of a cell, so that 13" stays 13".
type delimitedReader struct {
	from      *bufio.Reader
	separator rune
	guards    *formulaGuards
	line      int // the number of the next line
}

func newDelimitedReader(from io.Reader, separator rune) *delimitedReader {
	return &delimitedReader{from: bufio.NewReaderSize(from, 64<<10), separator: separator, guards: newFormulaGuards(), line: 1}
}

// skipDeclaration skips a first line such as "sep=;", which Excel reads and does not display.
func (d *delimitedReader) skipDeclaration() {
	start, err := d.from.Peek(len("sep=;\n"))
	if err != nil && len(start) < len("sep=;") {
		return
	}
	if _, declared := declaredSeparator(string(start)); declared {
		// The line was already peeked at, so this cannot fail.
		_, _ = d.from.ReadString('\n')
		d.line++
	}
}

// The reader's states within a cell.
const (
	cellStart = iota
	unquoted
	quoted
	afterQuote // after the closing quote
)

// next parses the next row, which may span lines inside quotes, or returns io.EOF. An unclosed quote becomes a Problem, and a row
// longer than RowBytesMax is an error.
func (d *delimitedReader) next() (Row, error) {
	row := Row{Line: d.line}
	var cell strings.Builder
	state, bytes := cellStart, 0
	finish := func() {
		row.Cells = append(row.Cells, d.guards.remove(len(row.Cells), cell.String()))
		cell.Reset()
		state = cellStart
	}
	for {
		if state == quoted || state == unquoted {
			bytes += d.copyPlainText(&cell, RowBytesMax-bytes)
		}
		r, size, err := d.from.ReadRune()
		if errors.Is(err, io.EOF) {
			if state == quoted {
				return Row{
					Line: row.Line, brokenCells: append(row.Cells, cell.String()), isUnclosed: true,
					Problem: i18n.T(
						"tabular.unclosedQuote", "A quotation mark in this line is never closed, so the rest of the file cannot be read.",
					),
				}, nil
			}
			if bytes == 0 {
				return Row{}, io.EOF
			}
			finish()
			return row, nil
		}
		if err != nil {
			return Row{}, err
		}
		if bytes += size; bytes > RowBytesMax {
			return Row{}, invalidFileError(
				i18n.T(
					"tabular.rowTooLong",
					"A row is longer than 1 MB, probably because a quotation mark in line {{.line}} is never closed. Correct that line.",
					"line", itoa(row.Line),
				),
				nil,
			)
		}
		if r == '\n' {
			d.line++
		}
		switch {
		case state == quoted && r == '"':
			state = afterQuote
		case state == quoted:
			cell.WriteRune(r)
		case r == d.separator:
			finish()
		case r == '\n':
			finish()
			return row, nil
		case state == cellStart && r == '"':
			state = quoted
		case state == unquoted && r == '"' && cell.Len() <= paddingMax && strings.Trim(cell.String(), " ") == "" && d.isQuotedCell():
			cell.Reset()
			state = quoted
		case state == afterQuote && r == '"':
			cell.WriteByte('"')
			state = quoted
		case state == afterQuote && r == ' ':
		default:
			cell.WriteRune(r)
			state = unquoted
		}
	}
}

// copyPlainText moves up to limit buffered ASCII characters that cannot end a cell into it, and returns their number.
func (d *delimitedReader) copyPlainText(cell *strings.Builder, limit int) (count int) {
	buffered, _ := d.from.Peek(min(d.from.Buffered(), limit)) // Neither this nor Discard can fail within the buffer.
	for _, b := range buffered {
		if b > '~' || b == '"' || b == '\n' || rune(b) == d.separator {
			break
		}
		count++
	}
	cell.Write(buffered[:count])
	_, _ = d.from.Discard(count)
	return count
}

// paddingMax bounds the spaces between a separator and an opening quote.
const paddingMax = 64

// isQuotedCell reports whether the quote that was just read is closed at the end of a cell, within the next 4 KiB.
func (d *delimitedReader) isQuotedCell() bool {
	rest, _ := d.from.Peek(4 << 10) // The next read reports an error again.
	for {
		_, after, isClosed := bytes.Cut(rest, []byte(`"`))
		var isDoubled bool
		if rest, isDoubled = bytes.CutPrefix(after, []byte(`"`)); !isDoubled {
			next, size := utf8.DecodeRune(bytes.TrimLeft(after, " "))
			return isClosed && (size == 0 || next == d.separator || next == '\n')
		}
	}
}
