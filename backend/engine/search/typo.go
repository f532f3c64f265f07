package search

import (
	"slices"
	"strings"
	"unicode/utf8"
)

// typoRunes is from how many letters on a word is also looked for with one typing error.
const typoRunes = 4

// mayErr reports whether a word is looked for with a typing error. One with a digit is a number, an address or a code: with another digit it is another one.
func mayErr(word string) bool {
	return !strings.ContainsAny(word, "0123456789") && utf8.RuneCountInString(word) >= typoRunes
}

// meantBy gives the words that one letter changed, left out or put in before a place makes a word of.
func meantBy(word string, before int) []string {
	const alphabet = "abcdefghijklmnopqrstuvwxyz"
	meant := make([]string, 0, before*(2*len(alphabet)+1))
	for at := range before {
		meant = append(meant, word[:at]+word[at+1:])
		for i := range alphabet {
			meant = append(meant, word[:at]+alphabet[i:i+1]+word[at+1:], word[:at]+alphabet[i:i+1]+word[at:])
		}
	}
	return meant
}

func isASCII(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool { return r >= utf8.RuneSelf })
}

// oneTypoApart reports whether one letter changed, left out or put in makes b of a.
func oneTypoApart(a, b []byte) bool {
	if len(a) < len(b) {
		a, b = b, a
	}
	if len(a)-len(b) > utf8.UTFMax {
		return false
	}
	same := 0
	for same < len(b) && a[same] == b[same] {
		same++
	}
	if same == len(b) {
		return utf8.RuneCount(a[same:]) <= 1
	}
	for same > 0 && !utf8.RuneStart(a[same]) {
		same--
	}
	_, long := utf8.DecodeRune(a[same:])
	_, short := utf8.DecodeRune(b[same:])
	return slices.Equal(a[same+long:], b[same+short:]) || slices.Equal(a[same+long:], b[same:]) || slices.Equal(a[same:], b[same+short:])
}
