package budgettests

import (
	"archive/zip"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/memorytest"
	"holdfast/backend/core/testtier"
	"holdfast/backend/exchange/inventory"
	"holdfast/backend/format/document"
	"holdfast/backend/format/icalendar"
	"holdfast/backend/format/photo"
	"holdfast/backend/format/tabular"
	"holdfast/backend/format/textextract"
)

var namesLimit = regexp.MustCompile(`more than \d`)

func assertRefused(t *testing.T, err error) {
	t.Helper()
	if !fault.Is(err, fault.Invalid) || !namesLimit.MatchString(fault.SentenceOf(err)) {
		t.Errorf("got %v, want a refusal that names the limit", err)
	}
}

// zipped packs files, given as names and contents in turn.
func zipped(pairs ...string) string {
	var packed strings.Builder
	archive := zip.NewWriter(&packed)
	for pair := range slices.Chunk(pairs, 2) {
		to, _ := archive.Create(pair[0])
		_, _ = io.WriteString(to, pair[1])
	}
	_ = archive.Close()
	return packed.String()
}

func wordFile(body, relationships string) string {
	return zipped("word/document.xml", "<document><body>"+body+"</body></document>",
		"word/_rels/document.xml.rels", "<Relationships>"+relationships+"</Relationships>")
}

func aliases() string {
	text := "a0: &a0 [x, x, x, x, x, x, x, x, x]\n"
	for n := range 9 {
		text += fmt.Sprintf("a%d: &a%[1]d [%s]\n", n+1, repeat(fmt.Sprintf("*a%d, ", n), 8)+fmt.Sprintf("*a%d", n))
	}
	return text
}

func TestCostlyDocumentsAreRefused(t *testing.T) {
	for name, content := range map[string]func() string{
		"table.md":    wideTable,
		"link.md":     repeatedLink,
		"aliases.md":  func() string { return "---\n" + aliases() + "---\nText" },
		"aliases.htm": func() string { return "---\n" + aliases() + "---\n<p>Text" },
		"brackets.md": func() string { return "---\na: " + repeat("[", 3000) + repeat("]", 3000) + "\n---\nText" },
		"zeros.zip":   func() string { return zipped("a.png", repeat("\x00", 50<<20)) },
		"tags.docx":   func() string { return wordFile(repeat("<p><r><t>a</t></r></p>", 160_000), "") },
		"link.docx": func() string {
			return wordFile(repeat(`<p><hyperlink id="a"><r><t>a</t></r></hyperlink></p>`, 10_000),
				`<Relationship Id="a" Type="hyperlink" Target="https://example.org/`+repeat("x", 100_000)+`"/>`)
		},
		"space.zip": func() string {
			return zipped("entities.xml", "<hibernate-generic>"+repeat("<a>", 1000)+repeat("</a>", 1000)+"</hibernate-generic>")
		},
	} {
		capped(t, name, func(t *testing.T) {
			read, err := document.Read(t.Context(), []document.File{{Path: name, Content: []byte(content())}})
			if err == nil && len(read.Pages) == 0 {
				err = fault.New(fault.Invalid, "skipped", read.Skipped[0].Reason)
			}
			assertRefused(t, err)
		})
	}
}

func TestPagesThatIncludeEachOtherAreNotExpanded(t *testing.T) {
	memorytest.Run(t, memoryCap, func() {
		var files []string
		for n := range 8 {
			files = append(files, fmt.Sprintf("%d.md", n), repeat("Some *words*.\n\n", 50)+numbered("{%% include %d.md %%}\n\n", 8))
		}
		read, err := document.Read(t.Context(), []document.File{{Path: "includes.zip", Content: []byte(zipped(files...))}})
		if err != nil || len(read.Pages) != 8 || strings.Count(read.Pages[0].Markdown(nil, nil), "words") != 50 {
			t.Fatalf("got %v and %.300v", err, read)
		}
	})
}

func TestOrdinaryAliasesAndUnclosedFormattingAreRead(t *testing.T) {
	memorytest.Run(t, memoryCap, func() {
		read, err := document.Read(t.Context(), []document.File{
			{Path: "a.md", Content: []byte("---\ndraft: &yes true\nprivate: *yes\n---\nText")},
			{Path: "b.html", Content: []byte("<p>" + numbered("<b id=%d>", 150) + repeat("<p>x", 20_000))},
		})
		if err != nil || len(read.Pages) != 2 {
			t.Fatalf("got %v and %.300v", err, read)
		}
		if text := read.Pages[1].Markdown(nil, nil); !read.Pages[0].Restricted || strings.Count(text, "x") < 19_999 {
			t.Errorf("restricted is %v, and the text has %d bytes", read.Pages[0].Restricted, len(text))
		}
	})
}

