package document

import (
	"bytes"
	"cmp"
	"encoding/xml"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"

	"holdfast/backend/format/budget"
)

const svgNamespace = "http://www.w3.org/2000/svg"

// svgTag returns the range of the start tag of an SVG file's root. It returns 0, 0 for anything that a browser would not show as SVG.
func svgTag(content []byte) (from, to int) {
	if !bytes.HasPrefix(bytes.TrimLeft(content, "\ufeff \t\r\n"), []byte("<")) {
		return 0, 0
	}
	decoder, err := budget.NewXMLDecoder(content)
	if err != nil {
		return 0, 0
	}
	decoder.Strict, decoder.Entity = false, map[string]string{"ns_svg": svgNamespace} // Illustrator declares it.
	decoder.CharsetReader = func(_ string, from io.Reader) (io.Reader, error) { return from, nil }
	for {
		from = int(decoder.InputOffset())
		token, err := decoder.Token()
		root, isStart := token.(xml.StartElement)
		if root.Name == (xml.Name{Space: svgNamespace, Local: "svg"}) {
			return from, int(decoder.InputOffset())
		} else if isStart || err != nil {
			return 0, 0
		}
	}
}

func isSVG(content []byte) bool {
	_, to := svgTag(content)
	return to > 0
}

var sizeInTag = regexp.MustCompile(`\s(width|height)\s*=\s*("[^"]*"|'[^']*')`)

// showableSVG gives an SVG file the extension by which its type is known. If the page shows it as an icon, it also gets that size,
// because Markdown has no sizes. A side of 0 follows from the other. Other files are returned unchanged.
func showableSVG(file File, width, height int) File {
	from, to := svgTag(file.Content)
	if to == 0 {
		return file
	}
	tag := string(file.Content[from:to])
	if side := max(width, height); side > 0 && side <= iconSideMax && strings.Contains(tag, "viewBox") {
		size := fmt.Sprintf(` width="%d"`, width)
		if width <= 0 {
			size = fmt.Sprintf(` height="%d"`, height)
		}
		tag = sizeInTag.ReplaceAllString(tag, "")
		end := len(strings.TrimRight(tag, "/>"))
		return File{
			fmt.Sprintf("%s-%dx%d.svg", strings.TrimSuffix(file.Path, ".svg"), width, height),
			slices.Concat(file.Content[:from], []byte(tag[:end]+size+tag[end:]), file.Content[to:]),
		}
	}
	if extension(file.Path) != ".svg" {
		file.Path += ".svg"
	}
	return file
}

// copyDrawing makes a picture of an svg element. Its labels become the description, where search finds them.
func (d *draft) copyDrawing(into, drawing *html.Node) {
	description := describeDrawing(drawing)
	file := cloneAsXML(drawing)
	if slices.ContainsFunc(findAll(file, "image"), func(picture *html.Node) bool {
		return !strings.HasPrefix(attribute(picture, "href"), "data:") // A picture cannot load another.
	}) {
		d.warn(embeddedObjects)
	}
	if find(file, "style") == nil && slices.ContainsFunc(slices.Collect(file.Descendants()), func(part *html.Node) bool {
		return hasAttribute(part, "class")
	}) {
		d.warn(drawingUnstyled)
	}
	setAttribute(file, "style", "background:#fff;"+attribute(file, "style")) // Dark lines stay visible in a dark theme.
	setSize(file)
	setAttribute(file, "xmlns", svgNamespace)
	setAttribute(file, "xmlns:xlink", "http://www.w3.org/1999/xlink")
	var content bytes.Buffer
	if html.Render(&content, file) != nil {
		d.warn(embeddedObjects)
		return
	}
	name := fmt.Sprintf("drawing-%d.svg", d.ordinalOf(content.Bytes()))
	d.embedded[delimiter+name] = File{within(d.Path, name), content.Bytes()} // No file beside the page has this address.
	add(add(into, "p"), "img", "src", delimiter+name, "alt", description)
}

// describeDrawing returns a drawing's title and its labels, each once.
func describeDrawing(drawing *html.Node) string {
	const runesMax = 2000 // The search in attachments finds the rest.
	texts := []string{cmp.Or(attribute(drawing, "aria-label"), textOf(child(drawing, "title"))), textOf(child(drawing, "desc"))}
	for _, label := range findAll(drawing, "text foreignObject") {
		if is(label.Parent, "switch") && is(previousElement(label), "foreignObject") { // It is a shortened substitute.
			continue
		}
		var text strings.Builder
		for part := range label.ChildNodes() {
			if is(part, "br "+lineElements) || attribute(part, "x")+attribute(part, "dy") != "" {
				text.WriteByte(' ')
			}
			text.WriteString(textOf(part))
		}
		texts = append(texts, text.String())
	}
	var labels []string
	seen := map[string]bool{"": true}
	for _, text := range texts {
		if text = oneLine(text); !seen[text] {
			seen[text], labels = true, append(labels, text)
		}
	}
	return fmt.Sprintf("%.*s", runesMax, strings.Join(labels, "; "))
}

// xmlName matches the names that are valid in XML without a declaration of their prefix.
var xmlName = regexp.MustCompile(`^[A-Za-z_][\w.-]*$`)

// cloneAsXML copies an element without its scripts, and without what HTML tolerates but would keep a browser from showing an SVG file.
func cloneAsXML(node *html.Node) *html.Node {
	clone := &html.Node{Type: html.ElementNode, Data: node.Data, Namespace: "svg"} // With a namespace, all text is escaped.
	for _, a := range node.Attr {
		if xmlName.MatchString(a.Key) && a.Namespace != "xmlns" && a.Key != "xmlns" && !strings.HasPrefix(a.Key, "on") {
			a.Val = printable(a.Val)
			clone.Attr = append(clone.Attr, a)
		}
	}
	if is(node.Parent, "foreignObject") && !is(node, "svg") {
		setAttribute(clone, "xmlns", "http://www.w3.org/1999/xhtml")
	}
	for inner := range node.ChildNodes() {
		if isText(inner) {
			addText(clone, printable(inner.Data))
		} else if inner.Type == html.ElementNode && xmlName.MatchString(inner.Data) && !is(inner, "script") {
			clone.AppendChild(cloneAsXML(inner))
		}
	}
	return clone
}

// setSize gives a drawing that fills the width of its page a size of its own, without which a picture can shrink to nothing.
func setSize(file *html.Node) {
	const widthMin = 600
	box := strings.Fields(strings.ReplaceAll(attribute(file, "viewBox"), ",", " "))
	if len(box) != 4 {
		return
	}
	boxWidth, _ := strconv.ParseFloat(box[2], 64) // It is 0 if it is malformed.
	boxHeight, _ := strconv.ParseFloat(box[3], 64)
	if boxWidth <= 0 || boxHeight <= 0 {
		return
	}
	width := cmp.Or(float64(number(shownSize(file, "width"), 0)),
		float64(number(shownSize(file, "height"), 0))*boxWidth/boxHeight, max(boxWidth, widthMin))
	setAttribute(file, "width", fmt.Sprintf("%.0f", width))
	setAttribute(file, "height", fmt.Sprintf("%.0f", width*boxHeight/boxWidth))
}
