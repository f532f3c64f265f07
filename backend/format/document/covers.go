package document

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"
)

// Authors hide passwords in screenshots under shapes, which are not drawn. Only a page layout could tell what a shape really covers, so
// these rules err on the safe side.

// coverReach is the number of paragraphs before and after its own that a floating object may cover. Empty ones do not count.
const coverReach = 3

// layer is a drawing or picture of a Word document.
type layer struct {
	pictures  []*html.Node
	paragraph int
	height    float64 // below 0 behind the text, 0 within it, and above 0 in front of it
	isOpaque  bool
}

// heightOf returns the height of a floating object from its place in Word's stacking order.
func heightOf(order string, isBehindText bool) float64 {
	const textDistance = 1 << 40
	height, _ := strconv.ParseFloat(order, 64) // Without an order, later objects lie on earlier ones.
	if isBehindText || height < 0 {
		return height - textDistance
	}
	return height + textDistance
}

// coveredIn returns the pictures that have an opaque floating layer nearby and in front of them.
func coveredIn(layers []*layer) (covered []*html.Node) {
	slices.SortStableFunc(layers, func(a, b *layer) int { return cmp.Compare(a.height, b.height) })
	isReached := map[int]bool{}
	for _, l := range slices.Backward(layers) {
		if isReached[l.paragraph] {
			covered = append(covered, l.pictures...)
		}
		for at := l.paragraph - coverReach; l.isOpaque && l.height != 0 && at <= l.paragraph+coverReach; at++ {
			isReached[at] = true
		}
	}
	return covered
}

// markCovered notes the pictures in the body or a note that something may cover.
func (w *word) markCovered(root *html.Node) {
	var layers []*layer
	var covered []*html.Node
	paragraph := 0
	visitShown(root, func(node *html.Node) bool {
		if is(node, "p tr") && !isWithin(node.Parent, "tr") && find(node, "t blip imagedata") != nil { // A row's cells are side by side.
			paragraph++
		}
		if !is(node, "drawing pict object contentPart") {
			return true
		}
		l, coveredInGroup := layerOf(node, paragraph)
		layers, covered = append(layers, l), append(covered, coveredInGroup...)
		return false
	})
	for _, picture := range append(covered, coveredIn(layers)...) {
		w.covered[picture] = true
	}
}

// visitShown visits a node and, if visit returns true, what Word shows of its content.
func visitShown(node *html.Node, visit func(*html.Node) bool) {
	if is(node, "AlternateContent") {
		node = alternativeIn(node)
	}
	if node != nil && !is(node, "del moveFrom") && visit(node) {
		for inner := range node.ChildNodes() {
			visitShown(inner, visit)
		}
	}
}

// layerOf describes a drawing, and returns the pictures that a later member of its group or canvas may cover.
func layerOf(drawing *html.Node, paragraph int) (l *layer, covered []*html.Node) {
	l = &layer{paragraph: paragraph}
	isGroup := find(drawing, "wgp wpc group") != nil
	visitShown(drawing, func(node *html.Node) bool {
		if isOpaque(node) {
			if l.isOpaque = true; isGroup {
				covered, l.pictures = append(covered, l.pictures...), nil
			}
		}
		if is(node, "blip imagedata") {
			l.pictures = append(l.pictures, node)
		}
		return true
	})
	if floats(drawing) || is(drawing, "contentPart") {
		anchor := child(drawing, "anchor")
		order := cmp.Or(attribute(anchor, "relativeHeight"), styleValue(child(drawing, legacyShapes), "z-index"))
		isBehindText := among(attribute(anchor, "behindDoc"), "1 true") || strings.HasPrefix(order, "-")
		if l.pictures == nil { // VML and DrawingML may count differently, so a shape is the highest on its side of the text.
			order = "1e10"
		}
		l.height = heightOf(order, isBehindText)
	}
	return l, covered
}

var (
	// pointerShape matches the names of DrawingML's lines and arrows.
	pointerShape = regexp.MustCompile(`^line(Inv)?$|Connector\d$|Arrow$`)
	// legacyPointer matches the numbers of VML's lines, connectors, arrows and brackets, and that of an empty canvas.
	legacyPointer = regexp.MustCompile(`^(#_x0000_t)?(13|20|3[2-9]|40|6[6-9]|70|75|76|8[5-9]|9[0134]|99|10[1-5]|18[56])$`)
)

// isOpaque reports whether an element of a drawing can hide what is below it: a picture, a chart, ink, or a filled shape that is no arrow.
func isOpaque(node *html.Node) bool {
	const clearShare = 0.5 // Text can be read through a fill that is at most this opaque.
	isClear := func(opacity string, whole float64) bool {
		share, isGiven := shareOf(opacity, whole)
		return isGiven && share <= clearShare
	}
	switch {
	case is(node, "wsp"):
		properties := child(node, "spPr")
		fill := child(properties, "noFill solidFill gradFill pattFill blipFill grpFill")
		if pointerShape.MatchString(attribute(child(properties, "prstGeom"), "prst")) || is(fill, "noFill") {
			return false
		} else if fill == nil {
			return number(attribute(child(child(node, "style"), "fillRef"), "idx"), 0) > 0
		}
		return !is(fill, "solidFill") || !isClear(attribute(find(fill, "alpha"), "val"), 100_000)
	case is(node, "shape rect roundrect oval polyline"):
		fill := child(node, "fill")
		return !legacyPointer.MatchString(cmp.Or(attribute(node, "spt"), attribute(node, "type"))) &&
			!among(cmp.Or(attribute(fill, "on"), attribute(node, "filled")), "f false") && !isClear(attribute(fill, "opacity"), 1)
	}
	return is(node, "blip imagedata chart relIds contentPart ink")
}

// reportCovered says that a picture was left out, at or below some words.
func (d *draft) reportCovered(words string) {
	d.warn(pictureCovered(cmp.Or(words, path.Base(d.Path))))
}
