package governance

import (
	"bytes"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// Names are what somebody is known by in texts. They are found however they are spelled and set apart: a place too many costs a look, one too few breaks the law.
type Names struct {
	Written []string // as they were given
	sought  [][]byte
}

const (
	lettersMin = 3 // fewer find too much
	// phoneDigits is how many of a number's last digits count: what comes before them is written in many ways.
	phoneDigits, phoneDigitsMin = 8, 6
)

// NamesOf gives a person's name, addresses, numbers and login, with more that somebody knows of. The record may be empty.
func NamesOf(person *record.State, more ...string) (names Names) {
	var all []string
	for _, field := range []string{identity.FieldTitle, identity.FieldEmail, identity.FieldLogin, identity.FieldPhone, identity.FieldEmergencyPhone} {
		all = append(all, person.Text(field))
	}
	for _, name := range slices.Concat(all, identity.OtherEmails(person), more) {
		if name = strings.TrimSpace(name); name != record.Removed && !slices.Contains(names.Written, name) {
			names.add(name)
		}
	}
	return names
}

func (n *Names) add(name string) {
	whole := string(bytes.TrimSpace(folded(name)))
	if len(whole) < lettersMin {
		return
	}
	n.Written = append(n.Written, name)
	if len(whole) >= phoneDigitsMin && !strings.ContainsFunc(whole, unicode.IsLetter) {
		n.sought = append(n.sought, []byte(whole[max(len(whole)-phoneDigits, 0):]))
		return
	}
	// Tables put the surname first, wherever in the name it begins.
	parts := strings.Fields(name)
	for first := range parts {
		n.sought = append(n.sought, folded(strings.Join(slices.Concat(parts[first:], parts[:first]), " ")))
	}
}

// In reports whether a text has one of them as whole words.
func (n *Names) In(text string) bool {
	if text == "" {
		return false
	}
	words := folded(text)
	return slices.ContainsFunc(n.sought, func(name []byte) bool { return bytes.Contains(words, name) })
}

var spelledOut = map[rune]string{'ß': "ss", 'æ': "a", 'œ': "o", 'ø': "o", 'ł': "l", 'đ': "d", 'ı': "i"}

// folded gives the words of a text in small letters without marks, with one space around each. Müller, Mueller and MULLER become the same, and groups of
// digits one number.
func folded(text string) []byte {
	words, apart := append(make([]byte, 0, len(text)+2), ' '), false
	for _, letter := range norm.NFD.String(text) {
		last := words[len(words)-1]
		switch letter = unicode.ToLower(letter); {
		case letter >= utf8.RuneSelf && unicode.In(letter, unicode.Mn, unicode.Cf):
			continue
		case !unicode.IsLetter(letter) && !unicode.IsDigit(letter):
			apart = true
			continue
		case letter >= utf8.RuneSelf && unicode.In(letter, unicode.Han, unicode.Hiragana, unicode.Katakana): // written without spaces
			words = utf8.AppendRune(append(bytes.TrimSuffix(words, []byte(" ")), ' '), letter)
			apart = true
			continue
		case apart && last != ' ' && !(isDigit(letter) && endsInNumber(words)):
			words = append(words, ' ')
		case letter == 'e' && (last == 'a' || last == 'o' || last == 'u'):
			continue
		}
		apart = false
		if letter >= utf8.RuneSelf && spelledOut[letter] != "" {
			words = append(words, spelledOut[letter]...)
		} else {
			words = utf8.AppendRune(words, letter)
		}
	}
	return append(words, ' ')
}

func isDigit(letter rune) bool { return letter >= '0' && letter <= '9' }

// endsInNumber reports whether the last word has nothing but digits, as a login such as eva2 has not.
func endsInNumber(words []byte) bool {
	const enough = 20 // a table of numbers is one long word
	last := bytes.TrimRightFunc(words[max(len(words)-enough, 0):], isDigit)
	return len(last) == 0 || last[len(last)-1] == ' '
}
