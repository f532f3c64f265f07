package document

import (
	"bytes"
	"cmp"
	"fmt"
	"image"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// reportShape says where a shape is missing, unless it only decorates the page.
func (w *word) reportShape(shape *html.Node) {
	const placesMax = 200 // Each takes a search through the paragraphs around it.
	if isWithin(shape, "hdr ftr") {
		return
	}
	if w.shapes++; w.shapes > placesMax {
		w.warn(embeddedObjects)
		return
	}
	drawing, paragraph := shape, shape
	for drawing.Parent != nil && !is(drawing, "drawing pict object") {
		drawing = drawing.Parent
	}
	for paragraph.Parent != nil && !is(paragraph.Parent, "body sdtContent") {
		paragraph = paragraph.Parent
	}
	if is(shape, "wsp pict line") && isDecoration(shape, anchorOf(drawing), paragraph) {
		return
	}
	if words := wordsNear(paragraph); words != "" {
		w.warn(shapeRemoved(words))
	} else {
		w.warn(embeddedObjects)
	}
}

var pointingShape = regexp.MustCompile(`Arrow|Callout|Brace|Bracket|^flowChart`)

// isDecoration is true for a rule, an empty frame or cover art: a shape that neither points nor lies in front of a picture nearby.
func isDecoration(shape *html.Node, at anchor, paragraph *html.Node) bool {
	const ruleMax, bannerMin, reach = 3, 450, 3 // in points, and in paragraphs
	if slices.ContainsFunc(findAll(shape, "headEnd tailEnd stroke"), func(end *html.Node) bool {
		return cmp.Or(attribute(end, "type"), attribute(end, "endarrow"), attribute(end, "startarrow"), "none") != "none"
	}) {
		return false
	}
	if !at.isFloating && find(shape, "custGeom") != nil {
		return false // It is part of a drawing in the text.
	}
	if at.layer < 0 || at.frameY == "page" || min(at.size.X, at.size.Y) <= ruleMax || at.isFloating && at.size.X >= bannerMin {
		return true
	}
	preset := legacyPresets[strings.TrimPrefix(attribute(find(shape, "shape"), "type"), "#_x0000_t")]
	if pointingShape.MatchString(cmp.Or(attribute(find(shape, "prstGeom"), "prst"), preset)) {
		return false
	}
	for before, after, steps := paragraph, paragraph, 0; steps <= reach; steps++ {
		if find(before, "blip imagedata") != nil || find(after, "blip imagedata") != nil {
			return false
		}
		before, after = cmp.Or(before.PrevSibling, before), cmp.Or(after.NextSibling, after)
	}
	return true
}

// wordsNear returns the first words of a paragraph or of the nearest one above it, or "".
func wordsNear(paragraph *html.Node) string {
	const reach, wordsMax = 50, 8
	for steps := 0; paragraph != nil && steps < reach; paragraph, steps = paragraph.PrevSibling, steps+1 {
		var text strings.Builder
		for _, part := range findAll(paragraph, "t p br") {
			if !is(part, "t") {
				text.WriteByte(' ')
			} else if !isWithin(part, "Fallback") {
				text.WriteString(textOf(part))
			}
		}
		if words := strings.Fields(printable(text.String())); headingWord.MatchString(text.String()) {
			return fmt.Sprintf("%.80s", strings.Join(words[:min(len(words), wordsMax)], " "))
		}
	}
	return ""
}

// isSpacer reports whether a picture has at most two pixels a side. Editors insert one for a gap, or as the stand-in for a shape.
func isSpacer(content []byte) bool {
	size, _, err := image.DecodeConfig(bytes.NewReader(content))
	return err == nil && max(size.Width, size.Height) <= 2
}

// chartTable returns the values that a chart has stored, with a column for each series, or nil if there are none.
func chartTable(chart *html.Node) *html.Node {
	const rowsMax, columnsMax = 1000, 50
	all := findAll(chart, "ser")
	if len(all) == 0 || len(all) > columnsMax {
		return nil
	}
	values := func(parent *html.Node) map[int]string {
		byIndex := map[int]string{}
		for _, point := range slices.Backward(findAll(parent, "pt")) {
			byIndex[number(attribute(point, "idx"), 0)] = textOf(point)
		}
		return byIndex
	}
	table := element("table")
	header := add(table, "tr")
	var title strings.Builder
	for _, part := range findAll(child(child(chart, "chart"), "title"), "t v") {
		title.WriteString(textOf(part))
	}
	addText(add(header, "th"), title.String())
	columns := []map[int]string{values(child(all[0], "cat xVal"))}
	for _, series := range all {
		addText(add(header, "th"), textOf(find(child(series, "tx"), "v")))
		columns = append(columns, values(child(series, "val yVal")))
	}
	if len(findAll(chart, "pt")) > rowsMax {
		return nil
	}
	for at := range rowsMax {
		if slices.ContainsFunc(columns, func(column map[int]string) bool { return column[at] != "" }) {
			row := add(table, "tr")
			for _, column := range columns {
				addText(add(row, "td"), column[at])
			}
		}
	}
	if header.NextSibling == nil {
		return nil
	}
	return table
}
