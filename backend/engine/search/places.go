package search

import (
	"iter"
	"slices"
	"strings"
	"unicode/utf8"
)

// Places gives where the words of a request stand in a text, each from a byte on up to another: what a reader wants to see marked. Words with a typing error
// are not among them.
func Places(text, request string) iter.Seq2[int, int] {
	var wanted []asked
	for _, d := range parse(request) {
		for i, word := range d.words {
			wanted = append(wanted, asked{word, d.open && i == len(d.words)-1})
		}
	}
	return func(yield func(int, int) bool) {
		var s splitter
		for at := 0; at < len(text); {
			length := wordLength(text[at:])
			meets := false
			if length > 0 && slices.ContainsFunc(wanted, func(a asked) bool { return a.mayBegin(text[at:]) }) {
				s.split(text[at:at+length], func(word []byte, _ wordIs) {
					meets = meets || slices.ContainsFunc(wanted, func(a asked) bool { return a.meets(word) })
				})
			}
			if meets && !yield(at, at+length) {
				return
			}
			if at += length; length == 0 {
				_, size := utf8.DecodeRuneInString(text[at:])
				at += size
			}
		}
	}
}

// asked is one word of a request.
type asked struct {
	word spellings
	open bool
}

// mayBegin spares most words a closer look.
func (a asked) mayBegin(text string) bool {
	return text[0] >= utf8.RuneSelf || text[0] == '0' || asciiLetters[text[0]] == a.word[0][0]
}

func (a asked) meets(word []byte) bool {
	for _, spelling := range a.word {
		if string(word) == spelling || a.open && strings.HasPrefix(string(word), spelling) {
			return true
		}
	}
	return false
}

// wordLength gives how many bytes the word takes with which a text begins, with the signs behind it; 0: it begins with none.
func wordLength(text string) int {
	end := 0
	for end < len(text) {
		if c := text[end]; c < utf8.RuneSelf {
			if asciiLetters[c] == 0 {
				break
			}
			end++
			continue
		}
		r, size := utf8.DecodeRuneInString(text[end:])
		if spelled(r).plain == "" && (end == 0 || !isAccent(r)) {
			break
		}
		end += size
	}
	for end > 0 && end < len(text) && (text[end] == '+' || text[end] == '#') {
		end++
	}
	return end
}
