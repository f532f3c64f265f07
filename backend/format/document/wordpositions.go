package document

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"golang.org/x/net/html"

	"holdfast/backend/format/sketch"
)

const (
	unitsPerPoint = 12700 // of drawings
	twipsPerPoint = 20    // of paragraphs and pages
)

// pageLayout estimates where Word shows the drawings of a document, on one endless page. Word stores a shape's position only relative to a
// paragraph, and not relative to the picture that it marks. Lengths are in points, with x from the left margin.
type pageLayout struct {
	*word
	figures    []*figure
	sections   []*html.Node // the current one and those after it
	floats     []sketch.Box // those that the text still has to avoid
	y          float64
	gap        float64 // the space after the last paragraph, which is included in y
	doubt      float64 // how far y may have strayed; the difference between two values is what counts
	paragraphs int
}

// column is the horizontal room of a page or cell.
type column struct{ left, width float64 }

func twips(node *html.Node, name string, otherwise int) float64 {
	return float64(number(attribute(node, name), otherwise)) / twipsPerPoint
}

func pointIn(node *html.Node, x, y string) sketch.Point {
	return sketch.Point{X: float64(number(attribute(node, x), 0)), Y: float64(number(attribute(node, y), 0))}.Times(1.0 / unitsPerPoint)
}

// figuresOf returns the pictures and shapes of a document at their positions.
func (w *word) figuresOf(body *html.Node) []*figure {
	page := pageLayout{word: w, sections: append(findAll(body, "sectPr"), nil)}
	for _, node := range w.parts(body) {
		page.block(node, page.margins())
		if child(child(node, "pPr"), "sectPr") != nil && len(page.sections) > 1 {
			page.sections = page.sections[1:]
			page.turn()
		}
	}
	return page.figures
}

func (p *pageLayout) paper() column {
	return column{-twips(child(p.sections[0], "pgMar"), "left", 1440), twips(child(p.sections[0], "pgSz"), "w", 12240)}
}

func (p *pageLayout) margins() column {
	return column{0, p.paper().width + p.paper().left - twips(child(p.sections[0], "pgMar"), "right", 1440)}
}

// turn leaves so much room that nothing on the last page reaches the next.
func (p *pageLayout) turn() { p.y += 1000 }

func (p *pageLayout) block(node *html.Node, in column) {
	if is(node, "p") {
		p.paragraph(node, in)
	}
	const padding = 5.4
	grid := slices.Collect(children(child(node, "tblGrid"), "gridCol"))
	for row := range children(node, "tr") {
		top, bottom, left, rest := p.y, p.y+twips(child(child(row, "trPr"), "trHeight"), "val", 0), in.left, grid
		for cell := range children(row, "tc") {
			width := 0.0
			for span := number(value(child(cell, "tcPr"), "gridSpan"), 1); span > 0 && len(rest) > 0; span, rest = span-1, rest[1:] {
				width += twips(rest[0], "w", 0)
			}
			p.y, p.gap = top, 0
			for _, inner := range p.parts(cell) {
				p.block(inner, column{left + padding, cmp.Or(width, in.width) - 2*padding})
			}
			left, bottom = left+width, max(bottom, p.y)
			p.doubt += linePoints
		}
		p.y, p.gap = bottom, 0
	}
}

// setting returns the element that sets an attribute of a paragraph's property: its own, its style's or the document's default.
func (p *pageLayout) setting(properties *html.Node, property, name string) *html.Node {
	style := cmp.Or(value(properties, "pStyle"), p.defaultStyle)
	candidates := []*html.Node{child(properties, property), child(child(p.levelOf(properties, style), "pPr"), property)}
	for depth := 0; depth < inheritanceMax && p.styles[style] != nil; depth++ {
		candidates, style = append(candidates, child(child(p.styles[style], "pPr"), property)), value(p.styles[style], "basedOn")
	}
	for _, node := range append(candidates, child(p.defaultParagraph, property)) {
		if attribute(node, name) != "" {
			return node
		}
	}
	return nil
}

// levelOf returns the definition of a list item's level, which holds its indentation, or nil.
func (p *pageLayout) levelOf(properties *html.Node, style string) *html.Node {
	numbering := cmp.Or(child(properties, "numPr"), p.inherited(style, "pPr", "numPr"))
	return atLevel(p.definitions[value(p.lists[value(numbering, "numId")], "abstractNumId")], "lvl", number(value(numbering, "ilvl"), 0))
}

// piece is a word or a picture within a line.
type piece struct {
	size    sketch.Point
	drawing *html.Node
	isText  bool // its width is a guess
	isBreak bool
}

