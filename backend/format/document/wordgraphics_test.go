package document

import (
	"bytes"
	"image"
	pngfile "image/png"
	"testing"
)

const (
	screenshot     = `<r><drawing><inline><blip embed="p"/></inline></drawing></r>`
	screenshotText = "![](/f/a.docx/word/media/1.png)"
)

func floating(content string) string {
	return `<r><AlternateContent><Choice><drawing><anchor>` + content + `</anchor></drawing></Choice><Fallback><pict><rect/></pict>` +
		`</Fallback></AlternateContent></r>`
}

func TestShapesAreReportedAndTheirTextIsKept(t *testing.T) {
	convert := func(content string) *Collection {
		return read(t, "a.docx", docx(paragraph("", "Open the lid")+"<p>"+content+"</p>"))
	}
	const hidden = `<r><rPr><vanish/></rPr><t>secret</t></r>`
	expect(t, convert(floating("<wsp/>")), "Open the lid", shapeRemoved("Open the lid"))
	expect(t, convert(hidden+`<r><pict><oval/></pict></r>`), "Open the lid", hiddenText, shapeRemoved("Open the lid"))
	expect(t, convert(`<r><pict><rect hr="t"/></pict></r>`), "Open the lid")
	expect(t, convert(floating("<wsp/>")+screenshot), "Open the lid\n"+screenshotText, shapeRemoved("Open the lid"), markersMoved)
	box := floating("<wsp><txbxContent><p>" + run("2") + hidden + "<del>" + run("old") + "</del></p></txbxContent></wsp>")
	expect(t, convert(box+screenshot), "Open the lid\n"+screenshotText+"\n> 2", trackedChanges, hiddenText, markersMoved)
}

func TestAFloatingPictureFollowsItsParagraph(t *testing.T) {
	body := `<p><pPr><pStyle val="Own"/></pPr>` + floating(`<blip embed="p"/>`) + run("Rack") + "</p>"
	expect(t, read(t, "a.docx", docx(paragraph("", "x")+body)), "x\n## Rack\n"+screenshotText)
}

func withPart(body, name, content string) string {
	return zipped("word/document.xml", "<document><body>"+body+"</body></document>", "word/"+name, content,
		"word/_rels/document.xml.rels", `<Relationships><Relationship Id="x" Target="`+name+`"/></Relationships>`)
}

func TestAChartBecomesATable(t *testing.T) {
	const chart = `<chartSpace><chart><title><t>Tickets</t></title><ser><tx><pt idx="0"><v>Open</v></pt></tx>` +
		`<cat><pt idx="0"><v>May</v></pt><pt idx="1"><v>June</v></pt></cat><val><pt idx="1"><v>7</v></pt></val></ser></chart></chartSpace>`
	expect(t, read(t, "a.docx", withPart(`<p><r><drawing><chart id="x"/></drawing></r></p>`, "chart.xml", chart)),
		"| Tickets | Open |\n| --- | --- |\n| May |  |\n| June | 7 |", chartAsTable)
}

func TestASpacerIsLeftOut(t *testing.T) {
	var pixel bytes.Buffer
	if err := pngfile.Encode(&pixel, image.NewGray(image.Rect(0, 0, 1, 1))); err != nil {
		t.Fatal(err)
	}
	body := `<p><r><t>Text</t><drawing><blip embed="x"/></drawing></r></p>`
	expect(t, read(t, "a.docx", withPart(body, "1.png", pixel.String())), "Text")
}

func TestHighlightingIsReported(t *testing.T) {
	value := "<p>" + run("Port ") + `<r><rPr><highlight val="yellow"/></rPr><t>8080</t></r></p>`
	expect(t, read(t, "a.docx", docx(value)), "Port 8080", highlightsRemoved)
}

func FuzzWordGraphics(f *testing.F) {
	f.Add(floating("<wsp><txbxContent>"+paragraph("", "  a")+"</txbxContent></wsp>") + screenshot)
	f.Add(`<r><pict><group style="position:absolute"><line/><shape><imagedata id="p"/><textpath string="a"/></shape></group></pict></r>`)
	f.Fuzz(func(t *testing.T, content string) {
		c, err := Read(t.Context(), filesOf("a.docx", docx("<p>"+content+"</p>")))
		if err == nil && len(c.Skipped) > 0 && c.Skipped[0].Reason.ID() == conversionFailed("").ID() {
			t.Error(c.Skipped[0].Reason)
		}
	})
}

func TestAPictureThatFillsAShape(t *testing.T) {
	expect(t, read(t, "a.docx", docx(`<w:p><w:r><w:drawing><wsp><spPr><blipFill><blip embed="p"/></blipFill></spPr></wsp></w:drawing></w:r></w:p>`)),
		"![](/f/a.docx/word/media/1.png)")
}
