package tabular_test

import (
	"bytes"
	"errors"
	"io"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/korean"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/traditionalchinese"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/unicode/norm"

	"holdfast/backend/core/fault"
	"holdfast/backend/format/tabular"
)

// read returns the headings and all rows of a table.
func read(t *testing.T, content string) [][]string {
	t.Helper()
	table, err := tabular.Open(strings.NewReader(content), tabular.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if table.Question != nil {
		t.Fatalf("it asks %+v", table.Question)
	}
	all := [][]string{table.Headings}
	for {
		row, err := table.Next()
		if errors.Is(err, io.EOF) {
			return all
		}
		if err != nil || !row.Problem.IsZero() {
			t.Fatal(err, row.Problem)
		}
		all = append(all, row.Cells)
	}
}

const plain = "Nr;Title;Who\n1;\"Say \"\"hi\"\"; now\";Jörg Groß\n2;\"two\nlines\";Zoé Durand\n"

var wanted = [][]string{{"Nr", "Title", "Who"}, {"1", `Say "hi"; now`, "Jörg Groß"}, {"2", "two\nlines", "Zoé Durand"}}

func encoded(t *testing.T, text string, in encoding.Encoding) string {
	t.Helper()
	written, err := in.NewEncoder().String(text)
	if err != nil {
		t.Fatal(err)
	}
	return written
}

func TestOneTableHoweverItIsSaved(t *testing.T) {
	for name, content := range map[string]string{
		"plain":                      plain,
		"with a mark":                "\ufeff" + plain,
		"UTF-16 with a mark":         encoded(t, plain, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)),
		"UTF-16 big end first":       encoded(t, plain, unicode.UTF16(unicode.BigEndian, unicode.UseBOM)),
		"UTF-16 without a mark":      encoded(t, plain, unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)),
		"UTF-16 big without a mark":  encoded(t, plain, unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)),
		"Windows-1252":               encoded(t, plain, charmap.Windows1252),
		"line ends of Windows":       strings.ReplaceAll(plain, "\n", "\r\n"),
		"line ends of old Macs":      strings.ReplaceAll(plain, "\n", "\r"),
		"no line end at the end":     strings.TrimSuffix(plain, "\n"),
		"a named separator":          "sep=;\n" + plain,
		"a title and empty rows":     "Faults of 2026;;\n;;\n" + strings.ReplaceAll(plain, "\n2;", "\n;;\n\n2;"),
		"empty columns at the end":   strings.ReplaceAll(strings.ReplaceAll(plain, "Who\n", "Who;;\n"), "Groß\n", "Groß;;\n"),
		"spaces around the headings": strings.ReplaceAll(plain, "Nr;Title", " Nr ;Title  "),
		"accents beside letters":     norm.NFD.String(plain),
		"tabs":                       "Nr\tTitle\tWho\n1\t\"Say \"\"hi\"\"; now\"\tJörg Groß\n2\t\"two\nlines\"\tZoé Durand\n",
		"commas":                     "Nr,Title,Who\n1,\"Say \"\"hi\"\"; now\",Jörg Groß\n2,\"two\nlines\",Zoé Durand\n",
		"bars":                       "Nr|Title|Who\n1|\"Say \"\"hi\"\"; now\"|Jörg Groß\n2|\"two\nlines\"|Zoé Durand\n",
	} {
		if got := read(t, content); !reflect.DeepEqual(got, wanted) {
			t.Errorf("%s: read %q", name, got)
		}
	}
}

func TestQuoteWithinACellIsLiteral(t *testing.T) {
	if got := read(t, "Name,Model\nLT,Book 13\"\n"); got[1][1] != `Book 13"` {
		t.Errorf("read %q", got)
	}
}

func TestATableOfOneColumnMayHaveCommas(t *testing.T) {
	if got := read(t, "Title\nPrinter, floor 2\nVPN\n"); len(got) != 3 || got[1][0] != "Printer, floor 2" {
		t.Errorf("read %q", got)
	}
}

func TestATitleAboveTwoColumnsIsNoHeading(t *testing.T) {
	want := [][]string{{"Title", "Who"}, {"VPN", "Zoé"}}
	if got := read(t, "Faults of 2026\n\nTitle,Who\nVPN,Zoé\n"); !reflect.DeepEqual(got, want) {
		t.Errorf("read %q, want %q", got, want)
	}
}

func TestWhatIsAmbiguousIsAsked(t *testing.T) {
	table, err := tabular.Open(strings.NewReader("a;b,c;d\n1;2,3;4\n"), tabular.Options{})
	if err != nil || table.Separator != ";" {
		t.Errorf("the separator is %q, %v", table.Separator, err)
	}
	if table, err = tabular.Open(strings.NewReader("a;b,c\n1;2,3\n"), tabular.Options{}); err != nil || table.Question == nil ||
		table.Question.About != "separator" {
		t.Errorf("two separators that fit alike are taken for %+v, %v", table, err)
	}
}