// stretch is the part of a paragraph that is on one page. Its floating drawings refer to its own top.
type stretch struct {
	pieces []piece
	floats []*html.Node
}

func (p *pageLayout) paragraph(node *html.Node, in column) {
	properties := child(node, "pPr")
	length := func(property, name string) float64 { return twips(p.setting(properties, property, name), name, 0) }
	style := cmp.Or(value(properties, "pStyle"), p.defaultStyle)
	ofMark := cmp.Or(value(child(properties, "rPr"), "sz"), attribute(p.inherited(style, "rPr", "sz"), "val"), p.defaultSize)
	fontSize := float64(cmp.Or(p.halfPoints(node, style), number(ofMark, 20))) / 2
	indent := cmp.Or(length("ind", "left"), length("ind", "start"))
	room := column{in.left + indent, in.width - indent - cmp.Or(length("ind", "right"), length("ind", "end"))}
	share := alignments[attribute(p.setting(properties, "jc", "val"), "val")]
	offset, before := length("ind", "firstLine"), max(length("spacing", "before")-p.gap, 0)
	if p.levelOf(properties, style) == nil { // A list's label fills the hanging indentation.
		offset -= length("ind", "hanging")
	}
	for page, part := range p.stretches([]stretch{{}}, node, fontSize) {
		if p.paragraphs++; page > 0 {
			p.turn()
		}
		for _, drawing := range part.floats {
			p.float(drawing, in)
		}
		p.y += before
		for pieces, isFirst := part.pieces, true; isFirst || len(pieces) > 0; isFirst = false {
			count, width := 0, offset
			for count < len(pieces) && (count == 0 || !pieces[count-1].isBreak && width+pieces[count].size.X <= room.width+1) {
				count, width = count+1, width+pieces[count].size.X
			}
			p.line(pieces[:count], room.left+offset+share*max(room.width-width, 0), in, fontSize, p.setting(properties, "spacing", "line"))
			if pieces = pieces[count:]; count > 0 {
				offset, before = 0, 0
			}
			if len(pieces) > 0 && pieces[0].isText {
				p.doubt += fontSize
			}
		}
	}
	p.gap = length("spacing", "after")
	isClose := isOn(cmp.Or(child(properties, "contextualSpacing"), p.inherited(style, "pPr", "contextualSpacing")))
	if isClose && value(child(node.NextSibling, "pPr"), "pStyle") == value(properties, "pStyle") {
		p.gap = 0
	}
	p.y, p.doubt = p.y+p.gap, p.doubt+1
}

// stretches appends the content of a paragraph to the last stretch, and begins a new one where Word has noted a new page.
func (p *pageLayout) stretches(found []stretch, parent *html.Node, fontSize float64) []stretch {
	const tabPoints = 36
	for _, node := range p.parts(parent) {
		switch last := &found[len(found)-1]; {
		case is(node, "lastRenderedPageBreak") && last.pieces == nil:
			found = slices.Insert(found, len(found)-1, stretch{})
		case is(node, "lastRenderedPageBreak") || is(node, "br") && attribute(node, "type") == "page":
			found = append(found, stretch{})
		case is(node, "t"):
			for text := range strings.SplitAfterSeq(textOf(node), " ") {
				last.pieces = append(last.pieces, piece{size: sketch.Point{X: fontSize * widthInEms(text)}, isText: text != ""})
			}
		case is(node, "tab"):
			last.pieces = append(last.pieces, piece{size: sketch.Point{X: tabPoints}, isText: true})
		case is(node, "br"):
			last.pieces = append(last.pieces, piece{isBreak: true})
		case !is(node, "drawing pict object"):
			found = p.stretches(found, node, fontSize)
		case anchorOf(node).isFloating:
			last.floats = append(last.floats, node)
		default:
			last.pieces = append(last.pieces, piece{size: anchorOf(node).size, drawing: node})
		}
	}
	return found
}

func widthInEms(text string) (width float64) {
	for _, char := range text {
		switch {
		case char == ' ':
			width += 0.23
		case isWide(char):
			width++
		default:
			width += 0.5
		}
	}
	return width
}

