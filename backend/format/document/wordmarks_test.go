package document

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/core/i18n"
)

// illustrated returns a Word file in which the relation p leads to a grey picture of 400 by 200 pixels.
func illustrated(body string) string {
	grey := image.NewGray(image.Rect(0, 0, 400, 200))
	copy(grey.Pix, bytes.Repeat([]byte{128}, len(grey.Pix)))
	return zipped("word/document.xml", "<document><body>"+body+"</body></document>", "word/media/1.png", string(encoded(grey, false)),
		"word/_rels/document.xml.rels", `<Relationships><Relationship Id="p" Target="media/1.png"/></Relationships>`)
}

const (
	// screenshot is 200 by 100 points.
	screenshot = `<r><drawing><inline><extent cx="2540000" cy="1270000"/><pic><blipFill><blip embed="p"/></blipFill></pic></inline></drawing></r>`
	redFill    = `<solidFill><srgbClr val="FF0000"/></solidFill>`
	markedText = "![](/f/a.docx/word/media/1-marked-1.png)"
)

func floating(x, y, width, height int, content string) string {
	return fmt.Sprintf(`<r><AlternateContent><Choice><drawing><anchor><positionH relativeFrom="column"><posOffset>%d</posOffset></positionH>
		<positionV relativeFrom="paragraph"><posOffset>%d</posOffset></positionV><extent cx="%d" cy="%d"/><wrapNone/>%s</anchor></drawing>
		</Choice><Fallback><pict><rect/></pict></Fallback></AlternateContent></r>`,
		x*unitsPerPoint, y*unitsPerPoint, width*unitsPerPoint, height*unitsPerPoint, content)
}

func figureXML(preset, properties, label string) string {
	if label != "" {
		label = "<txbxContent>" + paragraph("", label) + "</txbxContent>"
	}
	return `<wsp><spPr><prstGeom prst="` + preset + `"/>` + properties + "</spPr>" + label + "</wsp>"
}

// redArea returns the bounds of the red pixels in a page's only file.
func redArea(t *testing.T, page Page) (area image.Rectangle) {
	t.Helper()
	if len(page.Files) != 1 {
		t.Fatalf("the page has %d files, want one", len(page.Files))
	}
	picture, _, err := image.Decode(bytes.NewReader(page.Files[0].Content))
	if err != nil {
		t.Fatal(err)
	}
	for y := range picture.Bounds().Dy() {
		for x := range picture.Bounds().Dx() {
			if c := color.NRGBAModel.Convert(picture.At(x, y)).(color.NRGBA); c.R > 200 && c.G < 60 {
				area = area.Union(image.Rect(x, y, x+1, y+1))
			}
		}
	}
	return area
}

func TestMarksAreDrawnWhereWordShowsThem(t *testing.T) {
	cover := figureXML("rect", redFill, "")
	const legacy = `<r><pict><rect style="position:absolute;margin-left:20pt;margin-top:30pt;width:40pt;height:10pt;z-index:2"
		fillcolor="red" stroked="f"/></pict></r>`
	const group = `<r><drawing><inline><extent cx="2540000" cy="1270000"/><wgp><grpSpPr><xfrm><chOff x="100" y="0"/><chExt cx="2000" cy="1000"/>
		</xfrm></grpSpPr><pic><blipFill><blip embed="p"/></blipFill><spPr><xfrm><off x="100" y="0"/><ext cx="2000" cy="1000"/></xfrm></spPr></pic>
		<wsp><spPr><xfrm><off x="300" y="300"/><ext cx="400" cy="100"/></xfrm><prstGeom prst="rect"/>` + redFill +
		"</spPr></wsp></wgp></inline></drawing></r>"
	for name, body := range map[string]string{
		"beside it":       "<p>" + floating(20, 30, 40, 10, cover) + screenshot + "</p>",
		"centred":         `<p><pPr><jc val="center"/></pPr>` + floating(154, 30, 40, 10, cover) + screenshot + "</p>",
		"indented":        `<p><pPr><ind left="720"/><spacing before="200"/></pPr>` + floating(56, 40, 40, 10, cover) + screenshot + "</p>",
		"from above":      `<p><pPr><spacing line="400" lineRule="exact"/></pPr>` + floating(20, 50, 40, 10, cover) + "</p><p>" + screenshot + "</p>",
		"from below":      "<p>" + screenshot + "</p><p>" + floating(20, -70, 40, 10, cover) + "</p>",
		"on a new page":   "<p><r><br/><br/><lastRenderedPageBreak/></r>" + floating(20, 30, 40, 10, cover) + screenshot + "</p>",
		"in an old file":  "<p>" + legacy + screenshot + "</p>",
		"within a group":  "<p>" + group + "</p>",
		"turned sideways": "<p>" + floating(35, 15, 10, 40, figureXML("rect", `<xfrm rot="5400000"/>`+redFill, "")) + screenshot + "</p>",
	} {
		t.Run(name, func(t *testing.T) {
			c := read(t, "a.docx", illustrated(body))
			expect(t, c, markedText)
			if got, want := redArea(t, c.Pages[0]), image.Rect(40, 60, 120, 80); got != want {
				t.Errorf("the mark covers %v, want %v", got, want)
			}
		})
	}
}

