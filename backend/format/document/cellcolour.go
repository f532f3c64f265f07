package document

import (
	"cmp"
	"encoding/hex"
	"image/color"
	"regexp"
	"strings"

	"golang.org/x/image/colornames"
	"golang.org/x/net/html"
)

var (
	fillStyle  = regexp.MustCompile(`background(?:-color)?:([^;]*)`)
	fillClass  = regexp.MustCompile(`\b(?:bg|table|highlight)-(#?\w+)`)
	colourWord = regexp.MustCompile(`rgba?\((\d+),(\d+),(\d+)|#?\w+`)
	// statusColours are the colours that Bootstrap names by their meaning.
	statusColours = map[string]string{"success": "green", "warning": "orange", "danger": "red"}
)

// hueOf returns the colour with which an element is filled. It returns zero for grey, which only structures a table.
func hueOf(node *html.Node) color.NRGBA {
	const spreadMin = 16 // between the strongest and the weakest of red, green and blue
	fills := []string{attribute(node, "bgcolor"), attribute(node, "data-highlight-colour")}
	for _, found := range append(fillStyle.FindAllStringSubmatch(styleOf(node), 3),
		fillClass.FindAllStringSubmatch(attribute(node, "class"), 3)...) {
		fills = append(fills, found[1])
	}
	for _, word := range colourWord.FindAllStringSubmatch(strings.Join(fills, " "), 20) {
		c := hexColour(cmp.Or(statusColours[word[0]], word[0]))
		if word[1] != "" {
			c = color.NRGBA{uint8(number(word[1], 0)), uint8(number(word[2], 0)), uint8(number(word[3], 0)), 255}
		}
		if max(c.R, c.G, c.B)-min(c.R, c.G, c.B) >= spreadMin {
			return c
		}
	}
	return color.NRGBA{}
}

// reportColours warns if a cell below the first row shows only a colour or a coloured dot. A colour that the row's first text also has
// belongs to the row, and an empty row only separates others.
func (d *draft) reportColours(row *html.Node) {
	var labelled *html.Node
	for cell := range children(row, "td th") {
		if labelled == nil && !isBlank(cell) {
			labelled = cell
		}
	}
	if labelled == nil || previousElement(row) == nil && previousElement(row.Parent) == nil || is(row.Parent, "thead") {
		return
	}
	band := hueOf(labelled)
	for cell := range children(row, "td") {
		if !isBlank(cell) || find(cell, "svg input") != nil {
			continue
		}
		for _, part := range append(findAll(cell, "span div i"), cell) {
			if hue := hueOf(part); hue != (color.NRGBA{}) && hue != band {
				d.warn(coloursRemoved)
			}
		}
	}
}

// hexColour parses a colour such as "#c00", "C00000" or "red". It returns zero for anything else.
func hexColour(text string) color.NRGBA {
	text, _, _ = strings.Cut(strings.TrimPrefix(text, "#"), " ")
	if named, isName := colornames.Map[strings.ToLower(text)]; isName {
		return color.NRGBA(named)
	}
	if len(text) == 3 {
		text = string([]byte{text[0], text[0], text[1], text[1], text[2], text[2]})
	}
	if channels, err := hex.DecodeString(text); err == nil && len(channels) == 3 {
		return color.NRGBA{channels[0], channels[1], channels[2], 255}
	}
	return color.NRGBA{}
}
