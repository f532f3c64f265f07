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

// NameMatcher finds mentions of a person in text, regardless of spelling and separators. It errs towards matching: a false positive
// costs a look, but a missed mention breaks the law.
type NameMatcher struct {
	Written  []string // the names as they were given
	patterns [][]byte
}

const (
	minNameLength = 3 // shorter names match too much
	// phoneDigits is how many trailing digits of a phone number are compared, because prefixes are written in many ways.
	phoneDigits, minPhoneDigits = 8, 6
)

// nameFields are the fields of a person that hold one name, address or number each.
var nameFields = []string{
	identity.FieldTitle, identity.FieldEmail, identity.FieldLogin, identity.FieldPhone, identity.FieldEmergencyPhone,
	identity.FieldMobilePhone,
}

// IsNameField reports whether NewNameMatcher reads a field.
func IsNameField(kind, field string) bool {
	return kind == identity.Person &&
		(slices.Contains(nameFields, field) || field == identity.FieldOtherEmails || field == identity.FieldFormerEmails)
}

// NewNameMatcher returns a matcher for a person's name, addresses, login and phone numbers, and for any further names. The record may
// be empty.
func NewNameMatcher(person *record.State, more ...string) (names NameMatcher) {
	var all []string
	for _, field := range nameFields {
		all = append(all, person.Text(field))
	}
	for _, name := range slices.Concat(all, identity.OtherEmails(person), identity.FormerEmails(person), more) {
		if name = strings.TrimSpace(name); name != record.Removed && !slices.Contains(names.Written, name) {
			names.add(name)
		}
	}
	return names
}

// add registers a name with its search patterns: the trailing digits of a phone number, or every rotation of the name's words. It
// ignores names shorter than minNameLength.
func (n *NameMatcher) add(name string) {
	folded := string(bytes.TrimSpace(foldText(name)))
	if len(folded) < minNameLength {
		return
	}
	n.Written = append(n.Written, name)
	if len(folded) >= minPhoneDigits && !strings.ContainsFunc(folded, unicode.IsLetter) {
		n.patterns = append(n.patterns, []byte(folded[max(len(folded)-phoneDigits, 0):]))
		return
	}
	// Lists put the surname first, so match every rotation of the name.
	parts := strings.Fields(name)
	for first := range parts {
		n.patterns = append(n.patterns, foldText(strings.Join(slices.Concat(parts[first:], parts[:first]), " ")))
	}
}

// Matches reports whether a text contains one of the names as whole words.
func (n *NameMatcher) Matches(text string) bool {
	if text == "" {
		return false
	}
	words := foldText(text)
	return slices.ContainsFunc(n.patterns, func(name []byte) bool { return bytes.Contains(words, name) })
}

var transliterations = map[rune]string{'ß': "ss", 'æ': "a", 'œ': "o", 'ø': "o", 'ł': "l", 'đ': "d", 'ı': "i"}

// foldText returns the words of a text in lower case without diacritics, each surrounded by a space. Müller, Mueller and MULLER become
// equal, and adjacent digit groups become one number.
func foldText(text string) []byte {
	words, separated := append(make([]byte, 0, len(text)+2), ' '), false
	for _, letter := range norm.NFD.String(text) {
		last := words[len(words)-1]
		switch letter = unicode.ToLower(letter); {
		case letter >= utf8.RuneSelf && unicode.In(letter, unicode.Mn, unicode.Cf):
			continue
		case !unicode.IsLetter(letter) && !unicode.IsDigit(letter):
			separated = true
			continue
		case letter >= utf8.RuneSelf && unicode.In(letter, unicode.Han, unicode.Hiragana, unicode.Katakana): // written without spaces
			words = utf8.AppendRune(append(bytes.TrimSuffix(words, []byte(" ")), ' '), letter)
			separated = true
			continue
		case separated && last != ' ' && !(isDigit(letter) && endsInNumber(words)):
			words = append(words, ' ')
		case letter == 'e' && (last == 'a' || last == 'o' || last == 'u'):
			continue
		}
		separated = false
		if letter >= utf8.RuneSelf && transliterations[letter] != "" {
			words = append(words, transliterations[letter]...)
		} else {
			words = utf8.AppendRune(words, letter)
		}
	}
	return append(words, ' ')
}

func isDigit(letter rune) bool { return letter >= '0' && letter <= '9' }

// endsInNumber reports whether the last word consists only of digits, unlike a login such as eva2.
func endsInNumber(words []byte) bool {
	const enough = 20 // limits the scan, because a table of numbers folds into one long word
	last := bytes.TrimRightFunc(words[max(len(words)-enough, 0):], isDigit)
	return len(last) == 0 || last[len(last)-1] == ' '
}
