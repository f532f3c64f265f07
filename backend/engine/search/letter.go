package search

import (
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// A letter is indexed as it is typed on a keyboard that lacks it: é as e, ß as ss. Some have a second spelling, as German and the Nordic languages write them
// out: ü is u in one and ue in the other.
type letter struct{ plain, written string }

// lowLetters covers Latin, Greek, Cyrillic and the marks that stand on their letters.
const lowLetters = 0x600

// asciiLetters gives an ASCII character in lower case; 0: it belongs to no word.
var asciiLetters = func() (letters [128]byte) {
	for c := range letters {
		if r := rune(c); unicode.IsLetter(r) || unicode.IsDigit(r) {
			letters[c] = byte(unicode.ToLower(r))
		}
	}
	return letters
}()

var letters = func() (all [lowLetters]letter) {
	for r := range all {
		all[r] = letterOf(rune(r))
	}
	return all
}()

var special = map[rune]letter{
	'ä': {"a", "ae"}, 'ö': {"o", "oe"}, 'ü': {"u", "ue"}, 'å': {"a", "aa"}, 'ø': {"o", "oe"},
	'ß': {"ss", "ss"}, 'æ': {"ae", "ae"}, 'œ': {"oe", "oe"}, 'ł': {"l", "l"}, 'đ': {"d", "d"}, 'ð': {"d", "d"}, 'þ': {"th", "th"}, 'ı': {"i", "i"},
}

// spelled gives a character's letters; none: it belongs to no word, or is a mark above the letter before it.
func spelled(r rune) letter {
	if r < lowLetters {
		return letters[r]
	}
	return letterOf(r)
}

func letterOf(r rune) letter {
	if r = unicode.ToLower(r); special[r] != (letter{}) {
		return special[r]
	}
	if isAccent(r) || !unicode.IsLetter(r) && !unicode.IsDigit(r) && !unicode.IsMark(r) {
		return letter{}
	}
	if !unicode.Is(unicode.Hangul, r) { // a syllable is one character there, not a letter with accents
		if parts := norm.NFD.String(string(r)); len(parts) > 0 {
			r = []rune(parts)[0]
		}
	}
	return letter{string(r), string(r)}
}

// isAccent tells the marks that a letter can do without from those that are letters themselves, as in Hindi.
func isAccent(r rune) bool { return r >= 0x300 && r < 0x370 }

// standsAlone tells characters of scripts that put no spaces between words: each is indexed as a word.
func standsAlone(r rune) bool {
	return r >= 0xE00 && unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar)
}
