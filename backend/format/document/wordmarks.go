package document

import (
	"cmp"
	"fmt"
	"image"
	"math"
	"path"
	"slices"
	"strings"

	"golang.org/x/net/html"

	"holdfast/backend/format/sketch"
)

const (
	figuresMax  = 3000 // in a document; they are compared in pairs
	sketchedMax = 2000 // the points that a side of a drawn picture may have
	doubtMax    = 6    // the points by which a mark may be out of place without a warning
	markerMax   = 72   // the points that a side of an icon has at most
	// sketched is the attribute of a picture that holds the address of its version with marks.
	sketched = "<sketched>"
)

// drawMarks replaces each picture that has arrows, frames, labels or icons on it with one that includes them, and makes a picture of
// shapes that connectors join. The text of a label also stays in the document, unless it is only a number or letter.
func (w *word) drawMarks(body *html.Node) {
	if find(body, "anchor wgp wpc pict") == nil {
		return
	}
	w.theme = find(w.part(w.related("theme")), "clrScheme")
	figures := slices.DeleteFunc(w.figuresOf(body), func(f *figure) bool { return !f.isDrawable() })
	if len(figures) > figuresMax {
		return
	}
	slices.SortStableFunc(figures, func(a, b *figure) int { return cmp.Compare(a.layer, b.layer) })
	for _, scene := range scenesOf(w.withoutCoveredText(figures)) {
		w.drawScene(scene)
	}
	for at, f := range figures {
		isLeft := f.picture != nil && f.node.Parent != nil && attribute(f.picture, sketched) == ""
		if isLeft && f.isMarker() && slices.ContainsFunc(figures[:at], f.mayLieOn) {
			w.warn(markersMoved)
		}
	}
}

// mayLieOn reports whether a figure can be on a larger picture. The height of one that is placed on the page cannot be compared with that
// of the text, so a picture in a paragraph nearby counts.
func (f *figure) mayLieOn(other *figure) bool {
	own, doubt := f.Box, f.doubtBeside(other)
	if f.isOnPage() != other.isOnPage() && doubt <= linePoints {
		own.Min.Y, own.Max.Y = other.Box.Min.Y, other.Box.Max.Y
	}
	return other.picture != nil && other.Box.Area() > 2*f.Box.Area() && doubt <= markerMax && own.Grown(doubt).Overlap(other.Box) > 0
}

// withoutCoveredText removes the text boxes that an opaque picture hides, such as those of an earlier cover.
func (w *word) withoutCoveredText(figures []*figure) (visible []*figure) {
	const shareMin = 0.9
	opaque := map[*figure]bool{}
	for at, f := range figures {
		covers := func(over *figure) bool {
			if over.picture == nil || f.doubtBeside(over) > 0 || f.Box.Overlap(over.Box) <= shareMin*f.Box.Area() {
				return false
			}
			if _, isKnown := opaque[over]; !isKnown {
				picture, canTell := w.decodedPicture(over).(interface{ Opaque() bool })
				opaque[over] = canTell && picture.Opaque()
			}
			return opaque[over]
		}
		if f.Label.Text != "" && slices.ContainsFunc(figures[at+1:], covers) {
			w.warn(hiddenText)
			w.removeFigure(f)
		} else {
			visible = append(visible, f)
		}
	}
	return visible
}

func (w *word) decodedPicture(f *figure) image.Image {
	return w.bitmaps.decoded(w.bitmaps.showable(w.embedded[w.address(pictureID(f.picture))]), cropOf(f.picture))
}

// isDrawable is false for a rare figure, an icon within a line, and a box with more than a label in it.
func (f *figure) isDrawable() bool {
	const labelBytesMax = 600
	if size := f.Box.Size(); f.picture != nil {
		return min(size.X, size.Y) > 0 && (f.isFloating || max(size.X, size.Y) > iconSideMax || find(f.drawing, "wgp wpc group") != nil)
	}
	return f.Paths != nil && len(f.Label.Text) <= labelBytesMax && find(f.text, "tbl drawing pict") == nil && find(f.node, "blip") == nil
}

// reaches reports whether a figure is an arrow or line that begins or ends at another. A plain line beside a picture is only a rule.
func (f *figure) reaches(other *figure) bool {
	const gapMax = 6
	area := other.Bounds().Grown(1)
	if other.picture == nil { // The parts of a diagram are anchored to many paragraphs.
		area = area.Grown(min(f.doubtBeside(other), linePoints))
	}
	if strings.HasSuffix(f.preset, "Arrow") || strings.Contains(f.preset, "Callout") {
		return f.Bounds().Overlap(area.Grown(gapMax/2)) > 0
	}
	isLine := f.StartArrow || f.EndArrow || strings.Contains(f.preset, "Connector") || f.preset == "line" && other.picture == nil
	if !isLine || f.picture != nil || len(f.Paths[0].Points) == 0 {
		return false
	}
	points := f.Paths[0].Points
	return slices.ContainsFunc([]sketch.Point{points[0], points[len(points)-1]}, func(end sketch.Point) bool {
		return sketch.BoxAt(f.Place(end), sketch.Point{}).Grown(gapMax).Overlap(area) > 0
	})
}

