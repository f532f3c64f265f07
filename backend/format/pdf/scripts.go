package pdf

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/go-fonts/dejavu/dejavusanscondensed"
	"github.com/go-fonts/dejavu/dejavusansmono"
	"golang.org/x/image/font/sfnt"
)

// ownFonts tell which characters the program's fonts have. Upright, bold and oblique have the same.
var ownFonts = sync.OnceValue(func() map[face]*sfnt.Font {
	return map[face]*sfnt.Font{plain: parsed(dejavusanscondensed.TTF), mono: parsed(dejavusansmono.TTF)}
})

func parsed(font []byte) *sfnt.Font {
	read, err := sfnt.Parse(font)
	if err != nil {
		return nil
	}
	return read
}

func has(font *sfnt.Font, r rune) bool {
	if font == nil {
		return false
	}
	glyph, err := font.GlyphIndex(nil, r)
	return err == nil && glyph != 0
}

// shaped are scripts whose letters change with their neighbours, which the PDF library does not do: they would be wrong rather than missing.
var shaped = []*unicode.RangeTable{
	unicode.Arabic, unicode.Syriac, unicode.Nko, unicode.Devanagari, unicode.Bengali, unicode.Gurmukhi, unicode.Gujarati, unicode.Oriya, unicode.Tamil,
	unicode.Telugu, unicode.Kannada, unicode.Malayalam, unicode.Sinhala, unicode.Khmer, unicode.Myanmar, unicode.Tibetan, unicode.Mongolian,
}

// borrowed is a font of this computer in a document.
type borrowed struct {
	family string
	font   *sfnt.Font
}

// stretch is text in one font.
type stretch struct {
	text   string
	family string // of the font; "": that of the run
}

// stretches gives a text by the fonts that it takes. What no font has becomes a box, and is told at the end of the document.
func (p *Paper) stretches(text string, style face) []stretch {
	text = printable(text)
	if !strings.ContainsFunc(text, func(r rune) bool { return r > unicode.MaxLatin1 }) {
		return []stretch{{text, ""}}
	}
	var all []stretch
	var part strings.Builder
	in := ""
	end := func() {
		if part.Len() > 0 {
			all = append(all, stretch{part.String(), in})
			part.Reset()
		}
	}
	for _, r := range visual(text) {
		font := ""
		if r > unicode.MaxLatin1 {
			r, font = p.fontFor(r, style)
		}
		if font != in {
			end()
			in = font
		}
		part.WriteRune(r)
	}
	end()
	return all
}

// setting is how a character is printed.
type setting struct {
	rune   rune
	family string
}

// fontFor gives the font for a character, and the character or the box in its place. Documents repeat their letters.
func (p *Paper) fontFor(r rune, style face) (rune, string) {
	key := [2]rune{r, 0}
	if style == mono {
		key[1] = 1
	}
	known, there := p.settings[key]
	if !there {
		known.rune, known.family = p.lookUp(r, style)
		p.settings[key] = known
	}
	return known.rune, known.family
}

func (p *Paper) lookUp(r rune, style face) (rune, string) {
	own := plain
	if style == mono {
		own = mono
	}
	switch {
	case unicode.In(r, shaped...):
	case has(ownFonts()[own], r):
		return r, ""
	case has(ownFonts()[plain], r):
		return r, family
	case r < 0xFFFF:
		for _, font := range p.fontsOfMachine() {
			if has(font.font, r) {
				return r, font.family
			}
		}
	}
	if r != missing {
		p.lacking[scriptOf(r)] = true
	}
	return missing, ""
}

// fontsOfMachine adds the fonts of this computer to the document, once a character needs one.
func (p *Paper) fontsOfMachine() []borrowed {
	if p.looked {
		return p.borrowed
	}
	p.looked = true
	for i, path := range p.letter.fontFiles() {
		content := readFont(path)
		if font := parsed(content); font != nil {
			family := fmt.Sprintf("machine%d", i)
			p.pdf.AddUTF8FontFromBytes(family, "", content)
			p.borrowed = append(p.borrowed, borrowed{family, font})
		}
	}
	return p.borrowed
}

// hebrew is a stretch of words in a script that runs from right to left and needs nothing else.
var hebrew = regexp.MustCompile(`\p{Hebrew}(?:[\p{Hebrew}\p{Mn} ,.;:!?'"־–-]*[\p{Hebrew}\p{Mn}])?`)

// visual puts what runs from right to left into the order in which it stands on a line.
func visual(text string) string {
	return hebrew.ReplaceAllStringFunc(text, func(words string) string {
		var letters []string // each with its marks
		for _, r := range words {
			if unicode.Is(unicode.Mn, r) && len(letters) > 0 {
				letters[len(letters)-1] += string(r)
			} else {
				letters = append(letters, string(r))
			}
		}
		slices.Reverse(letters)
		return strings.Join(letters, "")
	})
}

// scripts names those that a document may lack, in English and German.
var scripts = []struct {
	of              []*unicode.RangeTable
	english, german string
}{
	{[]*unicode.RangeTable{unicode.Han}, "Chinese characters", "chinesische Zeichen"},
	{[]*unicode.RangeTable{unicode.Hiragana, unicode.Katakana}, "Japanese", "Japanisch"},
	{[]*unicode.RangeTable{unicode.Hangul}, "Korean", "Koreanisch"},
	{[]*unicode.RangeTable{unicode.Arabic}, "Arabic", "Arabisch"},
	{[]*unicode.RangeTable{unicode.Thai}, "Thai", "Thailändisch"},
	{[]*unicode.RangeTable{unicode.Devanagari}, "Devanagari", "Devanagari"},
	{[]*unicode.RangeTable{unicode.So, unicode.Sk}, "pictures such as emoji", "Bildzeichen wie Emojis"},
}

// scriptOf gives the place of a character's script among them; their number for any other.
func scriptOf(r rune) int {
	for i := range scripts {
		if unicode.In(r, scripts[i].of...) {
			return i
		}
	}
	return len(scripts)
}

// tellLacking says at the end of a document what stands as boxes in it.
func (p *Paper) tellLacking() {
	if len(p.lacking) == 0 {
		return
	}
	var names []string
	for i := range scripts {
		if p.lacking[i] && p.letter.German {
			names = append(names, scripts[i].german)
		} else if p.lacking[i] {
			names = append(names, scripts[i].english)
		}
	}
	if p.lacking[len(scripts)] {
		names = append(names, map[bool]string{true: "seltene Zeichen", false: "rare characters"}[p.letter.German])
	}
	said := "%c stands for what this computer could not print: %s. Holdfast shows it whole."
	if p.letter.German {
		said = "%c steht für das, was dieser Computer nicht drucken konnte: %s. In Holdfast ist es vollständig."
	}
	clear(p.lacking)
	p.gap(blockGap)
	p.Note(fmt.Sprintf(said, missing, strings.Join(names, ", ")))
}
