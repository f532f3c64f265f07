package document

import (
	"fmt"
	"strings"
	"testing"
)

func docx(body string) string {
	return zipped("word/document.xml", "<w:document><w:body>"+body+"</w:body></w:document>", "word/media/1.png", png,
		"word/_rels/document.xml.rels", `<Relationships><Relationship Id="p" Target="media/1.png"/><Relationship Id="h" Target="header1.xml"/>
			<Relationship Id="l" Target="b.md" TargetMode="External"/></Relationships>`,
		"word/header1.xml", "<w:hdr>"+paragraph("", "Internal")+"</w:hdr>",
		"word/footnotes.xml", `<w:footnotes><w:footnote w:id="7">`+paragraph("", "note")+`</w:footnote></w:footnotes>`,
		"word/styles.xml", `<w:styles><w:style w:styleId="Own"><w:basedOn w:val="berschrift2"/></w:style>
			<w:style w:styleId="Sub"><w:basedOn w:val="berschrift2"/><w:pPr><w:numPr><w:ilvl w:val="2"/></w:numPr></w:pPr></w:style></w:styles>`,
		"word/numbering.xml", `<w:numbering><w:abstractNum w:abstractNumId="0"><w:lvl w:ilvl="0"><w:lvlText w:val="%1."/></w:lvl>
			<w:lvl w:ilvl="1"><w:numFmt w:val="lowerLetter"/><w:lvlText w:val="%2)"/></w:lvl></w:abstractNum>
			<w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num><w:num w:numId="2"><w:abstractNumId w:val="0"/>
			<w:lvlOverride w:ilvl="0"><w:startOverride w:val="1"/></w:lvlOverride></w:num></w:numbering>`)
}

func run(text string) string { return "<w:r><w:t>" + text + "</w:t></w:r>" }

func paragraph(properties, text string) string {
	return "<w:p><w:pPr>" + properties + "</w:pPr>" + run(text) + "</w:p>"
}

func styled(style, text string) string { return paragraph(`<w:pStyle w:val="`+style+`"/>`, text) }

func item(list, level int, text string) string {
	return paragraph(fmt.Sprintf(`<w:numPr><w:ilvl w:val="%d"/><w:numId w:val="%d"/></w:numPr>`, level, list), text)
}

const wordFields = `<w:p><w:r><w:fldChar w:fldCharType="begin"/><w:instrText>HYPERLINK "https://exam</w:instrText></w:r>
<w:r><w:instrText>ple.org" \l "x"</w:instrText><w:fldChar w:fldCharType="separate"/><w:t>site</w:t><w:fldChar w:fldCharType="end"/></w:r>
<w:r><w:sym w:font="Wingdings" w:char="F0E0"/></w:r><w:hyperlink r:id="l"><w:r><w:t>page</w:t></w:r></w:hyperlink>
<w:r><w:footnoteReference w:id="7"/><w:drawing><wp:docPr descr="Rack"/><a:blip r:embed="p"/></w:drawing></w:r></w:p>`

func TestWord(t *testing.T) {
	convert := func(body string) *Collection { return read(t, "a.docx", docx(body), "b.md", "x") }
	expect(t, convert(styled("Title", "T")+styled("Own", "a")+paragraph(`<w:outlineLvl w:val="2"/>`, "b")+
		styled("Code", "c")+styled("Code", " d")),
		"## a\n### b\n```\nc\n d\n```")
	expect(t, convert(item(1, 0, "a")+item(1, 1, "b")+item(1, 1, "c")+paragraph("", "d")+item(1, 0, "e")+item(1, 1, "f")+paragraph("", "g")+
		item(2, 0, "h")+item(2, 0, "i")), "1. a\n   - a) b\n   - b) c\nd\n2. e\n   - a) f\ng\n1. h\n2. i")
	expect(t, convert(wordFields), "[site](https://example.org#x)→[page](/p/b.md)[1]![Rack](/f/a.docx/word/media/1.png)\n---\n1. note")
	expect(t, convert("<w:p><w:del>"+run("old")+"</w:del><w:ins>"+run("new")+
		"</w:ins><w:r><w:rPr><w:vanish/></w:rPr><w:t>x</w:t></w:r></w:p>"+
		`<w:sectPr><w:headerReference r:id="h"/></w:sectPr>`), "new", trackedChanges, hiddenText, marginRemoved("Internal"))
	expect(t, convert(paragraph(`<w:framePr w:dropCap="drop"/>`, "A")+paragraph("<w:rPr><w:del/></w:rPr>", "b")+item(1, 0, "c")), "1. Abc")
	box := "<w:pict><w:txbxContent>" + paragraph("", "box") + "</w:txbxContent></w:pict>"
	expect(t, convert("<w:p><w:r><mc:AlternateContent><mc:Choice>"+box+"</mc:Choice><mc:Fallback>"+box+
		"</mc:Fallback></mc:AlternateContent></w:r></w:p>"), "> box")
	expect(t, convert(`<w:tbl><w:tr><w:tc><w:tcPr><w:gridSpan w:val="2"/></w:tcPr>`+paragraph("", "a")+"</w:tc></w:tr><w:tr><w:tc>"+
		item(1, 0, "b")+item(1, 0, "c")+"</w:tc><w:tc>"+item(1, 0, "")+"</w:tc></w:tr></w:tbl>"),
		"| a |  |\n| --- | --- |\n| 1. b<br>2. c | 3\\. |", tableSimplified)
}