// workbook returns a workbook whose sheets all show the same rows below a header row.
func workbook(sheets int, rows, sharedStrings string) string {
	const relationships = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
	const main = ` xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"`
	return zipped(
		"[Content_Types].xml", "<Types/>",
		"_rels/.rels", `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">`+
			`<Relationship Id="a" Type="`+relationships+`/officeDocument" Target="xl/workbook.xml"/></Relationships>`,
		"xl/workbook.xml", `<workbook`+main+` xmlns:r="`+relationships+`"><sheets>`+
			numbered(`<sheet name="S%d" r:id="a"/>`, sheets)+`</sheets></workbook>`,
		"xl/_rels/workbook.xml.rels", `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">`+
			`<Relationship Id="a" Target="worksheets/sheet1.xml"/></Relationships>`,
		"xl/sharedStrings.xml", `<sst`+main+`>`+sharedStrings+`</sst>`,
		"xl/worksheets/sheet1.xml", `<worksheet`+main+`><sheetData><row><c t="str"><v>Name</v></c><c t="str"><v>Room</v></c></row>`+rows+
			`</sheetData><mergeCells><mergeCell ref="B2:B3"/></mergeCells></worksheet>`,
	)
}

func readRows(file string) (rows []tabular.Row, err error) {
	table, err := tabular.Open(strings.NewReader(file), tabular.Options{})
	for err == nil && table.Question == nil {
		var row tabular.Row
		if row, err = table.Next(); errors.Is(err, io.EOF) {
			return rows, nil
		}
		rows = append(rows, row)
	}
	return nil, err
}

func deepWorkbook() string {
	return workbook(1, repeat("<a>", 4_000_000)+repeat("</a>", 4_000_000), "")
}

func TestCostlyTablesAreRefused(t *testing.T) {
	for name, content := range map[string]func() string{
		"nested XML": deepWorkbook,
		"attributes": func() string { return workbook(1, "<row"+repeat(` a=""`, 5_000_000)+"/>", "") },
		"elements":   func() string { return workbook(1, "", repeat("<si/>", 3_000_000)) },
		"far cells":  func() string { return workbook(1, repeat(`<row><c r="XFD1"><v>1</v></c></row>`, 20_000), "") },
		"shared string": func() string {
			return workbook(1, "<row>"+repeat(`<c t="s"><v>0</v></c>`, 5000)+"</row>", "<si><r><t>"+repeat("x", 1<<20)+"</t></r></si>")
		},
		"nested JSON":    func() string { return "[" + repeat(`{"a":`, 9000) + "1" + repeat("}", 9000) + "]" },
		"long JSON path": func() string { return `[{"` + repeat("k", 60_000) + `":{` + numbered(`"a%d":1,`, 4000) + `"z":1}}]` },
		"shared sheet":   func() string { return workbook(2000, repeat("<a/>", 100_000), "") },
		"short rows": func() string {
			return "Name" + numbered(";c%d", 4900) + "\n" + repeat("a"+repeat(";b", 4900)+"\n", 2) + repeat("a;b\n", 20_000)
		},
	} {
		capped(t, name, func(t *testing.T) {
			_, err := readRows(content())
			assertRefused(t, err)
		})
	}
}

func TestFarAwayFormattingAndManyRowsAreRead(t *testing.T) {
	memorytest.Run(t, memoryCap, func() {
		const count = 20_000
		rows, err := readRows(workbook(1, `<row><c><v>1</v></c><c t="s"><v>0</v></c></row>`+
			numbered(`<row><c><v>%d</v></c><c r="XFD1" s="0"/></row>`, count), "<si><t>Hall</t></si>"))
		if err != nil || len(rows) != count+1 || rows[1].Cells[1] != "Hall" || rows[2].Cells[1] != "" {
			t.Errorf("got %v and %d rows, which begin with %v", err, len(rows), rows[:min(len(rows), 3)])
		}
	})
}