// doubtBeside returns by how many points a figure may be out of place against another.
func (f *figure) doubtBeside(other *figure) float64 {
	if f.drawing == other.drawing {
		return 0
	}
	return math.Abs(f.doubt-other.doubt) + f.ownDoubt + other.ownDoubt
}

// shareOn returns the share of a figure that lies on a picture below it, or 0 if it is no mark. A large picture could hide the one below,
// so its place must be certain.
func (f *figure) shareOn(picture *figure) float64 {
	own, below := f.Bounds().Grown(1), picture.Bounds()
	share := own.Overlap(below) / own.Area()
	if f.picture == nil {
		if share < 0.25 || own.Area() > 1.5*below.Area() {
			return 0
		}
		return share
	}
	isLarge := max(own.Size().X, own.Size().Y) > markerMax
	if share < 0.5 || own.Area() > below.Area()/2 || isLarge && f.doubtBeside(picture) > doubtMax ||
		f.displaces && f.doubt != picture.doubt {
		return 0
	}
	return share
}

// scenesOf returns the groups of figures that belong into one picture. The figures are ordered from the back to the front.
func scenesOf(figures []*figure) (scenes [][]*figure) {
	scene, areas := make([]int, len(figures)), make([]sketch.Box, len(figures))
	for at, f := range figures {
		scene[at], areas[at] = at, f.Bounds()
	}
	join := func(a, b int) {
		for at, from, to := 0, scene[a], scene[b]; at < len(scene) && from != to; at++ {
			if scene[at] == from {
				scene[at] = to
			}
		}
	}
	for at, f := range figures {
		best, bestShare := at, 0.0
		for other, o := range figures {
			if areas[at].Grown(2*linePoints).Overlap(areas[other].Grown(1)) == 0 || other == at {
				continue
			}
			if f.reaches(o) && (o.picture == nil || other < at) {
				join(at, other)
			}
			if o.picture != nil && other < at && f.shareOn(o) > bestShare {
				best, bestShare = other, f.shareOn(o)
			}
		}
		join(at, best)
	}
	members := make([][]*figure, len(figures))
	for at, f := range figures {
		members[scene[at]] = append(members[scene[at]], f)
	}
	return slices.DeleteFunc(members, func(scene []*figure) bool {
		labelled := slices.DeleteFunc(slices.Clone(scene), func(f *figure) bool { return f.Label.Text == "" })
		return len(scene) < 2 || len(labelled) < 2 && !slices.ContainsFunc(scene, func(f *figure) bool { return f.picture != nil })
	})
}

// drawScene replaces figures with one picture, at the place of the largest. It leaves them as they are if that fails.
func (w *word) drawScene(scene []*figure) {
	main := slices.MaxFunc(scene, func(a, b *figure) int {
		weight := func(f *figure) float64 { return map[bool]float64{true: f.Box.Area()}[f.picture != nil] }
		return cmp.Compare(weight(a), weight(b))
	})
	var shapes []sketch.Shape
	var numbered []*figure
	name := "word/media/drawing"
	for _, f := range scene {
		shape := f.Shape
		if f.picture != nil {
			if shape.Picture = w.decodedPicture(f); shape.Picture == nil {
				return
			}
			if f == main {
				name = w.address(pictureID(f.picture))
			}
		}
		if !sketch.CanWrite(shape.Label.Text) { // The number leads the reader to the text below the picture.
			numbered = append(numbered, f)
			shape.Label.Text = fmt.Sprintf("[%d]", len(numbered))
		}
		shapes = append(shapes, shape)
	}
	content := w.bitmaps.sketch(shapes, &shapes[slices.Index(scene, main)], among(extension(name), ".jpg .jpeg"))
	if content == nil {
		return
	}
	w.sketches++
	name = fmt.Sprintf("word/media/%s-marked-%d%s", stem(path.Base(name)), w.sketches, pictureExtension(content))
	w.embedded[name] = File{within(w.Path, name), content}
	if main.picture == nil {
		main.picture = element("blip")
		main.node.Parent.InsertBefore(main.picture, main.node)
	}
	setAttribute(main.picture, sketched, name)
	for at, f := range numbered {
		first := find(f.text, "t")
		w.excuse(first)
		setText(first, fmt.Sprintf("[%d] %s", at+1, textOf(first)))
	}
	for _, f := range scene {
		if f.doubtBeside(main) > doubtMax {
			w.warn(marksEstimated)
		}
		if (f != main || f.Paths != nil) && (f.Label.Text == "" || calloutLabel.MatchString(f.Label.Text)) {
			w.removeFigure(f)
		}
	}
}

// removeFigure removes a figure that has been drawn, and with the last one its drawing and the substitute for older programs.
func (w *word) removeFigure(f *figure) {
	w.excuse(findAll(f.text, "t")...)
	if remove(f.node); find(f.drawing, "blip wsp chart shape rect roundrect oval line") != nil {
		return
	}
	if is(f.drawing.Parent, "Choice Fallback") {
		remove(f.drawing.Parent.Parent)
	}
	remove(f.drawing)
}

// pictureID returns the id of the relation that leads to a picture's file.
func pictureID(picture *html.Node) string {
	return cmp.Or(attribute(picture, "embed"), attribute(picture, "link"), attribute(picture, "id"))
}
