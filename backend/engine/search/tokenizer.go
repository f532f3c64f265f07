package search

import (
	"bytes"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// maxWordBytes is the length to which terms are truncated.
const maxWordBytes = 64

// tokenizer splits text into words: runs of letters and digits, in lower case and without accents. It reuses its buffers across texts.
type tokenizer struct {
	plain, expanded []byte
	spellingsDiffer bool   // the two spellings of the current word differ
	compound        []byte // the words so far that are joined by punctuation without spaces, each prefixed with a hyphen
	compoundWords   int    // the number of words in compound
	onlyHyphens     bool   // only hyphens separate them
	separator       byte   // the character after the previous word
	emit            func(word []byte, kind tokenKind)
}

// tokenKind says what a token is.
type tokenKind uint8

const (
	tokenWord     tokenKind = iota
	tokenSpelling           // another spelling of the previous word
	// words joined by punctuation, such as a number or an address, as one term: -inc-lyo-00042. It follows its words
	tokenCompound
	tokenUnhyphenated // a compound of letters and hyphens as one word: wifi for Wi-Fi. It follows the compound
)

// tokenize calls emit for each token of a text, in order.
func (s *tokenizer) tokenize(text string, emit func(word []byte, kind tokenKind)) {
	s.emit = emit
	if !norm.NFC.IsNormalString(text) {
		text = norm.NFC.String(text)
	}
	for at := 0; at < len(text); {
		c := text[at]
		if c >= utf8.RuneSelf {
			r, size := utf8.DecodeRuneInString(text[at:])
			at += size
			if isHyphen(r) && len(s.plain) > 0 {
				s.endWord(at < len(text) && !endsCompound(text[at]))
				s.separator = '-'
			} else {
				s.addRune(r)
			}
			continue
		}
		if l := asciiLetters[c]; l != 0 {
			s.plain = append(s.plain, l)
			if s.spellingsDiffer {
				s.expanded = append(s.expanded, l)
			}
			at++
			continue
		}
		if len(s.plain) > 0 {
			at += s.appendSuffixSigns(text[at:])
			continues := at < len(text) && !endsCompound(text[at])
			if s.endWord(continues); continues {
				s.separator = text[at]
			}
		} else if endsCompound(c) {
			s.endCompound()
		}
		at++
	}
	s.endWord(false)
}

// endsCompound reports whether a character ends a compound. A new word starts after an apostrophe, as in l'imprimante.
func endsCompound(c byte) bool { return c <= ' ' || c == '\'' }

// isHyphen reports whether r is one of the hyphens and dashes that word processors substitute for the ASCII hyphen.
func isHyphen(r rune) bool { return r >= '\u2010' && r <= '\u2013' }

// appendSuffixSigns appends the trailing signs of names such as C++ and C# to the current word, and returns their number.
func (s *tokenizer) appendSuffixSigns(rest string) int {
	n := 0
	for n < len(rest) && (rest[n] == '+' || rest[n] == '#') {
		n++
	}
	if n == 0 || n < len(rest) && (rest[n] >= utf8.RuneSelf || asciiLetters[rest[n]] != 0) {
		return 0
	}
	s.plain = append(s.plain, rest[:n]...)
	if s.spellingsDiffer {
		s.expanded = append(s.expanded, rest[:n]...)
	}
	return n
}

// addRune adds a non-ASCII character's folded spellings to the current word. An accent is dropped, any other non-letter ends the word,
// and a character of a script without spaces is emitted as a word of its own.
func (s *tokenizer) addRune(r rune) {
	if isUnspacedScript(r) {
		s.endWord(false)
		s.plain = utf8.AppendRune(s.plain, r)
		s.endWord(false)
		return
	}
	l := fold(r)
	if l.plain == "" {
		if !isAccent(r) {
			s.endWord(false)
		}
		return
	}
	if l.plain != l.expanded && !s.spellingsDiffer {
		s.spellingsDiffer, s.expanded = true, append(s.expanded[:0], s.plain...)
	}
	s.plain = append(s.plain, l.plain...)
	if s.spellingsDiffer {
		s.expanded = append(s.expanded, l.expanded...)
	}
}

// endWord emits the current word and its alternative spelling. Unless continues is set, it also ends the compound.
func (s *tokenizer) endWord(continues bool) {
	if len(s.plain) > 0 {
		s.emit(truncateWord(s.plain), tokenWord)
		if s.spellingsDiffer {
			s.emit(truncateWord(s.expanded), tokenSpelling)
		} else if short := trimLeadingZeros(s.plain); len(short) < len(s.plain) {
			s.emit(truncateWord(short), tokenSpelling)
		}
		if continues || s.compoundWords > 0 {
			s.onlyHyphens = s.compoundWords == 0 || s.onlyHyphens && s.separator == '-'
			s.compound = append(append(s.compound, '-'), s.plain...)
			s.compoundWords++
		}
		s.plain, s.spellingsDiffer = s.plain[:0], false
	}
	if !continues {
		s.endCompound()
	}
}

// trimLeadingZeros returns a number without its leading zeros: 896 for 00896. Other words are returned unchanged.
func trimLeadingZeros(word []byte) []byte {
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

// endCompound emits the current compound if it has more than one word.
func (s *tokenizer) endCompound() {
	if s.compoundWords > 1 {
		s.emit(truncateWord(s.compound), tokenCompound)
		if s.onlyHyphens && !bytes.ContainsAny(s.compound, "0123456789") {
			s.emit(truncateWord(bytes.ReplaceAll(s.compound, []byte("-"), nil)), tokenUnhyphenated)
		}
	}
	s.compound, s.compoundWords = s.compound[:0], 0
}

// truncateWord cuts a word to at most maxWordBytes, at a character boundary.
func truncateWord(word []byte) []byte {
	if len(word) <= maxWordBytes {
		return word
	}
	end := maxWordBytes
	for end > 0 && !utf8.RuneStart(word[end]) {
		end--
	}
	return word[:end]
}
