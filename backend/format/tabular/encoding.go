package tabular

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"io"
	"slices"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/charset"
)

// Encodings are the names to offer for Options.Encoding, which also accepts any other that browsers know.
var Encodings = slices.Concat([]string{"utf-8"}, charset.CodePages)

// findEncoding sets t.Encoding to the encoding in which the file is read. A byte order mark and valid UTF-8 override the named one, which
// may have been saved for another file. If none is named, any other text is Excel's Windows-1252, unless it cannot be and t.Question asks.
func (t *Table) findEncoding(from io.Reader) error {
	if t.Encoding != "" && charset.Lookup(t.Encoding) == nil {
		return invalidFileError(i18n.T(
			"tabular.unknownEncoding",
			"The encoding {{.encoding}} is not supported. Use utf-8, utf-16le, utf-16be or a code page such as windows-1252.",
			"encoding", t.Encoding,
		), nil)
	}
	reader := bufio.NewReaderSize(from, 64<<10)
	start, _ := reader.Peek(utf8.UTFMax) // The next read reports an error again.
	marked := charset.Marked(start)
	if t.Encoding = cmp.Or(marked, t.Encoding); marked != "" && marked != "utf-8" {
		return nil
	}
	scan, err := scanUTF8(reader)
	switch {
	case err != nil:
		return err
	case scan.invalid == nil && (scan.valid != nil || t.Encoding == ""):
		t.Encoding = "utf-8"
	case scan.invalid == nil:
	case t.Encoding == "" && (scan.valid != nil || scan.isUnlikeWindows):
		t.Question = &Question{About: "encoding"}
		for _, name := range Encodings {
			t.Question.Choices = append(t.Question.Choices, Choice{Key: name, Sample: scan.sample(name)})
		}
	default:
		t.Encoding = cmp.Or(t.Encoding, "windows-1252")
		t.Remarks = append(t.Remarks, i18n.T(
			"tabular.assumedEncoding", "The file is read as {{.encoding}}, which gives “{{.sample}}”. If letters are wrong, choose another encoding.",
			"encoding", t.Encoding, "sample", scan.sample(t.Encoding),
		))
	}
	return nil
}

// utf8Scan holds what a file has beyond ASCII.
type utf8Scan struct {
	valid, invalid  []byte // the first cell with such a character of UTF-8, and the first with another byte
	isUnlikeWindows bool   // a byte has no meaning in Windows-1252
}

// scanUTF8 reads the whole file, because its only accent may be in the last row.
func scanUTF8(from *bufio.Reader) (scan utf8Scan, err error) {
	for {
		chunk, err := from.Peek(from.Size())
		if errors.Is(err, io.EOF) {
			scan.add(chunk)
			return scan, nil
		}
		if err != nil {
			return scan, err
		}
		end := len(chunk) - 1
		for end > len(chunk)-utf8.UTFMax && !utf8.RuneStart(chunk[end]) {
			end--
		}
		scan.add(chunk[:end])
		_, _ = from.Discard(end) // It cannot fail within the buffer.
	}
}

func (s *utf8Scan) add(chunk []byte) {
	if utf8.Valid(chunk) && (s.valid != nil || utf8.RuneCount(chunk) == len(chunk)) {
		return
	}
	for at := 0; at < len(chunk); {
		char, size := utf8.DecodeRune(chunk[at:])
		if size > 1 && s.valid == nil {
			s.valid = cellAround(chunk, at)
		}
		if size == 1 && char == utf8.RuneError {
			s.isUnlikeWindows = s.isUnlikeWindows || slices.Contains([]byte{0x81, 0x8d, 0x8f, 0x90, 0x9d}, chunk[at])
			if s.invalid == nil {
				s.invalid = cellAround(chunk, at)
			}
		}
		at += size
	}
}

// cellAround returns a copy of the text around an offset, without the neighbouring cells, which may be passwords.
func cellAround(text []byte, at int) []byte {
	const cellEnds, reachBytes = ",;\t|\"\r\n", 40
	before, after := text[max(0, at-reachBytes):at], text[at:min(len(text), at+reachBytes)]
	if end := bytes.IndexAny(after, cellEnds); end >= 0 {
		after = after[:end]
	}
	return slices.Concat(before[bytes.LastIndexAny(before, cellEnds)+1:], after)
}

// sample shows how the cells are read in an encoding.
func (s *utf8Scan) sample(encoding string) string {
	if s.valid == nil || bytes.Equal(s.valid, s.invalid) {
		return charset.From(encoding, s.invalid)
	}
	return charset.From(encoding, s.valid) + " … " + charset.From(encoding, s.invalid)
}

// newDecoder returns a reader of the file as UTF-8, with LF line endings and without a byte order mark.
func newDecoder(from io.Reader, encoding string) io.Reader {
	decoder := transform.Transformer(unicode.UTF8BOM.NewDecoder())
	if encoding != "utf-8" {
		decoder = transform.Chain(charset.Lookup(encoding).NewDecoder(), decoder)
	}
	return &newlineReader{from: transform.NewReader(from, decoder)}
}

// newlineReader converts CRLF and the CR of old Macs to LF.
type newlineReader struct {
	from io.Reader
	cr   bool // the last byte was a carriage return
}

// Read reads from the underlying reader and replaces CRLF and a lone CR with LF, also across calls.
func (nr *newlineReader) Read(into []byte) (int, error) {
	for {
		n, err := nr.from.Read(into)
		kept := 0
		for _, b := range into[:n] {
			after := nr.cr
			nr.cr = b == '\r'
			if b == '\n' && after {
				continue
			}
			if b == '\r' {
				b = '\n'
			}
			into[kept] = b
			kept++
		}
		if kept > 0 || err != nil || len(into) == 0 {
			return kept, err
		}
	}
}
