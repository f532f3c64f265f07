package tabular_test

import (
	"archive/zip"
	"bytes"
	"strings"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/format/tabular"
)

// zipWith returns an archive with files of these names.
func zipWith(t *testing.T, names ...string) string {
	t.Helper()
	var file bytes.Buffer
	archive := zip.NewWriter(&file)
	for _, name := range names {
		if _, err := archive.Create(name); err != nil {
			t.Fatal(err)
		}
	}
	if err := archive.Close(); err != nil {
		t.Fatal(err)
	}
	return file.String()
}

func TestUnsupportedFormatIsNamed(t *testing.T) {
	const old = "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
	locked := old + strings.Repeat("\x00", 600) + "E\x00n\x00c\x00r\x00y\x00p\x00t\x00e\x00d\x00P\x00a\x00c\x00k\x00a\x00g\x00e\x00"
	for file, want := range map[string]string{
		"%PDF-1.7\n%\xe2\xe3":             "a PDF",
		"\x89PNG\r\n\x1a\n\x00\x00":       "an image",
		"\xff\xd8\xff\xe0\x00\x10JFIF":    "an image",
		"BM\x36\x00\x00\x00\x00":          "an image",
		old + strings.Repeat("\x00", 600): "Excel 97–2003",
		locked:                            "password-protected",
		zipWith(t, "mimetype", "content.xml", "META-INF/manifest.xml"): "OpenDocument spreadsheet (.ods)",
		zipWith(t, "[Content_Types].xml", "word/document.xml"):         "a text document",
		zipWith(t, "tickets.csv"):                                      "compressed archive",
		"\x1f\x8b\x08\x00\x00":                                         "compressed archive",
		"<html><table><tr><td>Number</td></tr></table>":                "HTML or XML",
	} {
		_, err := tabular.Open(strings.NewReader(file), tabular.Options{})
		if !strings.Contains(fault.SentenceOf(err), want) || !strings.Contains(fault.SentenceOf(err), ". ") {
			t.Errorf("%.20q is refused with %q, want %q and the way out", file, fault.SentenceOf(err), want)
		}
	}
	for _, table := range []string{"BMC number;Title\n1;A\n", "GIF8;Title\n1;A\n", "RIFF,Title\n1,A\n"} {
		if opened, err := tabular.Open(strings.NewReader(table), tabular.Options{}); err != nil || len(opened.Headings) != 2 {
			t.Errorf("%q is no table: %v", table, err)
		}
	}
}
