package search

import (
	"bytes"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// maxWordBytes is how much of a word counts.
const maxWordBytes = 64

// splitter takes texts apart into words: runs of letters and digits in lower case and without accents. It keeps its memory from text to text.
type splitter struct {
	plain, written []byte
	differ         bool   // the two spellings do
	name           []byte // words with signs but no space between them, so far, each with a hyphen before it
	words          int    // of the name
	hyphened       bool   // no other sign stands between them
	sign           byte   // behind the word before
	take           func(word []byte, is wordIs)
}

// wordIs says what a splitter hands over.
type wordIs uint8

const (
	nextWord wordIs = iota
	spelling        // another one of the word before
	name            // what is written with signs in between, as numbers and addresses are, as a whole: -inc-lyo-00042. It comes behind its words
	joined          // a name of letters and hyphens as others write it, in one: wifi for Wi-Fi. It comes behind the name
)

// split hands the words of a text to take, in their order.
func (s *splitter) split(text string, take func(word []byte, is wordIs)) {
	s.take = take
	if !norm.NFC.IsNormalString(text) {
		text = norm.NFC.String(text)
	}
	for at := 0; at < len(text); {
		c := text[at]
		if c >= utf8.RuneSelf {
			r, size := utf8.DecodeRuneInString(text[at:])
			at += size
			if isHyphen(r) && len(s.plain) > 0 {
				s.end(at < len(text) && !endsName(text[at]))
				s.sign = '-'
			} else {
				s.character(r)
			}
			continue
		}
		if l := asciiLetters[c]; l != 0 {
			s.plain = append(s.plain, l)
			if s.differ {
				s.written = append(s.written, l)
			}
			at++
			continue
		}
		if len(s.plain) > 0 {
			at += s.signs(text[at:])
			goesOn := at < len(text) && !endsName(text[at])
			if s.end(goesOn); goesOn {
				s.sign = text[at]
			}
		} else if endsName(c) {
			s.endName()
		}
		at++
	}
	s.end(false)
}

// endsName tells the characters that no name goes beyond. After an apostrophe a word begins: l'imprimante.
func endsName(c byte) bool { return c <= ' ' || c == '\'' }

// isHyphen tells the hyphens that word processors set in place of the one on the keyboard: those that break no line, and the dash between figures.
func isHyphen(r rune) bool { return r >= '\u2010' && r <= '\u2013' }

// signs adds those that end names such as C++ and C#, and gives how many there are.
func (s *splitter) signs(rest string) int {
	n := 0
	for n < len(rest) && (rest[n] == '+' || rest[n] == '#') {
		n++
	}
	if n == 0 || n < len(rest) && (rest[n] >= utf8.RuneSelf || asciiLetters[rest[n]] != 0) {
		return 0
	}
	s.plain = append(s.plain, rest[:n]...)
	if s.differ {
		s.written = append(s.written, rest[:n]...)
	}
	return n
}

func (s *splitter) character(r rune) {
	if standsAlone(r) {
		s.end(false)
		s.plain = utf8.AppendRune(s.plain, r)
		s.end(false)
		return
	}
	l := spelled(r)
	if l.plain == "" {
		if !isAccent(r) {
			s.end(false)
		}
		return
	}
	if l.plain != l.written && !s.differ {
		s.differ, s.written = true, append(s.written[:0], s.plain...)
	}
	s.plain = append(s.plain, l.plain...)
	if s.differ {
		s.written = append(s.written, l.written...)
	}
}

// end hands over the word that was read. A name may go on behind it.
func (s *splitter) end(goesOn bool) {
	if len(s.plain) > 0 {
		s.take(bounded(s.plain), nextWord)
		if s.differ {
			s.take(bounded(s.written), spelling)
		} else if short := withoutZeros(s.plain); len(short) < len(s.plain) {
			s.take(bounded(short), spelling)
		}
		if goesOn || s.words > 0 {
			s.hyphened = s.words == 0 || s.hyphened && s.sign == '-'
			s.name = append(append(s.name, '-'), s.plain...)
			s.words++
		}
		s.plain, s.differ = s.plain[:0], false
	}
	if !goesOn {
		s.endName()
	}
}

// withoutZeros gives a number as people say it: 00896 is 896. Other words stay as they are.
func withoutZeros(word []byte) []byte {
	short := word
	for len(short) > 1 && short[0] == '0' {
		short = short[1:]
	}
	for _, c := range short {
		if len(short) == len(word) || c < '0' || c > '9' {
			return word
		}
	}
	return short
}

func (s *splitter) endName() {
	if s.words > 1 {
		s.take(bounded(s.name), name)
		if s.hyphened && !bytes.ContainsAny(s.name, "0123456789") {
			s.take(bounded(bytes.ReplaceAll(s.name, []byte("-"), nil)), joined)
		}
	}
	s.name, s.words = s.name[:0], 0
}

// bounded cuts a word where a character ends.
func bounded(word []byte) []byte {
	if len(word) <= maxWordBytes {
		return word
	}
	end := maxWordBytes
	for end > 0 && !utf8.RuneStart(word[end]) {
		end--
	}
	return word[:end]
}
