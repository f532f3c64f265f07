package tabular

import (
	"bufio"
	"errors"
	"io"
	"strings"
	"unicode/utf8"
)

// openSeparated opens text: cells that are separated by one character, or JSON.
func openSeparated(from io.ReadSeeker, size int64, options Options) (*Table, error) {
	if size > FileBytesMax {
		return nil, tooLarge("The file", FileBytesMax)
	}
	t := &Table{Options: options}
	if err := t.findEncoding(from); err != nil || t.Question != nil {
		return t, err
	}
	if err := rewind(from); err != nil {
		return nil, err
	}
	if beginsObjects(decoded(from, t.Encoding)) {
		return t, t.openObjects(from)
	}
	if err := t.findSeparator(from); err != nil || t.Question != nil {
		return t, err
	}
	if err := rewind(from); err != nil {
		return nil, err
	}
	separator, _ := utf8.DecodeRuneInString(t.Separator)
	rows := newSeparated(decoded(from, t.Encoding), separator)
	rows.skipDeclaration()
	return t, t.headed(rows)
}

func (t *Table) findEncoding(from io.ReadSeeker) error {
	if t.Encoding != "" {
		if _, known := encodings[t.Encoding]; !known {
			return unreadable("The encoding "+t.Encoding+" is not known. Use utf-8, utf-16le, utf-16be or a code page such as windows-1252.", nil)
		}
		return nil
	}
	letters, err := survey(from)
	if err != nil {
		return err
	}
	if err := rewind(from); err != nil {
		return err
	}
	start := make([]byte, 2)
	n, err := io.ReadFull(from, start)
	if err != nil && !errors.Is(err, io.ErrUnexpectedEOF) && !errors.Is(err, io.EOF) {
		return err
	}
	t.Encoding, t.Question = encodingOf(start[:n], letters)
	return nil
}

// separated reads rows of separated text. A quote counts at the beginning of a cell only, so that 13" stays 13".
type separated struct {
	from      *bufio.Reader
	separator rune
	line      int // that comes next
}

func newSeparated(from io.Reader, separator rune) *separated {
	return &separated{from: bufio.NewReaderSize(from, 64<<10), separator: separator, line: 1}
}

// skipDeclaration passes over a first line such as "sep=;", which Excel reads and people never see.
func (s *separated) skipDeclaration() {
	start, err := s.from.Peek(len("sep=;\n"))
	if err != nil && len(start) < len("sep=;") {
		return
	}
	if _, declared := declaredSeparator(string(start)); declared {
		// What was peeked at can be passed over.
		_, _ = s.from.ReadString('\n')
		s.line++
	}
}

// cell states of the reader.
const (
	beginning = iota // of a cell
	plain
	quoted
	closed // behind the closing quote
)

func (s *separated) next() (Row, error) {
	row := Row{Line: s.line}
	var cell strings.Builder
	state, bytes := beginning, 0
	finish := func() {
		row.Cells = append(row.Cells, unguarded(cell.String()))
		cell.Reset()
		state = beginning
	}
	for {
		r, size, err := s.from.ReadRune()
		if errors.Is(err, io.EOF) {
			if state == quoted {
				return Row{Line: row.Line, Problem: "A quote that is opened here is never closed, so the rest of the file cannot be told apart."}, nil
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
			return Row{}, unreadable("A row is longer than 1 MB: probably a quote is opened in line "+itoa(row.Line)+" and never closed. Mend that line.", nil)
		}
		if r == '\n' {
			s.line++
		}
		switch {
		case state == quoted && r == '"':
			state = closed
		case state == quoted:
			cell.WriteRune(r)
		case r == s.separator:
			finish()
		case r == '\n':
			finish()
			return row, nil
		case state == beginning && r == '"':
			state = quoted
		case state == closed && r == '"':
			cell.WriteByte('"')
			state = quoted
		case state == closed && r == ' ':
		default:
			cell.WriteRune(r)
			state = plain
		}
	}
}