func TestAnyEncodingCanBeNamed(t *testing.T) {
	for name, c := range map[string]struct {
		encoding encoding.Encoding
		text     string
	}{
		"shift_jis":    {japanese.ShiftJIS, "番号,件名,担当者\n1,プリンターが印刷できません,佐藤 花子\n2,VPNが切れる,鈴木\n"},
		"gb18030":      {simplifiedchinese.GB18030, "编号,标题,负责人\n1,打印机无法打印,王芳\n2,网络很慢,李伟\n"},
		"euc-kr":       {korean.EUCKR, "번호,제목,담당자\n1,프린터가 인쇄되지 않습니다,김민수\n2,네트워크가 느립니다,이영희\n"},
		"big5":         {traditionalchinese.Big5, "編號,標題,負責人\n1,印表機無法列印,王小明\n2,網路很慢,陳美玲\n"},
		"windows-1250": {charmap.Windows1250, "Tytuł,Kto\nBłąd drukarki,Łukasz\n"},
		"koi8-r":       {charmap.KOI8R, "Тема,Кто\nПринтер не печатает,Анна\n"},
		"ibm850":       {charmap.CodePage850, "Büro,Wer\nSüd,Jörg\n"},
	} {
		content := encoded(t, c.text, c.encoding)
		table, err := tabular.Open(strings.NewReader(content), tabular.Options{})
		if err != nil || table.Question == nil && len(table.Remarks) == 0 {
			t.Errorf("%s is silently taken for %+v, %v", name, table, err)
		}
		first, _, _ := strings.Cut(c.text, "\n")
		for content, want := range map[string]string{content: name, c.text: "utf-8", "\ufeff" + c.text: "utf-8"} {
			table, err := tabular.Open(strings.NewReader(content), tabular.Options{Encoding: name})
			if err != nil || strings.Join(table.Headings, ",") != first || table.Encoding != want {
				t.Errorf("%s named %s is read as %+v, %v", want, name, table, err)
			}
		}
	}
}

func TestALateAccentDecidesTheEncodingAndIsShown(t *testing.T) {
	for padding := range 4 { // The accents of UTF-8 cross the end of a buffer.
		text := "Name,Room\n" + strings.Repeat("Bo Holt,B7\n", 20_000) + "Zoé," + strings.Repeat("x", padding) + strings.Repeat("€", 50_000)
		for want, content := range map[string]string{"utf-8": text, "windows-1252": encoded(t, text, charmap.Windows1252)} {
			table, err := tabular.Open(strings.NewReader(content), tabular.Options{})
			if err != nil || table.Encoding != want {
				t.Fatalf("%s is read as %+v, %v", want, table, err)
			}
			if isShown := len(table.Remarks) == 1 && strings.Contains(table.Remarks[0].String(), "“Zoé”"); isShown != (want != "utf-8") {
				t.Errorf("%s has the remarks %v", want, table.Remarks)
			}
		}
	}
}

func TestUnreadableRowsAreReportedWithTheirLine(t *testing.T) {
	table, err := tabular.Open(strings.NewReader("a,b,c\n1,2,3\n4,5\n6,7,8\n\"9,0,1\n"), tabular.Options{})
	if err != nil {
		t.Fatal(err)
	}
	var problems []string
	for {
		row, err := table.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			t.Fatal(err)
		}
		if !row.Problem.IsZero() {
			problems = append(problems, strings.Repeat("|", row.Line)+row.Problem.String())
		}
	}
	if len(problems) != 2 || !strings.HasPrefix(problems[0], "|||The line has 2 columns") ||
		!strings.HasPrefix(problems[1], "|||||A quotation mark") {
		t.Errorf("the problems are %q", problems)
	}
	for _, content := range []string{"", "\n\n", "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1 old", "PK\x03\x04 damaged"} {
		if _, err := tabular.Open(strings.NewReader(content), tabular.Options{}); fault.CodeOf(err) != fault.Invalid ||
			fault.SentenceOf(err) == "" {
			t.Errorf("%q gives %v", content, err)
		}
	}
}

