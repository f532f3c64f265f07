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

	"holdfast/backend/core/i18n"
)

// builtinFonts are parsed to check which characters they cover. Regular, bold and oblique cover the same.
var builtinFonts = sync.OnceValue(func() map[face]*sfnt.Font {
	return map[face]*sfnt.Font{plain: parseFont(dejavusanscondensed.TTF), mono: parseFont(dejavusansmono.TTF)}
})

// parseFont parses a TrueType font, or returns nil if it is invalid.
func parseFont(font []byte) *sfnt.Font {
	read, err := sfnt.Parse(font)
	if err != nil {
		return nil
	}
	return read
}

func hasGlyph(font *sfnt.Font, r rune) bool {
	if font == nil {
		return false
	}
	glyph, err := font.GlyphIndex(nil, r)
	return err == nil && glyph != 0
}

// shapedScripts need contextual shaping, which the PDF library lacks. They are treated as missing, because they would be printed
// wrongly.
var shapedScripts = []*unicode.RangeTable{
	unicode.Arabic, unicode.Syriac, unicode.Nko, unicode.Devanagari, unicode.Bengali, unicode.Gurmukhi, unicode.Gujarati, unicode.Oriya,
	unicode.Tamil, unicode.Telugu, unicode.Kannada, unicode.Malayalam, unicode.Sinhala, unicode.Khmer, unicode.Myanmar, unicode.Tibetan,
	unicode.Mongolian,
}

// systemFont is a system font that was added to the document.
type systemFont struct {
	family string
	font   *sfnt.Font
}

// segment is text in one font.
type segment struct {
	text   string
	family string // "" means the run's own font
}

// splitByFont splits a text into segments, in visual order, by the font that each needs. A character that no font has becomes a box and is
// recorded for a note at the end of the document.
func (d *Document) splitByFont(text string, style face) []segment {
	text = printable(text)
	if !strings.ContainsFunc(text, func(r rune) bool { return r > unicode.MaxLatin1 }) {
		return []segment{{text, ""}}
	}
	var all []segment
	var part strings.Builder
	in := ""
	end := func() {
		if part.Len() > 0 {
			all = append(all, segment{part.String(), in})
			part.Reset()
		}
	}
	for _, r := range visualOrder(text) {
		font := ""
		if r > unicode.MaxLatin1 {
			r, font = d.fontFor(r, style)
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

// glyphChoice is the character to print and the font for it.
type glyphChoice struct {
	rune   rune
	family string
}

// fontFor returns the character to print for r, which is a replacement box if no font can print it, and the font family to use, or "" for
// the style's own font. Results are cached.
func (d *Document) fontFor(r rune, style face) (rune, string) {
	key := [2]rune{r, 0}
	if style == mono {
		key[1] = 1
	}
	known, cached := d.glyphs[key]
	if !cached {
		known.rune, known.family = d.findFont(r, style)
		d.glyphs[key] = known
	}
	return known.rune, known.family
}

// findFont returns the character and the family that can print it: "" for the run's own font, else the built-in text font or a system font.
// If none can, or if the script needs glyph shaping, it notes the script as missing and returns the replacement box.
func (d *Document) findFont(r rune, style face) (rune, string) {
	own := plain
	if style == mono {
		own = mono
	}
	switch {
	case unicode.In(r, shapedScripts...):
	case hasGlyph(builtinFonts()[own], r):
		return r, ""
	case hasGlyph(builtinFonts()[plain], r):
		return r, family
	case r < 0xFFFF:
		for _, font := range d.loadSystemFonts() {
			if hasGlyph(font.font, r) {
				return r, font.family
			}
		}
	}
	if r != missingGlyph {
		d.missingScripts[scriptOf(r)] = true
	}
	return missingGlyph, ""
}

// loadSystemFonts adds the system fonts to the document on first use, and returns them.
func (d *Document) loadSystemFonts() []systemFont {
	if d.systemFontsLoaded {
		return d.systemFonts
	}
	d.systemFontsLoaded = true
	for i, path := range d.options.fontFiles() {
		content := readFont(path)
		if font := parseFont(content); font != nil {
			family := fmt.Sprintf("machine%d", i)
			d.addFont(family, "", content)
			d.systemFonts = append(d.systemFonts, systemFont{family, font})
		}
	}
	return d.systemFonts
}

// hebrew matches consecutive Hebrew words, which run right to left but need no shaping.
var hebrew = regexp.MustCompile(`\p{Hebrew}(?:[\p{Hebrew}\p{Mn} ,.;:!?'"־–-]*[\p{Hebrew}\p{Mn}])?`)

// visualOrder reverses Hebrew text into the order in which it is drawn. Other right-to-left scripts are left unchanged.
func visualOrder(text string) string {
	return hebrew.ReplaceAllStringFunc(text, func(words string) string {
		var letters []string // each with its combining marks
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

// scripts holds the names of the scripts that may be missing.
var scripts = []struct {
	of   []*unicode.RangeTable
	name i18n.Text
}{
	{[]*unicode.RangeTable{unicode.Han}, i18n.T("pdf.scriptHan", "Chinese characters")},
	{[]*unicode.RangeTable{unicode.Hiragana, unicode.Katakana}, i18n.T("pdf.scriptJapanese", "Japanese")},
	{[]*unicode.RangeTable{unicode.Hangul}, i18n.T("pdf.scriptKorean", "Korean")},
	{[]*unicode.RangeTable{unicode.Arabic}, i18n.T("pdf.scriptArabic", "Arabic")},
	{[]*unicode.RangeTable{unicode.Thai}, i18n.T("pdf.scriptThai", "Thai")},
	{[]*unicode.RangeTable{unicode.Devanagari}, i18n.T("pdf.scriptDevanagari", "Devanagari")},
	{[]*unicode.RangeTable{unicode.So, unicode.Sk}, i18n.T("pdf.scriptSymbols", "symbols such as emoji")},
}

// scriptOf returns the index of a character's script in scripts, or len(scripts) for any other.
func scriptOf(r rune) int {
	for i := range scripts {
		if unicode.In(r, scripts[i].of...) {
			return i
		}
	}
	return len(scripts)
}

// noteMissingScripts adds a note that lists the scripts printed as boxes.
func (d *Document) noteMissingScripts() {
	if len(d.missingScripts) == 0 {
		return
	}
	var names []i18n.Text
	for i := range scripts {
		if d.missingScripts[i] {
			names = append(names, scripts[i].name)
		}
	}
	if d.missingScripts[len(scripts)] {
		names = append(names, i18n.T("pdf.scriptOther", "rare characters"))
	}
	clear(d.missingScripts)
	d.advance(blockGap)
	d.Note(d.options.Locale.Text(i18n.T(
		"pdf.missingScripts",
		"{{.box}} stands for characters that this computer could not print: {{.scripts}}. The full text is available in Holdfast.", "box",
		string(missingGlyph), "scripts", i18n.Join(", ", names...),
	)))
}
