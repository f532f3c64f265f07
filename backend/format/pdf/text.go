package pdf

import (
	"bytes"
	"cmp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/go-fonts/dejavu/dejavusanscondensed"
	"github.com/go-fonts/dejavu/dejavusanscondensedbold"
	"github.com/go-fonts/dejavu/dejavusanscondensedoblique"
	"github.com/go-fonts/dejavu/dejavusansmono"
	"golang.org/x/text/unicode/norm"
)

// face is one of the built-in fonts. They cover Latin, Greek, Cyrillic, Hebrew and the symbols common in tickets.
type face string

const (
	plain   face = ""
	bold    face = "B"
	oblique face = "I"
	mono    face = "mono"
)

const family = "text"

// addFonts embeds the built-in regular, bold, oblique and monospace fonts.
func (d *Document) addFonts() {
	d.addFont(family, string(plain), dejavusanscondensed.TTF)
	d.addFont(family, string(bold), dejavusanscondensedbold.TTF)
	d.addFont(family, string(oblique), dejavusanscondensedoblique.TTF)
	d.addFont(string(mono), "", dejavusansmono.TTF)
}

// addFont embeds a font from its bytes, because the library does not find fonts by absolute paths. It gets a copy, because it writes into
// them while other documents may be reading.
func (d *Document) addFont(family, style string, content []byte) {
	d.pdf.AddUTF8FontFromBytes(family, style, bytes.Clone(content))
}

// run is a piece of text in one style.
type run struct {
	text    string
	style   face
	size    float64 // 0 means the document's text size
	colour  colour  // the zero value means ink
	link    string
	struck  bool
	picture *Picture // drawn instead of the text, in Markdown
}

// setStyle selects the font, size and colour of a run. In large print all text is black.
func (d *Document) setStyle(r run) {
	size := cmp.Or(r.size, d.textSize)
	if r.style == mono {
		d.pdf.SetFont(string(mono), "", size*0.92)
	} else {
		d.pdf.SetFont(family, string(r.style), size)
	}
	c := cmp.Or(r.colour, ink)
	if d.options.Large {
		c = colour{}
	}
	d.pdf.SetTextColor(c.r, c.g, c.b)
}

// setSegmentFont selects the font, size and colour of the styled text r for drawing one part of it. If that part needs a fallback font
// for its characters, it selects that font instead.
func (d *Document) setSegmentFont(part segment, r run) {
	d.setStyle(r)
	if part.family != "" {
		d.pdf.SetFont(part.family, "", cmp.Or(r.size, d.textSize))
	}
}

// missingGlyph replaces a character that no available font has.
const missingGlyph = '□'

// printable removes invisible characters and turns tabs into spaces.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\t':
			return ' '
		// direction marks, joiners and variation selectors
		case unicode.IsControl(r), unicode.Is(unicode.Cf, r), r >= 0xFE00 && r <= 0xFE0F:
			return -1
		}
		return r
	}, norm.NFC.String(text)) // Fonts have Korean syllables, but the library cannot assemble them from their letters.
}

// width returns the width of a run in millimetres. Results are cached, because documents repeat their words.
func (d *Document) width(r run) float64 {
	const cachedBytesMax = 256
	size := cmp.Or(r.size, d.textSize)
	key := string(r.style) + "\x00" + r.text
	if known, ok := d.widths[key]; ok {
		return known * size
	}
	unitWidth := 0.0
	for _, part := range d.splitByFont(r.text, r.style) {
		d.setSegmentFont(part, run{style: r.style, size: 10})
		unitWidth += d.pdf.GetStringWidth(part.text) / 10
	}
	if len(r.text) <= cachedBytesMax {
		d.widths[key] = unitWidth
	}
	return unitWidth * size
}

// truncate shortens a run's text with an ellipsis so that it is no wider than room.
func (d *Document) truncate(r run, room float64) string {
	if d.width(r) <= room {
		return r.text
	}
	return strings.TrimRight(d.longestPrefix(r, room, 0, "…"), " ") + "…"
}