func workbook(t *testing.T, fill func(*excelize.File)) string {
	t.Helper()
	book := excelize.NewFile()
	fill(book)
	var out bytes.Buffer
	if err := book.Write(&out); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func set(t *testing.T, book *excelize.File, sheet, cell string, values ...any) {
	t.Helper()
	if err := book.SetSheetRow(sheet, cell, &values); err != nil {
		t.Fatal(err)
	}
}

func TestDatesInAWorkbookAreDates(t *testing.T) {
	at := time.Date(2026, 4, 3, 14, 5, 0, 0, time.UTC)
	content := workbook(t, func(book *excelize.File) {
		set(t, book, "Sheet1", "A1", "April")
		set(t, book, "Sheet1", "A3", "Nr", "Title", "When", "Cost")
		set(t, book, "Sheet1", "A4", 104, "Scanner", at, 1299.5)
		set(t, book, "Sheet1", "A5", 105, "Printer", at, 1299.5)
		for cell, format := range map[string]string{"C5": "dd/mm/yy hh:mm", "A5": "000000", "D4": "#,##0.00 €", "D5": "0"} {
			style, err := book.NewStyle(&excelize.Style{CustomNumFmt: &format})
			if err != nil {
				t.Fatal(err)
			}
			if err := book.SetCellStyle("Sheet1", cell, cell, style); err != nil {
				t.Fatal(err)
			}
		}
	})
	want := [][]string{
		{"Nr", "Title", "When", "Cost"}, {"104", "Scanner", "2026-04-03 14:05:00", "1299.5"},
		{"000105", "Printer", "2026-04-03 14:05:00", "1299.5"},
	}
	if got := read(t, content); !reflect.DeepEqual(got, want) {
		t.Errorf("read %q, want %q", got, want)
	}
}

func TestAWorkbookOfSeveralTablesAsksWhichOne(t *testing.T) {
	content := workbook(t, func(book *excelize.File) {
		set(t, book, "Sheet1", "A1", "Title", "Who")
		if _, err := book.NewSheet("Old"); err != nil {
			t.Fatal(err)
		}
		set(t, book, "Old", "A1", "Name", "Mail")
	})
	table, err := tabular.Open(strings.NewReader(content), tabular.Options{})
	if err != nil || table.Question == nil || len(table.Question.Choices) != 2 ||
		table.Question.Choices[1] != (tabular.Choice{Key: "Old", Sample: "Name | Mail"}) {
		t.Fatalf("it is %+v, %v", table, err)
	}
	if table, err = tabular.Open(strings.NewReader(content), tabular.Options{Sheet: "Old"}); err != nil || table.Headings[1] != "Mail" {
		t.Errorf("the sheet is read as %+v, %v", table, err)
	}
}

// Whatever a file holds, it is read to its end or refused, and every row is as wide as the headings.
func FuzzOpen(f *testing.F) {
	for _, seed := range []string{
		plain, "sep=;\na;b\n1;2\n", "\xff\xfea\x00,\x00b\x00\n\x00", "a,\"b\nc", "a\tb\r1\t2", "PK\x03\x04", "\xe4;\xb3\n",
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, content []byte) {
		table, err := tabular.Open(bytes.NewReader(content), tabular.Options{})
		if err != nil || table.Question != nil {
			return
		}
		for range len(content) + 1 {
			row, err := table.Next()
			if err != nil {
				return
			}
			if row.Problem.IsZero() && len(row.Cells) != len(table.Headings) {
				t.Fatalf("a row has %d cells below %d headings", len(row.Cells), len(table.Headings))
			}
		}
		t.Fatal("the table does not end")
	})
}

func TestCommasInTheOnlyRowAreNoSeparators(t *testing.T) {
	table, err := tabular.Open(strings.NewReader("Title;Watchers;Tags\nA;Ribeiro, Ana;Office, 2nd floor\n"), tabular.Options{})
	if err != nil || table.Question != nil || table.Separator != ";" || len(table.Headings) != 3 {
		t.Errorf("the separator is %q, and it asks %+v (%v)", table.Separator, table.Question, err)
	}
}

func TestCoverSheetIsSkipped(t *testing.T) {
	content := workbook(t, func(book *excelize.File) {
		set(t, book, "Sheet1", "A1", "Nr", "Title")
		set(t, book, "Sheet1", "A2", 1, "Printer")
		if _, err := book.NewSheet("Read me"); err != nil {
			t.Fatal(err)
		}
		set(t, book, "Read me", "A1", "Exported by the service desk")
	})
	if want, got := [][]string{{"Nr", "Title"}, {"1", "Printer"}}, read(t, content); !reflect.DeepEqual(got, want) {
		t.Errorf("read %q, want %q", got, want)
	}
}

func TestDamagedCharacterRaisesEncodingQuestion(t *testing.T) {
	damaged := strings.Replace(plain, "Zoé", "Zo\xe9", 1)
	table, err := tabular.Open(strings.NewReader(damaged), tabular.Options{})
	if err != nil || table.Question == nil || table.Question.Choices[0].Key != "utf-8" {
		t.Fatalf("it is taken for %+v, %v", table, err)
	}
	if sample := table.Question.Choices[0].Sample; !strings.Contains(sample, "Jörg Groß") || !strings.Contains(sample, "Zo\uFFFD Durand") {
		t.Errorf("the sample says %q", sample)
	}
}
