//holdfast:serial

package budgettests

import (
	"fmt"
	"html"
	"strings"
	"testing"

	"holdfast/backend/core/memorytest"
	"holdfast/backend/exchange/markup"
	"holdfast/backend/format/mail"
	"holdfast/backend/format/markdown"
	"holdfast/backend/format/pdf"
)

const memoryCap = 512 << 20

var repeat = strings.Repeat

func capped(t *testing.T, name string, check func(t *testing.T)) {
	t.Run(name, func(t *testing.T) { memorytest.Run(t, memoryCap, func() { check(t) }) })
}

// numbered joins count copies of a format, whose argument is the number of the copy.
func numbered(format string, count int) string {
	var all strings.Builder
	for n := range count {
		fmt.Fprintf(&all, format, n)
	}
	return all.String()
}

func wideTable() string {
	return repeat("|a", 1500) + "|\n" + repeat("|-", 1500) + "|\n" + repeat("|b|\n", 4000)
}

func repeatedLink() string {
	return "[a]: https://example.org/" + repeat("x", 50_000) + "\n\n" + repeat("[a] ", 10_000)
}

func printedSize(t *testing.T, text string) int {
	var file strings.Builder
	document := pdf.New(pdf.Options{})
	document.Markdown(text, true)
	if err := document.Write(&file); err != nil {
		t.Fatal(err)
	}
	return file.Len()
}

func TestCostlyMarkdownIsShownWholeAndPlainly(t *testing.T) {
	for name, text := range map[string]string{
		"wide table":           wideTable(),
		"wide table in quote":  "> " + strings.ReplaceAll(wideTable(), "\n", "\n> "),
		"repeated link":        repeatedLink(),
		"repeated title":       "[a]: b '" + repeat("x ", 25_000) + "'\n\n" + repeat("![a] ", 10_000),
		"nested quotes":        repeat(">", 50_000),
		"nested lists":         repeat("- ", 25_000) + "a",
		"lines in deep quotes": repeat(">", 190) + repeat("a\n", 10_000),
		"nested emphasis":      repeat("*", 5000) + "a" + repeat("*", 5000),
		"unmatched signs":      repeat("*a_ ", 20_000),
		"open links":           repeat("[a](", 20_000),
		"open code":            repeat("\\`` ", 20_000),
		"adjoining addresses":  repeat("www.a.b/*", 8000),
		"escaped bars":         "|a|\n|-|\n" + repeat("|`\\|`|\n", 12_000),
	} {
		capped(t, name, func(t *testing.T) {
			text += "\n\n<script>end"
			for _, renderer := range []*markdown.Renderer{markdown.New(), markdown.NewForRecords()} {
				if page := renderer.HTML(text); !strings.Contains(page, html.EscapeString(text)) || len(page) > 5*len(text) {
					t.Errorf("%d bytes became %d: %.200s", len(text), len(page), page)
				}
			}
			if markdown.PlainText(text) != text || markdown.ForFile(text) != text || !strings.HasSuffix(markdown.Words(text), "end") {
				t.Error("the plain text is not the whole text")
			}
			if size := printedSize(t, text); size > 2<<20 {
				t.Errorf("the PDF has %d bytes", size)
			}
		})
	}
}

func TestAPDFStaysInProportionToItsText(t *testing.T) {
	for name, text := range map[string]string{
		"long word":          repeat("abcdefghijk", 20_000),
		"link on many lines": "[" + repeat("a\n", 10_000) + "](https://example.org/" + repeat("x", 60_000) + ")",
		"deep quote":         repeat(">", 150) + repeat("word ", 20_000),
	} {
		capped(t, name, func(t *testing.T) {
			if size := printedSize(t, text); size > 2<<20 {
				t.Errorf("the PDF has %d bytes", size)
			}
		})
	}
}

func TestLongMarkdownKeepsItsFormatting(t *testing.T) {
	const chapter = "## Step\n\nOpen **Settings** and [the page][p] at www.example.org.\n\n- a_b\n  1. `c`\n\n> |a|b|\n> |-|-|\n> |1|\n\n"
	for name, c := range map[string]struct {
		text, tag string
		count     int
	}{
		"manual": {repeat(chapter, 3000) + "[p]: https://example.org/a/long/way/to/the/page", "<table>", 3000},
		"table":  {"| a | b |\n|-|-|\n" + repeat("| 12 | ab |\n", 100_000), "<tr>", 100_001},
		"log":    {"**Log**\n" + repeat("12:00:01 [INFO] job_runner (worker_1) finished a task\n", 8000), "<strong>", 1},
	} {
		capped(t, name, func(t *testing.T) {
			if count := strings.Count(markdown.NewForRecords().HTML(c.text), c.tag); count != c.count {
				t.Errorf("got %d of %s, want %d", count, c.tag, c.count)
			}
		})
	}
}

func unclosedFormatting() string {
	return "<p>" + numbered("<b id=%d>", 150) + repeat("<p>x", 40_000)
}

func linkAroundLines() string {
	return `<a href="https://example.org/` + repeat("x", 90_000) + `">` + repeat("a<br>", 15_000) + "</a>"
}

func TestCostlyEmailKeepsItsWords(t *testing.T) {
	for name, page := range map[string]string{
		"unclosed formatting": unclosedFormatting(),
		"hidden from a scan":  "<svg><style><p>" + numbered("<b id=%d>", 150) + repeat("<p>x", 40_000),
		"link around lines":   linkAroundLines(),
		"nested blocks":       repeat("<div>", 20_000),
		"nested quotes":       repeat("<blockquote><ul><li>", 5000),
		"merged cells":        "<table border=1>" + repeat("<tr><td colspan=65000 rowspan=65000>a<td>b", 5000),
	} {
		capped(t, name, func(t *testing.T) {
			m := mail.Read([]byte("From: eva@example.org\nContent-Type: text/html\n\n<p>The scanner jams</p>" + page))
			if !strings.HasPrefix(m.Text, "The scanner jams") {
				t.Errorf("got %.100q", m.Text)
			}
		})
	}
	capped(t, "nested parts", func(t *testing.T) {
		parts := numbered("Content-Type: multipart/mixed; boundary=b%[1]dx\n\n--b%[1]dx\n", 900)
		m := mail.Read([]byte("From: eva@example.org\nSubject: Scanner\n" + parts + "\nIt jams\n"))
		if m.Subject != "Scanner" || !m.Partial {
			t.Errorf("got the subject %q, and partial is %v", m.Subject, m.Partial)
		}
	})
}

func TestDeepListsInAnImportedTextStaySmall(t *testing.T) {
	memorytest.Run(t, memoryCap, func() {
		if text := markup.FromHTML(repeat("<ul><li>a", 30_000)); strings.Count(text, "a") != 30_000 || len(text) > 2<<20 {
			t.Errorf("got %d bytes", len(text))
		}
	})
}
