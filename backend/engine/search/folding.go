package search

import (
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// foldedLetter is how a letter is typed on a keyboard that lacks it: é as e, ß as ss. Some letters have a second, expanded spelling
// in German and the Nordic languages: ü is both u and ue.
type foldedLetter struct{ plain, expanded string }

// foldTableSize covers Latin, Greek, Cyrillic and their combining marks.
const foldTableSize = 0x600

// asciiLetters maps ASCII letters and digits to lower case, and all other ASCII characters to 0.
var asciiLetters = func() (letters [128]byte) {
	for c := range letters {
		if r := rune(c); unicode.IsLetter(r) || unicode.IsDigit(r) {
			letters[c] = byte(unicode.ToLower(r))
		}
	}
	return letters
}()

var foldTable = func() (all [foldTableSize]foldedLetter) {
	for r := range all {
		all[r] = computeFold(rune(r))
	}
	return all
}()

var specialFolds = map[rune]foldedLetter{
	'ä': {"a", "ae"}, 'ö': {"o", "oe"}, 'ü': {"u", "ue"}, 'å': {"a", "aa"}, 'ø': {"o", "oe"},
	'ß': {"ss", "ss"}, 'æ': {"ae", "ae"}, 'œ': {"oe", "oe"}, 'ł': {"l", "l"}, 'đ': {"d", "d"}, 'ð': {"d", "d"}, 'þ': {"th", "th"},
	'ı': {"i", "i"},
}

// fold returns the spellings under which a character is indexed: in lower case and without accent, and also expanded where that is
// usual, as in u and ue for ü. They are empty for an accent and for a character that is not part of a word.
func fold(r rune) foldedLetter {
	if r < foldTableSize {
		return foldTable[r]
	}
	return computeFold(r)
}

// computeFold returns a character's search form, in lower case and without accents, without using fold's lookup table. It returns the
// zero value for an accent and for anything that is not a letter, digit or mark.
func computeFold(r rune) foldedLetter {
	if r = unicode.ToLower(r); specialFolds[r] != (foldedLetter{}) {
		return specialFolds[r]
	}
	if isAccent(r) || !unicode.IsLetter(r) && !unicode.IsDigit(r) && !unicode.IsMark(r) {
		return foldedLetter{}
	}
	if !unicode.Is(unicode.Hangul, r) { // a Hangul syllable is one character, not a letter with accents
		if parts := norm.NFD.String(string(r)); len(parts) > 0 {
			r = []rune(parts)[0]
		}
	}
	return foldedLetter{string(r), string(r)}
}

// isAccent reports whether r is a combining mark that can be dropped, unlike the marks that are letters themselves, as in Hindi.
func isAccent(r rune) bool { return r >= 0x300 && r < 0x370 }

// isUnspacedScript reports whether r belongs to a script without spaces between words. Each such character is indexed as a word.
func isUnspacedScript(r rune) bool {
	return r >= 0xE00 && unicode.In(
		r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar,
	)
}
