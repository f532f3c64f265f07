package document

import (
	"bytes"
	"cmp"
	"fmt"
	"image"
	"path"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// legacyShapes are the elements of VML, in which Word 2007 and documents in compatibility mode store drawings.
const legacyShapes = "shape rect roundrect oval line polyline image group"

// graphic converts a drawing or an embedded object. Shapes are not drawn, and a floating picture follows its paragraph.
func (w *word) graphic(into, node *html.Node) {
	if find(node, "blip imagedata txbxContent textpath chart relIds") == nil && attribute(child(node, "rect"), "hr") == "" {
		w.losesShape = true
	}
	properties := find(node, "docPr shape")
	address := cmp.Or(w.address(attribute(child(properties, "hlinkClick"), "id")), attribute(child(node, legacyShapes), "href"))
	description := cmp.Or(attribute(properties, "descr"), attribute(properties, "alt"), attribute(properties, "title"))
	if otherAddress.MatchString(description) { // Word notes where a picture was inserted from, which can name the author's account.
		description = ""
	}
	if floats(node) && find(node, "blip imagedata") != nil {
		into = element("p")
		w.below = append(w.below, into)
	}
	link := add(into, "a", "href", address)
	if w.drawing(link, node, description); isBlank(link) && webAddress.MatchString(address) { // A shape or a text box is the link.
		addText(link, cmp.Or(oneLine(description), shortAddress(address)))
	}
}

func floats(graphic *html.Node) bool {
	return child(graphic, "anchor") != nil || strings.Contains(styleOf(child(graphic, legacyShapes)), "position:absolute")
}

// drawing converts the pictures, text boxes, embedded files and words of SmartArt in a drawing.
func (w *word) drawing(into, parent *html.Node, description string) {
	for _, node := range w.parts(parent) {
		switch node.Data {
		case "blip", "imagedata":
			id := cmp.Or(attribute(node, "embed"), attribute(node, "link"), attribute(node, "id"))
			switch {
			case id == "" || isSpacer(w.embedded[w.address(id)].Content):
			case w.covered[node]:
				w.reportCovered(w.place)
			default:
				add(into, "img", "src", w.withCrop(w.address(id), cropOf(node), w.place), "alt", description, "width", widthInWord(node))
			}
		case "chart":
			name := w.relations[attribute(node, "id")].target
			if table := chartTable(w.part(name)); table == nil {
				w.losesShape = true
			} else {
				w.below = append(w.below, table)
				w.warn(chartAsTable)
			}
			delete(w.entries, fold(name)) // Its size was counted once.
		case "wsp", "line", "oval", "roundrect": // They can be grouped with a picture, such as an arrow on a screenshot.
			if find(node, "blip imagedata txbxContent") == nil {
				w.losesShape = true
			}
			w.drawing(into, child(node, "spPr"), description) // A picture can fill the shape.
			w.drawing(into, node, description)
		case "txbxContent":
			w.boxes = append(w.boxes, node)
		case "textpath":
			addText(into, attribute(node, "string"))
		case "OLEObject":
			w.attachObject(into, node)
		case "relIds":
			name := w.relations[attribute(node, "dm")].target
			for _, line := range findAll(w.part(name), "p") {
				addText(add(into, "p"), textOf(line))
			}
			w.losesShape = true
			delete(w.entries, fold(name)) // Its size was counted once.
		default:
			w.drawing(into, node, description)
		}
	}
}

// attachObject links to an embedded file, such as a workbook.
func (w *word) attachObject(into, node *html.Node) {
	if address := w.address(attribute(node, "id")); address == "" {
		w.warn(embeddedObjects)
	} else {
		addText(into, " ")
		add(into, "img", "src", address, "alt", path.Base(address)) // What is no picture becomes a link with a warning.
	}
}

// isSpacer reports whether a picture has at most two pixels a side. Editors insert one for a gap, or as the stand-in for a shape.
func isSpacer(content []byte) bool {
	size, _, err := image.DecodeConfig(bytes.NewReader(content))
	return err == nil && max(size.Width, size.Height) <= 2
}

// reportShapes says where a converted paragraph has lost a shape.
func (w *word) reportShapes(p *html.Node) {
	const wordsMax = 8
	if words := strings.Fields(printable(textOf(p))); len(words) > 0 {
		w.place = fmt.Sprintf("%.80s", strings.Join(words[:min(len(words), wordsMax)], " "))
	}
	switch {
	case !w.losesShape || w.inMargin:
	case w.place != "":
		w.warn(shapeRemoved(w.place))
	default:
		w.warn(embeddedObjects)
	}
	w.losesShape = false
}

// reportOverlaps warns if an imported picture may have lost its marks, or a cover that is anchored too far away to be recognised.
func (w *word) reportOverlaps(body *html.Node) {
	graphics := slices.DeleteFunc(findAll(body, "drawing pict object"), func(node *html.Node) bool { return is(node.Parent, "Fallback") })
	isLayered := len(graphics) > 1 && slices.ContainsFunc(graphics, floats) || find(body, "wgp wpc group") != nil
	if isLayered && find(w.body, "img") != nil {
		w.warn(markersMoved)
	}
}