func TestASectionBreakTakesNoNumber(t *testing.T) {
	convert := func(body string) *Collection { return read(t, "a.docx", docx(body)) }
	expect(t, convert(paragraph(`<w:numPr><w:numId w:val="1"/></w:numPr><w:sectPr/>`, "")+item(1, 0, "a")), "1. a")
}

func TestWordStylesSymbolsAndFields(t *testing.T) {
	inFont := func(style, font, text string) string {
		return `<w:p><w:pPr><w:pStyle w:val="` + style + `"/></w:pPr><w:r><w:rPr><w:rFonts w:ascii="` + font + `"/></w:rPr><w:t>` +
			text + "</w:t></w:r></w:p>"
	}
	for _, c := range [][2]string{
		{styled("Code", "a") + `<w:p><w:pPr><w:pStyle w:val="Code"/></w:pPr><w:hyperlink r:id="l">` + run("b") + "</w:hyperlink></w:p>",
			"```\na\nb\n```\n[b](/p/b.md)"},
		{styled("Title", "One") + paragraph("", "a") + styled("Title", "Two"), "# One\na\n# Two"},
		{inFont("", "Calibri", "\uf0fc\uf071") + inFont("", "Symbol", "g"), "✓☐\nγ"},
		{"<w:tbl><w:tr><w:tc>" + paragraph("", "a") + "</w:tc></w:tr></w:tbl>", "> a"},
		{`<w:p><w:r><w:fldChar w:fldCharType="begin"/><w:instrText>MACROBUTTON No Your name</w:instrText><w:fldChar w:fldCharType="end"/></w:r></w:p>`,
			"Your name"},
	} {
		expect(t, read(t, "a.docx", docx(c[0]), "b.md", "x"), c[1])
	}
}

func TestAWebPageInAWordFile(t *testing.T) {
	expect(t, read(t, "a.docx", zipped("word/document.xml", `<document><body><altChunk id="c"/></body></document>`, "word/c.mht", webArchive,
		"word/_rels/document.xml.rels", `<Relationships><Relationship Id="c" Target="/word/c.mht"/></Relationships>`)),
		"ä ![](/f/a.docx/word/c.mht/1/9f.png)")
}

func TestAHeadingStyleWithADeeperNumberIsADeeperHeading(t *testing.T) {
	expect(t, read(t, "a.docx", docx(paragraph("", "x")+styled("Own", "One")+styled("Sub", "Two"))), "x\n## One\n### Two")
}

func TestWhiteTextAmidBlackIsHidden(t *testing.T) {
	const white = `<w:r><w:rPr><w:color w:val="FFFFFF"/></w:rPr><w:t>mark</w:t></w:r>`
	expect(t, read(t, "a.docx", docx("<w:p>"+run("stri")+white+run("ke")+"</w:p><w:p>"+white+"</w:p>")), "strike\nmark", hiddenText)
}

func TestAPathIsNoDescriptionOfAPicture(t *testing.T) {
	expect(t, read(t, "a.docx", docx(`<p><r><drawing><docPr descr="D:\Shots\Capture.PNG"/><blip embed="p"/></drawing></r></p>`)),
		"![](/f/a.docx/word/media/1.png)")
}