// line places the pictures of one line, which begins at x, and moves on to the next.
func (p *pageLayout) line(pieces []piece, x float64, in column, fontSize float64, spacing *html.Node) {
	const lineShare = 1.22 // of the font's size, in Calibri and Aptos
	const floatsMax = 20   // beside one line
	natural, tallest, widest := lineShare*fontSize, 0.0, float64(linePoints)
	for _, each := range pieces {
		tallest, widest = max(tallest, each.size.Y), max(widest, each.size.X)
	}
	height, above := max(natural, tallest), 0.0
	if grid := child(p.sections[0], "docGrid"); among(attribute(grid, "type"), "lines linesAndChars") && twips(grid, "linePitch", 0) > 0 {
		natural = twips(grid, "linePitch", 0)
		height = math.Ceil(height/natural) * natural
		above = (height - tallest) / 2
	}
	switch set := twips(spacing, "line", 240); attribute(spacing, "lineRule") {
	case "exact", "atLeast":
		height = max(set, tallest)
	default:
		height += natural * (set*twipsPerPoint/240 - 1)
	}
	p.floats = slices.DeleteFunc(p.floats[max(len(p.floats)-floatsMax, 0):], func(b sketch.Box) bool { return b.Max.Y <= p.y })
	for _, b := range p.floats {
		if b.Min.Y < p.y+height && max(b.Min.X-in.left, in.left+in.width-b.Max.X) < widest+linePoints {
			p.y = max(p.y, b.Max.Y)
		}
	}
	doubt := 0.0
	for _, each := range pieces {
		if each.isText {
			doubt += each.size.X / 5
		} else if each.drawing != nil {
			p.add(each.drawing, sketch.BoxAt(sketch.Point{X: x, Y: p.y + above + tallest - each.size.Y}, each.size), anchor{}, doubt)
		}
		x += each.size.X
	}
	p.y += height
}

// float places a drawing that is anchored to the paragraph at y.
func (p *pageLayout) float(drawing *html.Node, in column) {
	at, within := anchorOf(drawing), in
	if among(at.frameX, "page leftMargin left-margin-area") && in == p.margins() {
		within = p.paper()
	}
	corner := sketch.Point{X: within.left + at.offset.X + at.align*(within.width-at.size.X), Y: p.y + at.offset.Y}
	if at.isOnPage() { // It can only be compared with others that refer to the same page.
		corner.Y = -10_000*float64(p.paragraphs) + at.offset.Y
		if at.frameY == "margin" {
			corner.Y += twips(child(p.sections[0], "pgMar"), "top", 1440)
		}
	}
	box := sketch.BoxAt(corner, at.size)
	p.add(drawing, box, at, 0)
	if at.takesLines {
		box.Min.X, box.Max.X = in.left, in.left+in.width
	}
	if at.displaces {
		p.floats = append(p.floats, box)
	}
}

func (p *pageLayout) add(drawing *html.Node, box sketch.Box, at anchor, ownDoubt float64) {
	for _, f := range p.figuresIn(drawing, box) {
		f.drawing, f.anchor, f.doubt, f.ownDoubt = drawing, at, p.doubt, ownDoubt
		p.figures = append(p.figures, f)
	}
}

// anchor says where a drawing is, and how the text runs around it.
type anchor struct {
	size, offset          sketch.Point
	frameX, frameY        string  // what the offset refers to
	align                 float64 // the share of the free width that lies to its left
	layer                 int     // below 0 it is behind the text, and above 0 in front of it
	isFloating            bool
	displaces, takesLines bool // text avoids it, or even the whole width beside it
}

// isOnPage reports whether a drawing's height refers to the page instead of its paragraph.
func (at anchor) isOnPage() bool { return !among(cmp.Or(at.frameY, "text"), "paragraph line text") }

func anchorOf(drawing *html.Node) anchor {
	holder := child(drawing, "inline anchor")
	if holder == nil {
		return legacyAnchorOf(drawing)
	}
	at := anchor{size: pointIn(child(holder, "extent"), "cx", "cy"), isFloating: is(holder, "anchor")}
	if !at.isFloating {
		return at
	}
	horizontal, vertical := find(holder, "positionH"), find(holder, "positionV")
	offset := func(position *html.Node) float64 {
		return float64(number(textOf(child(position, "posOffset")), 0)) / unitsPerPoint
	}
	at.offset, at.align = sketch.Point{X: offset(horizontal), Y: offset(vertical)}, alignments[textOf(child(horizontal, "align"))]
	at.frameX, at.frameY = attribute(horizontal, "relativeFrom"), attribute(vertical, "relativeFrom")
	at.displaces, at.takesLines = child(holder, "wrapNone") == nil, child(holder, "wrapTopAndBottom") != nil
	if at.layer = 1 + number(attribute(holder, "relativeHeight"), 0); attribute(holder, "behindDoc") == "1" && !at.displaces {
		at.layer -= 1 << 30
	}
	return at
}

var alignments = map[string]float64{"center": 0.5, "ctr": 0.5, "right": 1, "end": 1, "b": 1}
