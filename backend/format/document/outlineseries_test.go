package document

import (
	"strings"
	"testing"
)

func TestHeadingsThatWereMissedAmongOthers(t *testing.T) {
	const prose = "Restart the service on both nodes and wait."
	formatted := func(format string, texts ...string) (body string) {
		for _, text := range texts {
			body += "<p><r><rPr>" + format + "</rPr><t>" + strings.ReplaceAll(text, "|", "</t></r></p><p><r><rPr>"+format+"</rPr><t>") +
				"</t></r></p>" + paragraph("", prose)
		}
		return body
	}
	convert := func(body string) *Collection { return read(t, "a.docx", docx(paragraph("", prose)+body)) }
	sections := func(lines ...string) string {
		return prose + "\n" + strings.Join(lines, "\n"+prose+"\n") + "\n" + prose
	}

	expect(t, convert(styled("Own", "4.1 Creation")+paragraph("", prose)+formatted("<b/>", "4.2 Change", "4.2.1 Resets", "9 Tips")),
		sections("## 4.1 Creation", "## 4.2 Change", "### 4.2.1 Resets", "**9 Tips**"))
	expect(t, convert(formatted(`<u val="single"/>`, "Backup", "Restore", "Figura 1 Discos", "Monitoring")),
		sections("## Backup", "## Restore", "Figura 1 Discos", "## Monitoring"), headingsGuessed)
	expect(t, convert(formatted("<b/>", "Backup", "Restore", "Ann Lee|Bob Ray|Cem Kaya", "Security|Passwords", "Monitoring")),
		sections("## Backup", "## Restore", "**Ann Lee**\n**Bob Ray**\n**Cem Kaya**", "## Security\n## Passwords", "## Monitoring"),
		headingsGuessed)
}

func coloured(points int, colour, text string) string {
	return strings.Replace(sized(points, text), "<w:b/>", `<w:color w:val="`+colour+`"/>`, 1)
}

func TestLinesOfOneSeriesHaveOneRole(t *testing.T) {
	const prose = "Restart the service on both nodes and wait."
	const picture = `<w:r><w:drawing><a:blip r:embed="p"/></w:drawing></w:r>`
	text := paragraph("", prose)
	convert := func(lines ...string) *Collection { return read(t, "a.docx", docx(text+strings.Join(lines, text)+text)) }
	sections := func(lines ...string) string {
		return prose + "\n" + strings.Join(lines, "\n"+prose+"\n") + "\n" + prose
	}

	expect(t, convert(sized(10, "Appendix 1: Ports"), coloured(14, "FF0000", "Read everything first"), sized(10, "Appendix 2: Users."),
		"<w:p>"+picture+sized(10, "Appendix 3: Keys")[len("<w:p>"):]),
		sections("## Appendix 1: Ports", "Read everything first", "## Appendix 2: Users.",
			"![](/f/a.docx/word/media/1.png)\n## Appendix 3: Keys"),
		headingsGuessed)
	expect(t, convert(coloured(11, "2F5496", "Backup"), coloured(11, "2F5496", "Restore")),
		sections("## Backup", "## Restore"), headingsGuessed)
	expect(t, convert(sized(10, "1. Local"), sized(10, "Syntax"), sized(10, "Limits"), sized(10, "2. Remote"), sized(10, "Syntax")),
		sections(`## 1\. Local`, "### Syntax", "### Limits", `## 2\. Remote`, "### Syntax"), headingsGuessed)
	marked := strings.Replace(coloured(14, "2F5496", "Backup"), "<w:p>", `<w:p><w:pPr><w:pStyle w:val="Own"/></w:pPr>`, 1)
	expect(t, convert(marked, coloured(14, "2F5496", "Restore"), coloured(14, "00B050", "Well done")),
		sections("## Backup", "## Restore", "Well done"))

	broken := func(heading string) string {
		return `<r><rPr><b/></rPr><br/><t>` + heading + `</t><br/></r>` + run(prose)
	}
	expect(t, read(t, "a.docx", docx("<p>"+run(prose)+broken("1. Backup")+broken("2. Restore")+"</p>")),
		sections(`## 1\. Backup`, `## 2\. Restore`), headingsGuessed)
}