func TestAnAddressEndsWhereChineseProseGoesOn(t *testing.T) {
	expect(t, read(t, "a.docx", docx(paragraph("", "在https://example.org/下载"))), "在<https://example.org/> 下载")
}

func TestNumeralsKeepTheirScript(t *testing.T) {
	for style, want := range map[string]string{
		"japaneseCounting": "二 十 十一 二十三 120", "chineseCountingThousand": "二 十 十一 二十三 120", "russianLower": "б к л ч 120",
		"ideographTraditional": "乙 癸 11 23 120",
	} {
		var got []string
		for _, n := range []int{2, 10, 11, 23, 120} {
			got = append(got, numeral(n, style))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: got %q, want %s", style, got, want)
		}
	}
}

func TestWordListsFollowTheirIndentation(t *testing.T) {
	const picture = `<w:p><w:r><w:drawing><a:blip r:embed="p"/></w:drawing></w:r></w:p>`
	expect(t, read(t, "a.docx", docx(item(1, 0, "a")+picture+item(1, 1, "b"))), "1. a\n   ![](/f/a.docx/word/media/1.png)\n   - a) b")
	expect(t, read(t, "a.docx", docx(item(1, 0, "a")+paragraph(`<w:ind w:left="720"/>`, "b")+
		paragraph(`<w:numPr><w:numId w:val="9"/></w:numPr><w:ind w:left="1440"/>`, "c")+item(1, 0, "d"))), "1. a\n   b\n   - c\n2. d")
}

func TestAColourThatIsACellsOnlyContentIsReported(t *testing.T) {
	table := func(fill string) string {
		row := `<w:tr><w:tc>` + paragraph("", "a") + `</w:tc><w:tc><w:tcPr><w:shd w:fill="` + fill + `"/></w:tcPr><w:p/></w:tc></w:tr>`
		return docx("<w:tbl>" + row + row + "</w:tbl>")
	}
	const want = "| a |  |\n| --- | --- |\n| a |  |"
	expect(t, read(t, "a.docx", table("FF0000")), want, coloursRemoved)
	expect(t, read(t, "a.docx", table("D9E2F3")), want)
}

func TestATableOfContentsWithoutStylesIsLeftOut(t *testing.T) {
	expect(t, read(t, "a.docx", docx(`<w:sdt><w:sdtPr><w:docPartObj><w:docPartGallery w:val="Table of Contents"/></w:docPartObj></w:sdtPr>`+
		`<w:sdtContent><w:p><w:hyperlink w:anchor="a">`+run("Scope 1")+`</w:hyperlink></w:p></w:sdtContent></w:sdt>`+paragraph("", "x"))),
		"x", contentsRemoved)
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

func TestWhatIsNotMarkedUpStaysAsItWasTyped(t *testing.T) {
	const large = `<p><r><rPr><b/><sz val="40"/></rPr><t>Setup</t></r></p>`
	body := large + paragraph("", "1. Stop it") + paragraph("", "sudo reboot") + large + paragraph("", "spec:") +
		"<p>" + run("  ") + run("name: a") + "<r><br/><t>    port: 1</t></r></p>"
	c := read(t, "a.docx", docx(body))
	expect(t, c, "**Setup**\n1\\. Stop it\nsudo reboot\n**Setup**\nspec:\n&#32;&#32;name: a\n&#32;&#32;&#32;&#32;port: 1")
}

func TestAPageThatWordSavedKeepsItsSymbolsAndLevels(t *testing.T) {
	item := func(level, font, label, text string) string {
		return `<p class=MsoListParagraph style="mso-list:l0 level` + level + ` lfo1"><span style="font-family:` + font +
			`"><span style="mso-list:Ignore">` + label + `&nbsp;&nbsp; </span></span>` + text + "</p>"
	}
	page := item("1", "Arial", "100.", "Room") + item("2", "Wingdings", "&sect;", "Screens") + item("1", "Arial", "101.", "Desk") +
		`<p class=MsoNormal>Files <span style="font-family:Wingdings">&agrave;</span> <font face=Symbol>abgdez</font>`
	expect(t, read(t, "a.html", page), "100. Room\n     - Screens\n101. Desk\nFiles → αβγδεζ")
}