func TestLabelsArrowsAndDiagramsInWord(t *testing.T) {
	convert := func(body string) *Collection { return read(t, "a.docx", illustrated(body)) }
	arrow := figureXML("straightConnector1", `<ln w="25400">`+redFill+`<tailEnd type="triangle"/></ln>`, "")
	label := func(x, y int, text string) string { return floating(x, y, 60, 20, figureXML("rect", "", text)) }

	expect(t, convert("<p>"+label(0, 0, "2")+label(90, 0, "Click here")+label(0, 50, "点击")+screenshot+"</p>"),
		markedText+"\n> Click here\n> [1] 点击")
	c := convert("<p>" + floating(180, 50, 60, 0, arrow) + label(242, 40, "3") + screenshot + "</p>")
	if expect(t, c, markedText); redArea(t, c.Pages[0]).Max.X < 470 {
		t.Errorf("the arrow ends with the picture: %v", redArea(t, c.Pages[0]))
	}
	expect(t, convert("<p>"+label(0, 0, "Router")+floating(60, 10, 40, 0, arrow)+label(100, 0, "Switch")+"</p>"),
		"![](/f/a.docx/word/media/drawing-marked-1.png)\n> Router\n> Switch")
	expect(t, convert("<p>"+floating(20, 80, 40, 10, arrow)+run(strings.Repeat("word ", 29)+"end")+"</p><p>"+screenshot+"</p>"),
		strings.Repeat("word ", 29)+"end\n"+markedText, marksEstimated)

	const unmarked = "![](/f/a.docx/word/media/1.png)"
	cover := floating(0, 0, 200, 100, `<pic><blipFill><blip embed="p"/></blipFill></pic>`)
	expect(t, convert("<p>"+label(10, 10, "Old title")+cover+"</p>"), unmarked, hiddenText)
	expect(t, convert("<p>"+label(0, 102, "Figure 1")+screenshot+"</p>"), unmarked+"\n> Figure 1")
	expect(t, convert("<p>"+floating(20, 30, 40, 10, figureXML("gear9", redFill, ""))+screenshot+"</p>"), unmarked, embeddedObjects)
	expect(t, convert("<p>"+floating(20, 30, 40000, 0, arrow)+screenshot+"</p>"), unmarked, embeddedObjects)
}

func FuzzWordShapes(f *testing.F) {
	f.Add(floating(20, 30, 40, 10, figureXML("wedgeEllipseCallout", `<xfrm rot="9"/><ln w="9">`+redFill+"</ln>", "Text")))
	f.Add(floating(0, 0, 9, 9, `<wsp><spPr><pathLst><path w="9" h="9"><moveTo><pt x="1" y="1"/></moveTo><cubicBezTo><pt x="2" y="9"/>
		<pt x="3" y="0"/><pt x="9" y="9"/></cubicBezTo><close/></path></pathLst>`+redFill+"</spPr></wsp>"))
	f.Add(`<r><pict><group style="position:absolute;width:9pt;height:9pt" coordsize="9,9"><line from="1,1" to="8,2" strokeweight="2pt">
		<stroke endarrow="block"/></line><shape type="#_x0000_t61" adj="9,9" style="width:5;height:5"/></group></pict></r>`)
	f.Fuzz(func(t *testing.T, marks string) {
		c, err := Read(t.Context(), []File{{"a.docx", []byte(illustrated("<p>" + marks + screenshot + "</p>"))}})
		if err == nil && len(c.Skipped) > 0 && c.Skipped[0].Reason.ID() == conversionFailed("").ID() {
			t.Error(c.Skipped[0].Reason)
		}
	})
}

func TestOnlyAMarkerOnAPictureIsReported(t *testing.T) {
	picture := func(holder, placement, size string) string {
		return `<w:r><w:drawing><` + holder + `>` + placement + `<extent cx="` + size + `" cy="` + size + `"/><wrapNone/>` +
			`<pic><blipFill><blip r:embed="p"/></blipFill></pic></` + holder + `></w:drawing></w:r>`
	}
	for left, want := range map[string]bool{"500000": true, "4000000": false} {
		marker := picture("anchor", `<positionH><posOffset>`+left+`</posOffset></positionH>`+
			`<positionV relativeFrom="page"><posOffset>900000</posOffset></positionV>`, "180000")
		page := read(t, "a.docx", docx("<w:p>"+picture("inline", "", "2000000")+marker+"</w:p>")).Pages[0]
		if slices.ContainsFunc(page.Warnings, func(w i18n.Text) bool { return w.ID() == markersMoved.ID() }) != want {
			t.Errorf("a marker at %s: %v", left, page.Warnings)
		}
	}
}
