package document

import (
	"bytes"
	"image"
	pngfile "image/png"
	"testing"
)

func TestOnlyShapesWithAMeaningAreReported(t *testing.T) {
	convert := func(shape string) *Collection {
		return read(t, "a.docx", docx(paragraph("", "Open the lid")+"<p>"+shape+"</p>"))
	}
	expect(t, convert(floating(0, 0, 40, 20, figureXML("rightArrow", redFill, ""))), "Open the lid", shapeRemoved("Open the lid"))
	expect(t, convert(floating(0, 0, 300, 0, figureXML("line", redFill, ""))), "Open the lid")
	expect(t, convert(floating(0, 0, 200, 80, figureXML("rect", redFill, ""))), "Open the lid")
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

func TestHighlightsAreQuotedIfTheTextRefersToThem(t *testing.T) {
	value := "<p>" + run("Port ") + `<r><rPr><highlight val="yellow"/></rPr><t>8080</t></r></p>`
	expect(t, read(t, "a.docx", docx(paragraph("", "Change the highlighted value.")+value)),
		"Change the highlighted value.\nPort 8080", highlightsRemoved("8080"))
	expect(t, read(t, "a.docx", docx(value)), "Port 8080")
}
