package document

import (
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// splitAtBoldLines gives a short bold line a paragraph of its own if only line breaks separate it from plain text, so that it can be
// judged as a heading. Unless it has a number, it must begin its paragraph or follow an empty line.
func (w *word) splitAtBoldLines(body *html.Node) {
	const breaksMax = 200
	type part struct {
		text    string
		isPlain bool
	}
	for _, paragraph := range slices.Collect(children(body, "p")) {
		properties, parts := child(paragraph, "pPr"), []part{{}}
		style := value(properties, "pStyle")
		if find(paragraph, "br") == nil || child(properties, "numPr sectPr") != nil || w.inherited(style, "pPr", "numPr") != nil ||
			w.headingLevel(properties, style) > 0 || among(w.nameOf(style), titleStyles) || find(paragraph, "txbxContent") != nil {
			continue
		}
		var breaks []*html.Node
		for _, node := range findAll(paragraph, "t br") {
			if last, format := &parts[len(parts)-1], child(node.Parent, "rPr"); is(node, "br") {
				breaks, parts = append(breaks, node), append(parts, part{})
			} else if last.text += textOf(node); strings.Trim(textOf(node), " :\u00a0") != "" {
				last.isPlain = last.isPlain || !isOn(child(format, "b")) && !isOn(w.inherited(value(format, "rStyle"), "rPr", "b"))
			}
		}
		if len(breaks) > breaksMax || !slices.ContainsFunc(parts, func(p part) bool { return p.isPlain }) {
			continue
		}
		isHeading := func(at int) bool {
			text := oneLine(parts[at].text)
			return !parts[at].isPlain && hasHeadingWords(text) && !isLabel(text) &&
				(at == 0 || oneLine(parts[at-1].text) == "" || sectionNumber.MatchString(text))
		}
		for at, node := range slices.Backward(breaks) {
			if isHeading(at) || isHeading(at+1) {
				splitAt(paragraph, node)
			}
		}
	}
}

// splitAt replaces a node with the end of its paragraph, and moves what follows into a copy of that.
func splitAt(paragraph, node *html.Node) {
	var rest *html.Node
	for inner := node; inner != paragraph; inner = inner.Parent {
		outer := &html.Node{Type: html.ElementNode, Data: inner.Parent.Data, Attr: inner.Parent.Attr}
		if properties := child(inner.Parent, "pPr rPr"); properties != nil {
			outer.AppendChild(copyOf(properties))
		}
		if rest != nil {
			outer.AppendChild(rest)
		}
		for next := inner.NextSibling; next != nil; next = inner.NextSibling {
			remove(next)
			outer.AppendChild(next)
		}
		rest = outer
	}
	remove(node)
	paragraph.Parent.InsertBefore(rest, paragraph.NextSibling)
}

func copyOf(node *html.Node) *html.Node {
	copied := &html.Node{Type: node.Type, Data: node.Data, Attr: slices.Clone(node.Attr)}
	for inner := range node.ChildNodes() {
		copied.AppendChild(copyOf(inner))
	}
	return copied
}
