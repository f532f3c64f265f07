//holdfast:serial

package textextract

import (
	"archive/zip"
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"os"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"codeberg.org/go-pdf/fpdf"
	"golang.org/x/image/font/gofont/goregular"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
)

func zipped(t testing.TB, name, content string) string {
	t.Helper()
	var file bytes.Buffer
	packed := zip.NewWriter(&file)
	if err := errors.Join(packed.AddFS(fstest.MapFS{name: {Data: []byte(content)}}), packed.Close()); err != nil {
		t.Fatal(err)
	}
	return file.String()
}

func mailWith(name, content string) string {
	return "Received: by a\r\n\tfor b\r\nFrom: a@n.example\r\nMIME-Version: 1.0\r\nContent-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\n\r\nSee there\r\n--b\r\n" +
		"Content-Disposition: attachment; filename=" + name +
		"\r\nContent-Type: application/octet-stream\r\nContent-Transfer-Encoding: base64\r\n\r\n" +
		base64.StdEncoding.EncodeToString([]byte(content)) + "\r\n--b--\r\n"
}

func buildPDF(t *testing.T, write func(*fpdf.Fpdf)) string {
	t.Helper()
	document := fpdf.New("P", "mm", "A4", "")
	document.AddUTF8FontFromBytes("Go", "", goregular.TTF)
	document.SetFont("Go", "", 11)
	document.AddPage()
	write(document)
	var file bytes.Buffer
	if err := document.Output(&file); err != nil {
		t.Fatal(err)
	}
	return file.String()
}

func withText(text string) func(*fpdf.Fpdf) {
	return func(d *fpdf.Fpdf) { d.MultiCell(0, 5, text, "", "L", false) }
}

const word = `<w:p><w:r><w:t>Eva L</w:t></w:r><w:r w:rsidR="1"><w:t>&#252;nd</w:t></w:r></w:p>`

// pdfWithForm has a form with one field and no cross-reference table, which readers rebuild.
const pdfWithForm = "%PDF-1.4\n1 0 obj<</Type/Catalog/Pages 2 0 R/AcroForm<</Fields[4 0 R]>>>>endobj\n2 0 obj<</Type/Pages/Kids[3 0 R]/Count 1>>endobj\n" +
	"3 0 obj<</Type/Page/Parent 2 0 R/MediaBox[0 0 200 200]/Annots[4 0 R]>>endobj\n" +
	"4 0 obj<</Type/Annot/Subtype/Widget/FT/Tx/T(name)/V(Eva L\\374nd)/Rect[0 0 99 20]>>endobj\ntrailer<</Root 1 0 R>>"

const pdfWithFile = "%PDF-1.4\n1 0 obj<</Type/Catalog/Pages 2 0 R/Names<</EmbeddedFiles<</Names[(a)<</F(a.txt)/EF<</F 4 0 R>>>>]>>>>>>endobj\n" +
	"2 0 obj<</Type/Pages/Kids[3 0 R]/Count 1>>endobj\n3 0 obj<</Type/Page/Parent 2 0 R/MediaBox[0 0 200 200]>>endobj\n" +
	"4 0 obj<</Length 9>>stream\nEva Lünd\nendstream\nendobj\ntrailer<</Root 1 0 R>>"

