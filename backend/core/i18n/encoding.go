package i18n

import (
	"encoding/json"
	"strings"
)

// storedText is the stored form of a Text. It includes the English templates, so that a program that does not know the message id, because
// it is older or newer, can still show it.
type storedText struct {
	Name      string       `json:"name,omitempty"` // of an argument
	Kind      kind         `json:"kind,omitempty"`
	ID        string       `json:"id,omitempty"`
	Text      string       `json:"text,omitempty"`
	Singular  string       `json:"singular,omitempty"`
	Number    int64        `json:"number,omitempty"`
	Arguments []storedText `json:"arguments,omitempty"`
}

// Encode returns the text in a form that can be stored or sent to another device, and still be translated after [Decode].
func (t Text) Encode() string {
	encoded, _ := json.Marshal(t.stored("")) // strings and integers cannot fail
	return string(encoded)
}

// stored converts the text and its arguments to their serialisable form. name is its name as an argument, or "" at the top level.
func (t Text) stored(name string) storedText {
	s := storedText{Name: name, Kind: t.kind, ID: t.id, Text: t.text, Singular: t.singular, Number: t.number}
	for _, a := range t.arguments {
		s.Arguments = append(s.Arguments, a.value.stored(a.name))
	}
	return s
}

// encodedBytesMax limits the work that a text from another device can cause.
const encodedBytesMax = 64 << 10

// Decode reverses [Text.Encode]. If encoded is empty, too long or damaged, it returns english as a verbatim text.
func Decode(encoded, english string) Text {
	var s storedText
	if len(encoded) > encodedBytesMax || json.Unmarshal([]byte(encoded), &s) != nil {
		return Verbatim(english)
	}
	if text, ok := s.text(); ok {
		return text
	}
	return Verbatim(english)
}

// text converts the stored form back. It returns false if a template does more than insert each argument, since it came from elsewhere.
func (s *storedText) text() (Text, bool) {
	t := Text{kind: s.Kind, id: s.ID, text: s.Text, singular: s.Singular, number: s.Number}
	if (s.Kind == message || s.Kind == plural) && !(insertsOnce(s.Text) && insertsOnce(s.Singular)) {
		return Text{}, false
	}
	for i := range s.Arguments {
		value, ok := s.Arguments[i].text()
		if !ok {
			return Text{}, false
		}
		t.arguments = append(t.arguments, argument{s.Arguments[i].Name, value})
	}
	return t, true
}

// insertsOnce reports whether a template has only plain placeholders, and none of them twice. Nested repeats would grow exponentially.
func insertsOnce(template string) bool {
	seen := map[string]bool{}
	for _, name := range placeholder.FindAllString(template, -1) {
		if seen[name] {
			return false
		}
		seen[name] = true
	}
	return strings.Count(template, "{{") == len(seen)
}
