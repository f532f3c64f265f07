package identity

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Alike reports whether two names may be one person's: the same but for accents, capitals, the order of their words, or a small slip.
func Alike(a, b string) bool {
	for _, spelt := range []func(string) string{plain, digraphs} {
		for _, other := range []func(string) string{plain, digraphs} {
			x, y := []rune(spelt(a)), []rune(other(b))
			if !slices.Equal(marks(string(x)), marks(string(y))) {
				continue
			}
			if len(x) > 0 && len(y) > 0 && slips(x, y) <= slipsIn(min(len(x), len(y))) {
				return true
			}
		}
	}
	return false
}

// marks gives the words of a name that tell people apart by one letter: initials and numbers.
func marks(name string) []string {
	return slices.DeleteFunc(strings.Fields(name), func(word string) bool { return len(word) > 2 && !strings.ContainsAny(word, "0123456789") })
}

// slipsIn gives how many slips a name of so many letters may have: short names that differ are two people's.
func slipsIn(letters int) int {
	switch {
	case letters < 6:
		return 0
	case letters < 12:
		return 1
	}
	return 2
}

// plain gives a name's words in small letters without accents, in the order of the alphabet.
func plain(name string) string {
	var letters strings.Builder
	for _, r := range norm.NFKD.String(strings.ToLower(name)) {
		switch {
		case unicode.Is(unicode.Mn, r):
		case unicode.IsLetter(r) || unicode.IsDigit(r):
			letters.WriteString(unaccented(r))
		default:
			letters.WriteByte(' ')
		}
	}
	words := strings.Fields(letters.String())
	slices.Sort(words)
	return strings.Join(words, " ")
}

// unaccented gives what is typed for letters that do not come apart into a plain one and an accent.
func unaccented(r rune) string {
	switch r {
	case 'ß':
		return "ss"
	case 'ø':
		return "o"
	case 'æ':
		return "ae"
	case 'œ':
		return "oe"
	case 'ł':
		return "l"
	case 'đ', 'ð':
		return "d"
	case 'ı':
		return "i"
	}
	return string(r)
}

// digraphs is plain for those who write ä as ae.
func digraphs(name string) string {
	name = norm.NFC.String(strings.ToLower(name))
	return plain(strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "å", "aa", "ø", "oe").Replace(name))
}

// slips counts the letters that are missing, too many, wrong, or swapped with the next one.
func slips(a, b []rune) int {
	before, last, row := make([]int, len(b)+1), make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range last {
		last[j] = j
	}
	for i := 1; i <= len(a); i++ {
		row[0] = i
		for j := 1; j <= len(b); j++ {
			wrong := 1
			if a[i-1] == b[j-1] {
				wrong = 0
			}
			row[j] = min(last[j]+1, row[j-1]+1, last[j-1]+wrong)
			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				row[j] = min(row[j], before[j-2]+1)
			}
		}
		before, last, row = last, row, before
	}
	return last[len(b)]
}