func TestWordsOfFilesAsPeopleSaveThem(t *testing.T) {
	reader := &Reader{}
	defer reader.Close()
	letter := buildPDF(t, withText("Dear Eva Lünd,"))
	files := map[string]string{
		"UTF-8":            "Eva Lünd",
		"Windows-1252":     "Eva L\xfcnd",
		"UTF-16":           "\xff\xfeE\x00v\x00a\x00 \x00L\x00\xfc\x00n\x00d\x00",
		"Word":             zipped(t, "document.xml", word),
		"Word's comment":   zipped(t, "comments.xml", `<w:comment w:author="Eva Lünd"/>`),
		"Word in a ZIP":    zipped(t, "letter.docx", zipped(t, "document.xml", word)),
		"web page":         "<!doctype html><p>Eva&nbsp;<b>L&uuml;nd</b>",
		"RTF":              `{\rtf1\ansi Dear\par Eva {\b L\'fcnd}}`,
		"RTF in Unicode":   `{\rtf1 Eva L\u252\'fcnd}`,
		"mail":             "From: a@n.example\nContent-Type: text/plain; charset=utf-8\nContent-Transfer-Encoding: quoted-printable\n\nEva L=C3=BC=\nnd",
		"mail's sender":    "From: =?utf-8?q?Eva_L=C3=BCnd?= <a@n.example>\nMessage-ID: <1@n.example>\n\nHello",
		"PDF":              letter,
		"PDF in a mail":    mailWith("letter.pdf", letter),
		"PDF in a ZIP":     zipped(t, "letter.pdf", letter),
		"PDF, two lines":   buildPDF(t, withText("Dear Eva\nLünd")),
		"PDF, divided":     buildPDF(t, withText("With thanks to Eva Lü-\nnd and others")),
		"PDF's author":     buildPDF(t, func(d *fpdf.Fpdf) { d.SetAuthor("Eva Lünd", true) }),
		"PDF's form":       pdfWithForm,
		"file in a PDF":    pdfWithFile,
		"PDF not to print": buildPDF(t, func(d *fpdf.Fpdf) { d.SetProtection(0, "", "owner"); withText("Eva Lünd")(d) }),
	}
	for name, content := range files {
		words, whole := reader.Words(t.Context(), []byte(content))
		if !whole || !strings.Contains(strings.Join(strings.Fields(words), " "), "Eva Lünd") {
			t.Errorf("%s: whole is %v of %.200q", name, whole, words)
		}
	}

	signed := buildPDF(t, func(d *fpdf.Fpdf) { d.SetAuthor("Bo", true); withText("Dear Eva")(d) })
	if text := reader.Text(t.Context(), []byte(signed)); text != "Dear Eva" {
		t.Errorf("a reader of the PDF sees %q", text)
	}

	nested := "Eva Lünd"
	for range depthMax + 1 {
		nested = zipped(t, "a.zip", nested)
	}
	partly := map[string]string{
		"picture":             "\x89PNG\r\n\x1a\n\x00\x00",
		"scan":                buildPDF(t, func(d *fpdf.Fpdf) { d.Rect(10, 10, 50, 50, "F") }),
		"PDF with a password": buildPDF(t, func(d *fpdf.Fpdf) { d.SetProtection(0, "secret", "owner"); withText("Eva Lünd")(d) }),
		"file that PDFium does not find": buildPDF(t, func(d *fpdf.Fpdf) {
			d.SetAttachments([]fpdf.Attachment{{Filename: "a.txt", Content: []byte("Eva Lünd")}})
		}),
		"half a PDF": letter[:200],
		"too deep":   nested,
		"too much":   zipped(t, "a.txt", strings.Repeat(" ", BytesMax)+"Eva Lünd"),
	}
	for name, content := range partly {
		if words, whole := reader.Words(t.Context(), []byte(content)); whole {
			t.Errorf("%s counts as searched: %.200q", name, words)
		}
	}

	long := buildPDF(t, withText(strings.Repeat("Seconds go by until all of this is read.\n", 100_000)))
	for _, patience := range []time.Duration{0, 50 * time.Millisecond} {
		ending, end := context.WithTimeout(t.Context(), patience)
		if _, err := reader.pdf.read(ending, []byte(long), BytesMax, time.Minute); err == nil {
			t.Errorf("a search that was called off after %v reads on", patience)
		}
		end()
	}
	if words, _ := reader.Words(t.Context(), []byte(letter)); !strings.Contains(words, "Eva Lünd") {
		t.Errorf("after all these, a good PDF gives %q", words)
	}
}

func TestOldOfficeFilesYieldPartialText(t *testing.T) {
	for _, content := range []string{
		"\x00Eva L\xfcnd\x00", "E\x00v\x00a\x00 \x00L\x00\xfc\x00n\x00d\x00", "\x01E\x00v\x00a\x00 \x00L\x00\xfc\x00n\x00d\x00",
	} {
		words, whole := new(Reader).Words(t.Context(), []byte(string(compoundFileMagic)+content))
		if whole || !strings.Contains(words, "Eva Lünd") {
			t.Errorf("whole is %v of %q", whole, words)
		}
	}
}