// draw draws runs side by side on one baseline, centred vertically in height.
func (d *Document) draw(x, top, height float64, runs []run) {
	for _, r := range runs {
		size := cmp.Or(r.size, d.textSize)
		base := top + height/2 + size*pointMM*0.36
		width := d.width(r)
		at := x
		for _, part := range d.splitByFont(r.text, r.style) {
			d.setSegmentFont(part, r)
			d.pdf.Text(at, base, part.text)
			at += d.pdf.GetStringWidth(part.text)
		}
		if r.struck {
			d.pdf.SetDrawColor(ink.r, ink.g, ink.b)
			d.pdf.SetLineWidth(0.2)
			d.pdf.Line(x, base-size*pointMM*0.28, x+width, base-size*pointMM*0.28)
		}
		if r.link != "" && (d.links == nil || d.links.Spend(len(r.link)) == nil) {
			d.pdf.LinkString(x, top, width, height, r.link)
		}
		x += width
	}
}

// writeParagraph writes text over as many lines and pages as it needs.
func (d *Document) writeParagraph(runs []run) {
	size := 0.0
	for _, r := range runs {
		size = max(size, cmp.Or(r.size, d.textSize))
	}
	height := size * pointMM * lineFactor
	for _, line := range d.wrap(runs, d.availableWidth()) {
		d.ensureSpace(height)
		d.draw(d.left, d.pdf.GetY(), height, line)
		d.advance(height)
	}
}

// wrap breaks runs into lines no wider than room. It breaks within a word only if the word is wider than a line.
func (d *Document) wrap(runs []run, room float64) [][]run {
	var lines [][]run
	var line []run
	used := 0.0
	end := func() {
		lines, line, used = append(lines, line), nil, 0
	}
	add := func(r run, width float64) {
		if last := len(line) - 1; last >= 0 && line[last].sameStyle(r) {
			line[last].text += r.text
		} else {
			line = append(line, r)
		}
		used += width
	}
	for _, r := range runs {
		for n, part := range strings.Split(strings.ReplaceAll(r.text, "\r", ""), "\n") {
			if n > 0 {
				end()
			}
			for _, word := range splitWords(part) {
				fragment := r
				fragment.text = word
				bare := fragment
				bare.text = strings.TrimRight(word, " ")
				if used > 0 && used+d.width(bare.head()) > room {
					end()
				}
				for used == 0 && d.width(bare.head()) > room { // wider than a line
					first := bare
					first.text = d.longestPrefix(bare, room, 1, "")
					line = append(line, first)
					end()
					bare.text = bare.text[len(first.text):]
					fragment.text = fragment.text[len(first.text):]
				}
				if fragment.text != "" {
					add(fragment, d.width(fragment))
				}
			}
		}
	}
	if len(line) > 0 || len(lines) == 0 {
		end()
	}
	return lines
}

// head returns as much of a run as can fit on a line. Measuring all of a long word for each of its lines would take quadratic time.
func (r run) head() run {
	const bytesMax = 1024
	end := min(len(r.text), bytesMax)
	for end < len(r.text) && end < bytesMax+utf8.UTFMax && !utf8.RuneStart(r.text[end]) {
		end++
	}
	r.text = r.text[:end]
	return r
}

// sameStyle reports whether two runs differ only in their text.
func (r run) sameStyle(other run) bool {
	r.text, other.text = "", ""
	return r == other
}

// longestPrefix returns the longest prefix of a run that fits into room together with suffix, but no fewer than least characters.
func (d *Document) longestPrefix(r run, room float64, least int, suffix string) string {
	runes := []rune(r.head().text)
	low, high := least, len(runes)
	for low < high {
		middle := (low + high + 1) / 2
		if d.width(run{text: string(runes[:middle]) + suffix, style: r.style, size: r.size}) <= room {
			low = middle
		} else {
			high = middle - 1
		}
	}
	return string(runes[:low])
}

// splitWords splits a line into words, each with its trailing spaces. East Asian text can break between any two characters.
func splitWords(line string) []string {
	var all []string
	begin, space := 0, false
	for i, r := range line {
		wide := unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul)
		if i > begin && (space && r != ' ' || wide) {
			all = append(all, line[begin:i])
			begin = i
		}
		space = r == ' '
	}
	if begin < len(line) {
		all = append(all, line[begin:])
	}
	return all
}