func TestTheTitleOnACover(t *testing.T) {
	text := paragraph("", "Restart the service on both nodes and wait.")
	box := func(content string) string {
		return "<p><r><pict><txbxContent>" + content + "</txbxContent></pict></r></p>"
	}
	for _, c := range [][3]string{
		{"Handbook.docx", sized(28, "I-Project") + sized(16, "Handbook"), "Handbook"},
		{"Installation Guide.docx", sized(20, "Deploying from an SD card"), "Deploying from an SD card"},
		{"Mail server.docx", sized(20, "National School of Applied Science") + sized(14, "Ann Lee") + sized(14, "May 2024"), "Mail server"},
		{"Setup Guide.docx", box(sized(28, "Ticket System: Setup Guide") + sized(12, "Ann Lee")), "Ticket System: Setup Guide"},
	} {
		if got := read(t, c[0], docx(c[1]+text)).Pages[0].Title; got != c[2] {
			t.Errorf("%s has the title %q, want %q", c[0], got, c[2])
		}
	}
}

func TestStepsThatOnlyHaveTheStyleOfAHeadingStayInTheirList(t *testing.T) {
	const step = "Open the panel, choose the tools, and then create a new database with any name"
	heading := strings.Replace(item(1, 0, step), "<w:pPr>", `<w:pPr><w:pStyle w:val="Own"/>`, 1)
	expect(t, read(t, "a.docx", docx(item(1, 0, "Sign in.")+heading+item(1, 0, "Sign out."))), "1. Sign in.\n2. "+step+"\n3. Sign out.")
	pasted := paragraph(`<w:pStyle w:val="ListParagraph"/><w:outlineLvl w:val="0"/>`, "Click Next")
	expect(t, read(t, "a.docx", docx(strings.Repeat(pasted, 10))), strings.TrimSpace(strings.Repeat("Click Next\n", 10)))
}

func TestStepsOfDifferentSizesHaveOneLevel(t *testing.T) {
	const prose = "Restart the service on both nodes and wait."
	text := paragraph("", prose)
	expect(t, read(t, "a.docx", docx(text+sized(14, "Step 1: Clone")+text+sized(10, "Step 2: Build")+text+sized(10, "Step 3: Run")+text)),
		strings.Join([]string{prose, "## Step 1: Clone", prose, "## Step 2: Build", prose, "## Step 3: Run", prose}, "\n"), headingsGuessed)
}

func TestATitleDoesNotTakeInTheNextHeading(t *testing.T) {
	for body, want := range map[string]string{
		paragraphs("Title: Network monitoring Main goal:"):             "Zabbix",
		sized(20, "What Zabbix is for") + sized(12, "1. Introduction"): "What Zabbix is for",
	} {
		body += paragraphs("Restart the service on both nodes and wait.")
		if title := read(t, "Zabbix.docx", docx(body)).Pages[0].Title; title != want {
			t.Errorf("got %q, want %q", title, want)
		}
	}
}

func TestASectionIsNoPartOfAnItemWithAnotherNumber(t *testing.T) {
	d := newDraft("a.docx")
	d.body = element("body")
	for _, item := range [][3]string{{"4.", "1", "Use"}, {"4.1", "3", "Network"}, {"17.", "1", "Spam"}, {"4.2", "3", "Mail"}} {
		addText(add(d.body, "p", itemLabel, item[0], itemLevel, item[1]), item[2])
	}
	if d.simplify(); d.write() != nil || !strings.Contains(d.text, "\n   - 4.1 Network") || !strings.Contains(d.text, "\n- 4.2 Mail") {
		t.Errorf("got %q", d.text)
	}
}
