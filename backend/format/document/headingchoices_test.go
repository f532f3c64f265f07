package document

import (
	"slices"
	"strings"
	"testing"

	"github.com/yuin/goldmark"
)

func formattedLine(properties, format, text string) string {
	return "<w:p><w:pPr>" + properties + "</w:pPr><w:r><w:rPr>" + format + "</w:rPr><w:t>" + text + "</w:t></w:r></w:p>"
}

func suggested(page Page) []OutlineLine {
	return slices.DeleteFunc(page.Outline(), func(l OutlineLine) bool { return l.IsPlain })
}

func TestAnyShortLineCanBecomeAHeading(t *testing.T) {
	const source = "**Bold**\n\nFirst\\\nSecond\\\nThird\n\n1. Outer\n   - Inner\n\n     Held\n\n     ```\n       code\n     ```\n   - Next\n" +
		"2. Last\n\n> Quoted\n>\n> More\n\n| a | b |\n| - | - |\n| c | d |\n"
	for title, want := range map[string]string{
		"Second": "<p>First</p><h2>Second</h2><p>Third</p>",
		"Inner":  "Outer</li></ol><h2>Inner</h2><p>Held</p><pre><code>  code</code></pre><ul><li>Next</li></ul><ol start=\"2\">",
		"Held":   "Inner</li></ul></li></ol><h2>Held</h2><pre><code>  code</code></pre><ul><li>Next</li></ul><ol start=\"2\">",
		"Quoted": "</ol><h2>Quoted</h2><blockquote><p>More</p></blockquote>",
	} {
		page := read(t, "a.md", source).Pages[0]
		lines, texts := page.Outline(), ""
		for at, line := range lines {
			if texts += line.Text + ","; line.Text == title {
				lines[at].Level = 2
			}
		}
		page.SetLevels(lines)
		var shown strings.Builder
		if err := goldmark.Convert([]byte(page.text), &shown); err != nil {
			t.Fatal(err)
		}
		got := strings.NewReplacer("\n", "", "<p>Outer</p>", "Outer", "<p>Inner</p>", "Inner").Replace(shown.String())
		if texts != "Bold,First,Second,Third,1. Outer,Inner,Held,Next,2. Last,Quoted,More," || !strings.Contains(got, want) {
			t.Errorf("with %s of %s as a heading, the page is\n%s\nwant\n%s", title, texts, got, want)
		}
	}
}

