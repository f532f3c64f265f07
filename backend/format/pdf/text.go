package pdf

import (
	"cmp"
	"strings"
	"unicode"

	"github.com/go-fonts/dejavu/dejavusanscondensed"
	"github.com/go-fonts/dejavu/dejavusanscondensedbold"
	"github.com/go-fonts/dejavu/dejavusanscondensedoblique"
	"github.com/go-fonts/dejavu/dejavusansmono"
)

// face is one of the fonts that come with the program. They have Latin, Greek, Cyrillic, Hebrew and the signs that texts of a desk use.
type face string

const (
	plain   face = ""
	bold    face = "B"
	oblique face = "I"
	mono    face = "mono"
)

const family = "text"

func (p *Paper) addFonts() {
	// From bytes: the library does not find fonts by absolute paths.
	p.pdf.AddUTF8FontFromBytes(family, string(plain), dejavusanscondensed.TTF)
	p.pdf.AddUTF8FontFromBytes(family, string(bold), dejavusanscondensedbold.TTF)
	p.pdf.AddUTF8FontFromBytes(family, string(oblique), dejavusanscondensedoblique.TTF)
	p.pdf.AddUTF8FontFromBytes(string(mono), "", dejavusansmono.TTF)
}

// run is a stretch of text that looks the same.
type run struct {
	text   string
	style  face
	size   float64 // that of ordinary text when 0
	colour colour  // ink when none
	link   string
	struck bool
}

func (p *Paper) set(r run) {
	size := cmp.Or(r.size, p.textSize)
	if r.style == mono {
		p.pdf.SetFont(string(mono), "", size*0.92)
	} else {
		p.pdf.SetFont(family, string(r.style), size)
	}
	c := cmp.Or(r.colour, ink)
	if p.letter.Large {
		c = colour{}
	}
	p.pdf.SetTextColor(c.r, c.g, c.b)
}

// setStretch chooses the font for a part of a run.
func (p *Paper) setStretch(part stretch, r run) {
	p.set(r)
	if part.family != "" {
		p.pdf.SetFont(part.family, "", cmp.Or(r.size, p.textSize))
	}
}

// missing stands for a character that no font here has.
const missing = '□'

// printable leaves out what has no shape.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\t':
			return ' '
		case unicode.IsControl(r), unicode.Is(unicode.Cf, r), r >= 0xFE00 && r <= 0xFE0F: // direction marks, joiners, and which form of a sign is wanted
			return -1
		}
		return r
	}, text)
}

// width measures a text. What was measured is kept: documents repeat their words.
func (p *Paper) width(r run) float64 {
	size := cmp.Or(r.size, p.textSize)
	key := string(r.style) + "\x00" + r.text
	if known, ok := p.widths[key]; ok {
		return known * size
	}
	one := 0.0
	for _, part := range p.stretches(r.text, r.style) {
		p.setStretch(part, run{style: r.style, size: 10})
		one += p.pdf.GetStringWidth(part.text) / 10
	}
	p.widths[key] = one
	return one * size
}

// fitting cuts a text so that it is no wider than room.
func (p *Paper) fitting(r run, room float64) string {
	if p.width(r) <= room {
		return r.text
	}
	runes := []rune(r.text)
	low, high := 0, len(runes)
	for low < high {
		middle := (low + high + 1) / 2
		if p.width(run{text: string(runes[:middle]) + "…", style: r.style, size: r.size}) <= room {
			low = middle
		} else {
			high = middle - 1
		}
	}
	return strings.TrimRight(string(runes[:low]), " ") + "…"
}

// draw writes runs side by side, their feet on one line in the middle of height.
func (p *Paper) draw(x, top, height float64, runs []run) {
	for _, r := range runs {
		size := cmp.Or(r.size, p.textSize)
		base := top + height/2 + size*pointMM*0.36
		width := p.width(r)
		at := x
		for _, part := range p.stretches(r.text, r.style) {
			p.setStretch(part, r)
			p.pdf.Text(at, base, part.text)
			at += p.pdf.GetStringWidth(part.text)
		}
		if r.struck {
			p.pdf.SetDrawColor(ink.r, ink.g, ink.b)
			p.pdf.SetLineWidth(0.2)
			p.pdf.Line(x, base-size*pointMM*0.28, x+width, base-size*pointMM*0.28)
		}
		if r.link != "" {
			p.pdf.LinkString(x, top, width, height, r.link)
		}
		x += width
	}
}

// paragraph writes text over as many lines and pages as it takes.
func (p *Paper) paragraph(runs []run) {
	size := 0.0
	for _, r := range runs {
		size = max(size, cmp.Or(r.size, p.textSize))
	}
	height := size * pointMM * lineFactor
	for _, line := range p.broken(runs, p.room()) {
		p.need(height)
		p.draw(p.left, p.pdf.GetY(), height, line)
		p.gap(height)
	}
}

// broken gives the lines of a text that has room for its width: it breaks between words, within one only where it is wider than a line.
func (p *Paper) broken(runs []run, room float64) [][]run {
	var lines [][]run
	var line []run
	used := 0.0
	end := func() {
		lines, line, used = append(lines, line), nil, 0
	}
	add := func(r run, width float64) {
		if last := len(line) - 1; last >= 0 && line[last].alike(r) {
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
			for _, word := range words(part) {
				piece := r
				piece.text = word
				width := p.width(piece)
				bare := piece
				bare.text = strings.TrimRight(word, " ")
				if used > 0 && used+p.width(bare) > room {
					end()
				}
				for used == 0 && p.width(bare) > room { // wider than a line
					first := bare
					first.text = p.beginning(bare, room)
					line = append(line, first)
					end()
					bare.text = bare.text[len(first.text):]
					piece.text = piece.text[len(first.text):]
					width = p.width(piece)
				}
				if piece.text != "" {
					add(piece, width)
				}
			}
		}
	}
	if len(line) > 0 || len(lines) == 0 {
		end()
	}
	return lines
}

func (r run) alike(other run) bool {
	r.text, other.text = "", ""
	return r == other
}

// beginning gives as much of a text as a line holds, at least one character.
func (p *Paper) beginning(r run, room float64) string {
	runes := []rune(r.text)
	low, high := 1, len(runes)
	for low < high {
		middle := (low + high + 1) / 2
		if p.width(run{text: string(runes[:middle]), style: r.style, size: r.size}) <= room {
			low = middle
		} else {
			high = middle - 1
		}
	}
	return string(runes[:low])
}

// words gives a line's words, each with the spaces behind it. East Asian text breaks between any two characters.
func words(line string) []string {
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