func TestTextIsWhatAReaderSees(t *testing.T) {
	office := func(part, content string) string {
		var file bytes.Buffer
		packed := zip.NewWriter(&file)
		parts := fstest.MapFS{part: {Data: []byte(content)}, "[Content_Types].xml": {Data: []byte("<Types>Markup</Types>")}}
		if err := errors.Join(packed.AddFS(parts), packed.Close()); err != nil {
			t.Fatal(err)
		}
		return file.String()
	}
	for name, content := range map[string]string{
		"Word": office("word/document.xml", `<w:p><w:r><w:t>Re</w:t></w:r> <w:bookmarkStart/><w:delText>old</w:delText>`+
			`<w:r><w:rPr><w:u/></w:rPr><w:t>start</w:t><w:tab/><w:t>generator</w:t></w:r></w:p><w:p><w:t>42</w:t></w:p>`),
		"Excel's strings": office("xl/sharedStrings.xml", `<si><r><t>Re</t></r><r><t>start</t></r></si><si><t>generator 42</t></si>`),
		"Excel's cells": office("xl/worksheets/sheet1.xml",
			`<c t="s"><v>7</v></c><c><is><t>Restart generator</t></is></c><c><f>A1</f><v>42</v></c>`),
		"PowerPoint": office("ppt/slides/slide2.xml", `<a:p><a:t>Re</a:t><a:latin/><a:t>start</a:t><a:br/><a:t>generator 42</a:t></a:p>`),
		"OpenDocument": office("content.xml",
			`<office:document-content><text:h>Re<text:span>start</text:span></text:h><text:p>generator<text:s/>42</text:p>`),
		"HTML":     `<html><style>p{}</style><script>a<b</script><p title="a>b"><u>Re</u>start<td>gene&shy;rator&nbsp;42<!-- no -->`,
		"old Word": string(compoundFileMagic) + "\x00x7\x01Restart generator 42\x00",
		"mail":     "Message-ID: <1@n.example>\nSubject: Restart\n\ngenerator 42",
	} {
		if text := new(Reader).Text(t.Context(), []byte(content)); text != "Restart generator 42" {
			t.Errorf("%s gives %q", name, text)
		}
	}
	if text := new(Reader).Text(t.Context(), []byte("x"+strings.Repeat("ü", TextBytesMax))); len(text) != TextBytesMax-1 {
		t.Errorf("a long text gives %d bytes", len(text))
	}
}

func FuzzWords(f *testing.F) {
	for _, seed := range []string{
		`{\rtf1 \u-3?\'fc}`, "<a b='c'>&#1;", word, mailWith("a.zip", zipped(f, "a.xml", word)), string(compoundFileMagic),
	} {
		f.Add([]byte(seed))
	}
	reader := &Reader{}
	defer reader.Close()
	f.Fuzz(func(t *testing.T, content []byte) {
		part, _ := officeText(content)
		if text := reader.Text(t.Context(), content); len(text) > TextBytesMax || len(part) > len(content) {
			t.Errorf("%d bytes give too much text", len(content))
		}
		if words, _ := reader.Words(t.Context(), content); len(words) > 10*(BytesMax+len(content)) {
			t.Errorf("%d bytes give %d", len(content), len(words))
		}
	})
}

func TestTheTextOfAnSVGFileIsItsLabels(t *testing.T) {
	const file = `<?xml version="1.0"?><svg width="9"><style>a{fill:red}</style><path d="M0 0"/><text>Core</text><text>switch</text></svg>`
	if text := new(Reader).Text(t.Context(), []byte(file)); text != "Core switch" {
		t.Errorf("got %q", text)
	}
}

func TestTextsInOldCodePagesAreFound(t *testing.T) {
	for want, codePage := range map[string]encoding.Encoding{
		"プリンターを再起動してください": japanese.ShiftJIS, "Замена картриджа в принтере": charmap.Windows1251,
		"Drukarka;Błąd zasilania;Wrocław": charmap.Windows1250, "Skriveren på Ærø “står”": charmap.Windows1252,
	} {
		content, _ := codePage.NewEncoder().Bytes([]byte(want))
		if text := new(Reader).Text(t.Context(), content); !strings.Contains(text, want) {
			t.Errorf("%q gives %q", want, text)
		}
		if words, whole := new(Reader).Words(t.Context(), content); !whole || !strings.Contains(words, want) {
			t.Errorf("%q: whole is %v of %q", want, whole, words)
		}
	}
}

// The file is invented. It was written with msgOf from the tests of the mail package.
func TestAnOutlookMessageIsReadAsAMail(t *testing.T) {
	content, err := os.ReadFile("testdata/printer.msg")
	if err != nil {
		t.Fatal(err)
	}
	content = append(content, zipped(t, "theme.xml", "<theme/>")...) // Outlook stores its theme as a ZIP.
	if text := new(Reader).Text(t.Context(), content); text != "打印机 Eva 三楼没有纸了 a.txt Toner" {
		t.Errorf("the text is %q", text)
	}
}
