package document

import (
	"cmp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// isSavedByWord is also true for Confluence's "Export to Word".
func isSavedByWord(root *html.Node) bool {
	return attribute(find(root, "html"), "xmlns:w") != "" || find(root, ".MsoNormal") != nil
}

// readWordPage recognises the title and comments of a page that Word saved.
func (d *draft) readWordPage() {
	if title := find(d.body, ".MsoTitle"); title != nil {
		d.Title, title.Data = textOf(title), "h1"
	}
	for _, comment := range findAll(d.body, ".msocomtxt .MsoCommentReference .msocomoff") {
		d.warn(commentsRemoved)
		d.omit(comment)
	}
}

// omitCovered leaves out the pictures that a shape may cover in a page that Word saved. Each shape is a floating picture there.
func (d *draft) omitCovered(f *folder, root *html.Node) {
	var layers []*layer
	isFromWord, paragraph, words, places := isSavedByWord(root), 0, "", map[*html.Node]string{}
	for _, node := range findAll(d.body, "p tr img "+headings) {
		if !is(node, "img") {
			if !isBlank(node) && !isWithin(node.Parent, "tr") {
				paragraph, words = paragraph+1, cmp.Or(startOf(node), words)
			}
			continue
		}
		l := &layer{pictures: []*html.Node{node}, paragraph: paragraph}
		for holder := range node.Ancestors() {
			isPlaced := is(holder, "span") && among(styleValue(holder, "position"), "absolute relative")
			order := styleValue(holder, "z-index")
			if isPlaced && (isFromWord && order != "" || styleValue(holder, "mso-ignore") == "vglayout") {
				l.height, l.isOpaque = heightOf(order, false), !onlyPoints(holder)
				d.warn(markersMoved)
			}
		}
		layers, places[node] = append(layers, l), words
	}
	for _, picture := range slices.Backward(coveredIn(layers)) {
		f.used[f.locate(d, cleanAddress(attribute(picture, "src"))).Path] = true // Nobody should be advised to attach it.
		d.reportCovered(places[picture])
		remove(picture)
	}
}

// onlyPoints reports whether a floating picture is known to show no opaque shape. Word keeps the shapes in a comment before it.
func onlyPoints(holder *html.Node) bool {
	for node := holder.PrevSibling; node != nil && node.Type != html.ElementNode; node = node.PrevSibling {
		if markup, isVML := strings.CutPrefix(node.Data, "[if gte vml 1]>"); isVML {
			shapes, err := parseXML("<pict>" + strings.TrimSuffix(markup, "<![endif]") + "</pict>")
			return err == nil && !slices.ContainsFunc(slices.Collect(shapes.Descendants()), isOpaque)
		}
	}
	return false
}
