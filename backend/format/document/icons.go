package document

import (
	"bytes"
	"cmp"
	"fmt"
	"image"
	pngformat "image/png"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/image/draw"
	"golang.org/x/net/html"

	"holdfast/backend/format/budget"
)

// iconSideMax is the size in pixels up to which a picture is an icon.
const iconSideMax = 48

// shownSize returns the width or height that a page gives a picture, in whole pixels, or "".
func shownSize(picture *html.Node, side string) string {
	text := cmp.Or(styleValue(picture, side), attribute(picture, side))
	digits := strings.TrimRight(text, "pxtremin")
	size, err := strconv.ParseFloat(digits, 64)
	if err != nil {
		return ""
	}
	return fmt.Sprintf("%.0f", size*map[string]float64{"": 1, "px": 1, "pt": 4.0 / 3, "in": 96, "em": 16, "rem": 16}[text[len(digits):]])
}

var iconClass = regexp.MustCompile(`(?i)icon|\b(fa|bi|lucide|feather|twemoji)\b`)

// isIcon reports whether an svg element only decorates: it has no labels, and is small, hidden from screen readers, part of a
// control or heading, or named as an icon.
func isIcon(drawing *html.Node) bool {
	if find(drawing, "text foreignObject image") != nil {
		return false
	}
	side := max(number(shownSize(drawing, "width"), 0), number(shownSize(drawing, "height"), 0))
	if box := strings.Fields(attribute(drawing, "viewBox")); side == 0 && len(box) == 4 {
		side = max(number(box[2], 0), number(box[3], 0))
	}
	isControl := func(holder *html.Node) bool { return is(holder, "a button "+headings) }
	return side > 0 && side <= iconSideMax || attribute(drawing, "aria-hidden") == "true" ||
		slices.ContainsFunc(slices.Collect(drawing.Ancestors()), isControl) ||
		iconClass.MatchString(attribute(drawing, "class")+" "+attribute(drawing.Parent, "class")) ||
		find(drawing, "symbol") != nil && find(drawing, "use") == nil // It holds the page's icons.
}

// iconText returns the words for an svg icon: its description in brackets, or a tick or cross. One that is all of a cell is the answer
// there, so any hint counts, and it is reported if there is none.
func (d *draft) iconText(icon *html.Node) string {
	label, holder := cmp.Or(attribute(icon, "aria-label"), textOf(child(icon, "title"))), icon
	for is(holder.Parent, "span i") && oneLine(textOf(holder.Parent)) == oneLine(textOf(icon)) {
		holder = holder.Parent
		label = cmp.Or(label, attribute(holder, "aria-label"), attribute(holder, "title"))
	}
	isAnswer := is(holder.Parent, "td") && oneLine(textOf(holder.Parent)) == oneLine(textOf(icon))
	if _, symbol, _ := strings.Cut(attribute(child(icon, "use"), "href"), "#"); isAnswer {
		label = cmp.Or(label, symbol)
	}
	switch label = oneLine(label); {
	case label != "" && (isAnswer || attribute(icon, "aria-hidden") != "true" && !is(holder.Parent, "a button "+headings)):
		return "[" + label + "]"
	case isAnswer && iconSign(icon) == "":
		d.warn(iconsRemoved)
	}
	return iconSign(icon)
}

// widthInWord returns the width in pixels of the drawing that holds a picture, or "".
func widthInWord(picture *html.Node) string {
	const unitsPerPixel = 9525
	for holder := range picture.Ancestors() {
		if is(holder, "inline anchor") {
			return strconv.Itoa(number(attribute(child(holder, "extent"), "cx"), 0) / unitsPerPixel)
		}
	}
	return ""
}

// asIcon reduces a picture that its page shows as an icon, because Markdown has no sizes. A side of 0 follows from the other.
// Larger pictures keep their resolution, so that screenshots stay legible.
func (b *bitmaps) asIcon(file File, width, height int) File {
	const sourceSideMax = 2048
	if min(width, height) < 0 || width+height == 0 || max(width, height) > iconSideMax {
		return file
	}
	size, _, err := image.DecodeConfig(bytes.NewReader(file.Content))
	if err != nil || min(size.Width, size.Height) == 0 || max(size.Width, size.Height) > sourceSideMax {
		return file
	}
	width, height = cmp.Or(width, height*size.Width/size.Height, 1), cmp.Or(height, width*size.Height/size.Width, 1)
	name := fmt.Sprintf("%s-%dx%d.png", file.Path, width, height)
	if done, found := b.done[name]; found {
		return done
	}
	if max(width, height) > iconSideMax || size.Width < 2*width || b.croppedPixels+size.Width*size.Height > croppedPixelsMax {
		return file
	}
	b.croppedPixels += size.Width * size.Height
	picture, err := budget.DecodePicture(file.Content)
	if err != nil {
		return file
	}
	icon := image.NewRGBA(image.Rect(0, 0, width, height))
	draw.BiLinear.Scale(icon, icon.Rect, picture, picture.Bounds(), draw.Src, nil)
	var out bytes.Buffer
	if pngformat.Encode(&out, icon) != nil {
		return file
	}
	b.done[name] = File{name, out.Bytes()}
	return b.done[name]
}
