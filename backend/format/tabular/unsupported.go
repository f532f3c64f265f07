package tabular

import (
	"archive/zip"
	"bytes"
	"errors"
	"io"
	"slices"
	"strings"
)

// unsupportedFormats lists the magic numbers of files that are not tables, each with advice for the user.
var unsupportedFormats = []struct {
	begins []string
	is     string
}{
	{
		[]string{"%PDF-"},
		"The file is a PDF, which holds no table that can be read. Save the list as CSV or XLSX in the tool that it comes from.",
	},
	{
		[]string{"\x89PNG", "\xff\xd8\xff", "GIF8", "BM", "II*\x00", "MM\x00*", "RIFF"},
		"The file is a picture. Save the list as CSV or XLSX in the tool that it comes from.",
	},
	{[]string{"\x1f\x8b", "7z\xbc\xaf\x27\x1c", "Rar!", "BZh", "\xfd7zXZ", "\x28\xb5\x2f\xfd"}, archiveMessage},
	{[]string{"SQLite format 3"}, "The file is a database. Save the list as CSV or XLSX in the program that it belongs to."},
	{[]string{"{\\rtf"}, "The file is a text document. Save the table in it as CSV or XLSX."},
}

const archiveMessage = "The file is packed. Unpack it, and choose the table in it."

// markupPrefixes identify the HTML or XML files that some tools save with the extension .xls.
var markupPrefixes = []string{"<html", "<!doctype", "<table", "<?xml", "<head", "<meta", "<style"}

// rejectUnsupported returns an error that names the format if the file is recognisably not a table.
func rejectUnsupported(start []byte) error {
	for _, format := range unsupportedFormats {
		if slices.ContainsFunc(format.begins, func(magic string) bool {
			return bytes.HasPrefix(start, []byte(magic)) && !isCoincidentalMatch(magic, start)
		}) {
			return invalidFileError(format.is, nil)
		}
	}
	text := strings.ToLower(strings.TrimLeft(strings.TrimPrefix(string(start), "\ufeff"), " \t\r\n"))
	if slices.ContainsFunc(markupPrefixes, func(magic string) bool { return strings.HasPrefix(text, magic) }) {
		return invalidFileError(
			"The file is a web page or XML, whatever its name says. Open it in a spreadsheet and save it as XLSX or CSV.", nil,
		)
	}
	return nil
}

// isCoincidentalMatch reports whether a short magic number is just the start of a text, such as the heading "BMC number". Images have
// control bytes after it.
func isCoincidentalMatch(magic string, start []byte) bool {
	return len(magic) < 5 && magic[0] < 0x7f && magic[0] > ' ' &&
		!bytes.ContainsFunc(start, func(r rune) bool { return r < ' ' && r != '\n' && r != '\r' && r != '\t' })
}

// encryptedPart is the UTF-16 name of the stream that holds a password-protected workbook.
var encryptedPart = []byte("E\x00n\x00c\x00r\x00y\x00p\x00t\x00e\x00d\x00P\x00a\x00c\x00k\x00a\x00g\x00e\x00")

// rejectCompoundFile returns the error for a password-protected workbook or an old .xls file, which have the same magic number.
func rejectCompoundFile(from io.Reader) error {
	raw, err := io.ReadAll(io.LimitReader(from, WorkbookBytesMax))
	if err != nil {
		return err
	}
	if bytes.Contains(raw, encryptedPart) {
		return invalidFileError("The workbook has a password. Open it, save it without one, and choose that file.", nil)
	}
	return invalidFileError(
		"The file is a workbook of Excel before 2007 (.xls). Open it, save it as .xlsx or CSV, and choose that file.", nil,
	)
}

// rejectOtherArchive returns an error for a ZIP file that is not a workbook. A corrupt one is left for the workbook reader to report.
func rejectOtherArchive(from io.ReadSeeker, size int64) error {
	at, is := from.(io.ReaderAt)
	if !is {
		at = readerAt{from}
	}
	archive, err := zip.NewReader(at, size)
	if err != nil {
		return nil
	}
	has := func(begins string) bool {
		return slices.ContainsFunc(archive.File, func(f *zip.File) bool { return strings.HasPrefix(f.Name, begins) })
	}
	switch {
	case has("xl/"):
		return nil
	case has("META-INF/manifest.xml") && has("content.xml"):
		return invalidFileError("The file is an OpenDocument table (.ods). Open it, save it as .xlsx or CSV, and choose that file.", nil)
	case has("word/"), has("ppt/"):
		return invalidFileError("The file is a text document. Save the table in it as CSV or XLSX.", nil)
	}
	return invalidFileError(archiveMessage, nil)
}

// readerAt implements io.ReaderAt by seeking. It is not safe for concurrent use.
type readerAt struct{ from io.ReadSeeker }

// ReadAt seeks to the offset and fills the buffer, which moves the position of the underlying reader. A short read returns io.EOF.
func (r readerAt) ReadAt(into []byte, at int64) (int, error) {
	if _, err := r.from.Seek(at, io.SeekStart); err != nil {
		return 0, err
	}
	n, err := io.ReadFull(r.from, into)
	if errors.Is(err, io.ErrUnexpectedEOF) {
		err = io.EOF
	}
	return n, err
}