func TestCostlyInventoriesAndCalendarsAreRefused(t *testing.T) {
	for name, content := range map[string]func() string{
		"JSON": func() string { return `{"deviceid":"a","content":{"a":[` + repeat(`{"a":0},`, 2_000_000) + `0]}}` },
		"XML":  func() string { return "<REQUEST>" + repeat("<a><b/></a>", 1_400_000) + "</REQUEST>" },
	} {
		capped(t, name, func(t *testing.T) {
			_, err := inventory.Read(strings.NewReader(content()))
			assertRefused(t, err)
		})
	}
	capped(t, "times of day", func(t *testing.T) {
		list := repeat("1,", 300) + "1"
		_, _, err := icalendar.ReadTimes("BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART:20270101T100000Z\nDTEND:20270101T110000Z\n"+
			"RRULE:FREQ=DAILY;BYHOUR="+list+";BYMINUTE="+list+";BYSECOND="+list+"\nEND:VEVENT\nEND:VCALENDAR\n",
			time.UTC, time.Date(2028, time.January, 1, 0, 0, 0, 0, time.UTC))
		assertRefused(t, err)
	})
}

func TestPicturesThatDeclareTooManyPixelsAreRefused(t *testing.T) {
	chunk := func(content string) []byte {
		framed := append(binary.BigEndian.AppendUint32(nil, uint32(len(content)-4)), content...)
		return binary.BigEndian.AppendUint32(framed, crc32.ChecksumIEEE([]byte(content)))
	}
	const side = "\x27\x10" // 10,000
	for name, content := range map[string][]byte{
		"PNG": slices.Concat([]byte("\x89PNG\r\n\x1a\n"),
			chunk("IHDR\x00\x00"+side+"\x00\x00"+side+"\x10\x06\x00\x00\x00"), chunk("IDAT\x78\x9c")),
		"progressive JPEG": []byte("\xff\xd8\xff\xc2\x00\x0b\x08" + side + side + "\x01\x01\x11\x00" +
			"\xff\xda\x00\x08\x01\x01\x00\x00\x00\x00"),
	} {
		capped(t, name, func(t *testing.T) {
			_, _, err := photo.Downscale(content)
			assertRefused(t, err)
		})
	}
}

func TestSearchSkipsNestedXML(t *testing.T) {
	memorytest.Run(t, memoryCap, func() {
		file := zipped("word/header1.xml", "<t>Payroll</t>", "word/document.xml", repeat("<a>", 10_000_000))
		if text := new(textextract.Reader).Text(t.Context(), []byte(file)); text != "Payroll" {
			t.Errorf("got %.100q", text)
		}
	})
}

// pdfWithForm returns a PDF whose page draws a form with the given content. The form knows itself as X.
func pdfWithForm(content string) []byte {
	const resources = "/Resources<</XObject<</X 5 0 R>>/Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>"
	stream := func(entries, content string) string {
		return fmt.Sprintf("<<%s/Length %d>>stream\n%s\nendstream", entries, len(content), content)
	}
	file := bytes.NewBufferString("%PDF-1.4\n")
	for n, object := range []string{
		"<</Type/Catalog/Pages 2 0 R>>", "<</Type/Pages/Kids[3 0 R]/Count 1>>",
		"<</Type/Page/Parent 2 0 R/MediaBox[0 0 200 200]/Contents 4 0 R" + resources + ">>", stream("", "/X Do"),
		stream("/Type/XObject/Subtype/Form/BBox[0 0 200 200]"+resources, content),
	} {
		fmt.Fprintf(file, "%d 0 obj\n%s\nendobj\n", n+1, object)
	}
	file.WriteString("trailer<</Root 1 0 R>>\n%%EOF")
	return file.Bytes()
}

func TestSearchGivesUpOnAPDFThatDrawsItself(t *testing.T) {
	testtier.Slow(t)
	memorytest.Run(t, 1<<30, func() { // The engine itself takes 300 MB.
		const words = "BT /F 12 Tf 20 20 Td (Payroll) Tj ET "
		var reader textextract.Reader
		defer reader.Close()
		if _, complete := reader.Words(t.Context(), pdfWithForm(words+repeat("/X Do ", 8))); complete {
			t.Error("the search claims to have read all of it")
		}
		if text := reader.Text(t.Context(), pdfWithForm(words)); text != "Payroll" {
			t.Errorf("the next file reads %q", text)
		}
	})
}
