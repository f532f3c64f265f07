package tabular

import (
	"archive/zip"
	"bytes"
	"errors"
	"io"
	"slices"
	"strings"
)

// foreign are files that are no tables, by how they begin, with the way out of each.
var foreign = []struct {
	begins []string
	is     string
}{
	{[]string{"%PDF-"}, "The file is a PDF, which holds no table that can be read. Save the list as CSV or XLSX in the tool that it comes from."},
	{
		[]string{"\x89PNG", "\xff\xd8\xff", "GIF8", "BM", "II*\x00", "MM\x00*", "RIFF"},
		"The file is a picture. Save the list as CSV or XLSX in the tool that it comes from.",
	},
	{[]string{"\x1f\x8b", "7z\xbc\xaf\x27\x1c", "Rar!", "BZh", "\xfd7zXZ", "\x28\xb5\x2f\xfd"}, isPacked},
	{[]string{"SQLite format 3"}, "The file is a database. Save the list as CSV or XLSX in the program that it belongs to."},
	{[]string{"{\\rtf"}, "The file is a text document. Save the table in it as CSV or XLSX."},
}

const isPacked = "The file is packed. Unpack it, and choose the table in it."

// webPages are how tables begin that some tools save as web pages or XML and call .xls.
var webPages = []string{"<html", "<!doctype", "<table", "<?xml", "<head", "<meta", "<style"}

// refuseForeign tells what a file is that is no table.
func refuseForeign(start []byte) error {
	for _, one := range foreign {
		if slices.ContainsFunc(one.begins, func(sign string) bool { return bytes.HasPrefix(start, []byte(sign)) && !isWrittenAs(sign, start) }) {
			return unreadable(one.is, nil)
		}
	}
	text := strings.ToLower(strings.TrimLeft(strings.TrimPrefix(string(start), "\ufeff"), " \t\r\n"))
	if slices.ContainsFunc(webPages, func(sign string) bool { return strings.HasPrefix(text, sign) }) {
		return unreadable("The file is a web page or XML, whatever its name says. Open it in a spreadsheet and save it as XLSX or CSV.", nil)
	}
	return nil
}

// isWrittenAs reports whether a short sign is the beginning of a text, such as a heading "BMC number": pictures have bytes behind it that no text has.
func isWrittenAs(sign string, start []byte) bool {
	return len(sign) < 5 && sign[0] < 0x7f && sign[0] > ' ' &&
		!bytes.ContainsFunc(start, func(r rune) bool { return r < ' ' && r != '\n' && r != '\r' && r != '\t' })
}

// encryptedPart is the name under which a workbook with a password keeps its content, as such files write names.
var encryptedPart = []byte("E\x00n\x00c\x00r\x00y\x00p\x00t\x00e\x00d\x00P\x00a\x00c\x00k\x00a\x00g\x00e\x00")

// refuseOldWorkbook tells a workbook with a password from one of an Excel that nobody has any more: both begin alike.
func refuseOldWorkbook(from io.Reader) error {
	raw, err := io.ReadAll(io.LimitReader(from, WorkbookBytesMax))
	if err != nil {
		return err
	}
	if bytes.Contains(raw, encryptedPart) {
		return unreadable("The workbook has a password. Open it, save it without one, and choose that file.", nil)
	}
	return unreadable("The file is a workbook of Excel before 2007 (.xls). Open it, save it as .xlsx or CSV, and choose that file.", nil)
}

// refuseOtherArchive tells what a packed file is that is no workbook. One that is damaged is left to whoever reads it.
func refuseOtherArchive(from io.ReadSeeker, size int64) error {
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
		return unreadable("The file is an OpenDocument table (.ods). Open it, save it as .xlsx or CSV, and choose that file.", nil)
	case has("word/"), has("ppt/"):
		return unreadable("The file is a text document. Save the table in it as CSV or XLSX.", nil)
	}
	return unreadable(isPacked, nil)
}

// readerAt reads at places of what can only be sought in. One reader uses it at a time.
type readerAt struct{ from io.ReadSeeker }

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