func TestLinesThatStandOutCanBecomeHeadings(t *testing.T) {
	const prose = "Restart the service on both nodes and wait."
	const numbered = `<w:numPr><w:numId w:val="1"/></w:numPr>`
	text := paragraph("", prose)
	body := text + styled("Own", "Real") + text + paragraph("", "Plain") + paragraph("", "CAPITALS") + text
	for _, line := range [][2]string{{"<w:b/><w:i/>", "Slanted"}, {`<w:sz w:val="22"/>`, "Larger"}, {`<w:color w:val="2255AA"/>`, "Blue"},
		{"<w:caps/>", "Shown"}} {
		body += formattedLine("", line[0], line[1]) + text
	}
	body += item(1, 0, "First") + formattedLine(numbered, "<w:b/>", "Second") + item(1, 1, "Inner") + item(1, 0, "Third")
	page := read(t, "a.docx", docx(body)).Pages[0]
	lines := suggested(page)
	var texts []string
	for at := range lines {
		texts, lines[at].Level = append(texts, lines[at].Text), 3
	}
	if want := []string{"Real", "CAPITALS", "Slanted", "Larger", "Blue", "Shown", "2. Second"}; !slices.Equal(texts, want) {
		t.Fatalf("got %q, want %q", texts, want)
	}
	page.SetLevels(lines)
	want := strings.Join([]string{prose, "### Real", prose, "Plain", "### CAPITALS", prose, "### Slanted", prose, "### Larger", prose,
		"### Blue", prose, "### Shown", prose, "1. First", `### 2\. Second`, "- a) Inner", "3. Third"}, "\n")
	if got := strings.ReplaceAll(page.text, "\n\n", "\n"); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestAnIndentedLineLeavesTheListIfOthersLookLikeIt(t *testing.T) {
	const indented = `<w:ind w:left="720"/>`
	list := item(1, 0, "Configure it") + formattedLine(indented, "<w:b/>", "Note:") + formattedLine(indented, "<w:b/><w:i/>", "Users")
	start := paragraph("", "Read this first.")
	expect(t, read(t, "a.docx", docx(start+sized(10, "Gateway")+list)),
		"Read this first.\n**Gateway**\n1. Configure it\n   **Note:**\n***Users***")
	expect(t, read(t, "a.docx", docx(start+list)), "Read this first.\n1. Configure it\n   **Note:**\n   ***Users***")
}

func FuzzMarkdownLayouts(f *testing.F) {
	for _, seed := range []string{
		"+---+---+\n| a | b |\n+===+===+\n| - c   |\n+---+---+\n\n: Caption\n",
		"  ----- -----\n  a     b\n  ----- -----\n  c     d\n\n  e     f\n  -----------\n",
		"a    b\n---- ----\n字   d\n",
		"[a]{.underline} 1^st^ b--c\n\na.  d\n    > e\n\n::: {.note}\n**f**\n:::\n\n1. **g**\n\n   h\n\n## i #\n",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		c, err := Read(t.Context(), []File{{"a.md", []byte(text)}})
		if err != nil {
			return
		}
		if len(c.Skipped) > 0 && c.Skipped[0].Reason.ID() == conversionFailed("").ID() {
			t.Error(c.Skipped[0].Reason)
		}
		for _, page := range c.Pages {
			before, lines := spelling(page.text), page.Outline()
			for i := range lines {
				lines[i].Level = (lines[i].Level + 5) % 7
			}
			if page.SetLevels(lines); strings.ReplaceAll(spelling(page.text), "0", "") != strings.ReplaceAll(before, "0", "") {
				t.Errorf("other levels change the words to %q", page.text)
			}
		}
	})
}

func TestPlainLinesThatAreNumberedAlikeAreOfferedAsHeadings(t *testing.T) {
	for _, titles := range [][]string{{"Step 1 Prepare", "Step 2 Install"}, {"步骤一:部署服务", "步骤二:设置客户端"}} {
		const prose = "Restart the service on both nodes and wait."
		page := read(t, "a.docx", docx(paragraphs(strings.Join([]string{prose, titles[0], prose, titles[1], prose}, "\n")))).Pages[0]
		if lines := suggested(page); len(lines) != 2 || lines[0].Text != titles[0] || lines[1].Text != titles[1] {
			t.Errorf("got %+v, want %q", lines, titles)
		}
	}
}

func TestChaptersInALayoutTableKeepTheirHeadings(t *testing.T) {
	prose := strings.TrimSpace(strings.Repeat("Restart the service on both nodes. ", 10))
	table, want := "<table>", ""
	for _, title := range strings.Fields("Prepare Install Check Finish") {
		table, want = table+"<tr><td></td><td><h2>"+title+"</h2><p>"+prose, want+"## "+title+"\n"+prose+"\n"
	}
	expect(t, read(t, "a.html", table), strings.TrimSpace(want))
}

func TestLongMembersOfASeriesAndItemsAboveTextAreOfferedAsHeadings(t *testing.T) {
	const prose, long = "Restart the service on both nodes and wait.", "Task 3: how to plan the check of a service at a set time"
	body := paragraphs(strings.Join([]string{prose, "Task 1: install", prose, "Task 2: monitor", prose, long, prose}, "\n"))
	if lines := suggested(read(t, "a.docx", docx(body)).Pages[0]); len(lines) != 3 || lines[2].Text != long {
		t.Errorf("got %+v", lines)
	}
	body = paragraphs(prose) + item(1, 0, "Overview") + paragraphs(prose) + item(1, 0, "Examples") + paragraphs(prose)
	if lines := suggested(read(t, "a.docx", docx(body)).Pages[0]); len(lines) != 2 || lines[1].Text != "2. Examples" {
		t.Errorf("got %+v", lines)
	}
}
