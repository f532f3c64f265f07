// Package i18n translates the texts that the Go program shows to people. Code builds a [Text] from a message id, the English wording and
// named arguments, and passes it on like any other value. Whoever knows the reader turns it into a string with [Locale.Text].
// The translations are files in build/locales, in the format of go-i18n.
package i18n

import (
	"fmt"
	"time"
)

// Text is something to be shown in a language that is not known yet. The zero value is the empty text.
//
// In JSON, a Text is its English string. Do not put one into CBOR or gob; store the result of [Text.Encode] instead.
type Text struct {
	kind      kind
	id        string // of a message
	text      string // the English template of a message, a label, an instant in RFC 3339, a separator, or verbatim text
	singular  string // the English template of a plural message for a count of 1
	number    int64  // a number, the count of a plural message, or a duration in nanoseconds
	arguments []argument
}

type argument struct {
	name  string
	value Text
}

// kind says how a Text is rendered. The values are stored by [Text.Encode], so they must not change.
type kind string

const (
	verbatim kind = ""
	message  kind = "message"
	plural   kind = "plural"
	term     kind = "term"
	number   kind = "number"
	date     kind = "date"
	dateTime kind = "datetime"
	duration kind = "duration"
	joined   kind = "joined"
)

// T returns a message. id and english must be string literals, because build/tools/messages compares them with the translations.
// arguments alternates names and values, and the template refers to a value as {{.name}}.
//
// A value that is a Text is translated too, a time.Time is formatted in its own zone, and a time.Duration is rounded to two units. Anything
// else is printed as by fmt.Sprint and never interpreted.
func T(id, english string, arguments ...any) Text {
	return Text{kind: message, id: id, text: english, arguments: pair(arguments)}
}

// N is like T for a message whose wording depends on a count, which the templates refer to as {{.count}}.
func N[Count ~int | ~int64 | ~uint64 | ~uint32](id string, count Count, singular, other string, arguments ...any) Text {
	return Text{kind: plural, id: id, text: other, singular: singular, number: int64(count), arguments: pair(arguments)}
}

// Verbatim returns a text that is the same in every language, such as a name or something that a person typed.
func Verbatim(text string) Text { return Text{text: text} }

// Term returns the label of a kind, field, state or choice. See [Locale.Term].
func Term(label string) Text { return Text{kind: term, text: label} }

// Number returns a number with the reader's thousands separators.
func Number[Integer ~int | ~int64 | ~uint64 | ~uint32](n Integer) Text {
	return Text{kind: number, number: int64(n)}
}

// Date returns the day of an instant in the instant's own zone.
func Date(at time.Time) Text { return Text{kind: date, text: at.Format(time.RFC3339)} }

// Join returns the texts with a separator between them. Empty texts are left out. Join whole sentences or list items, never parts of a
// sentence, because word order differs between languages.
func Join(separator string, texts ...Text) Text {
	list := Text{kind: joined, text: separator}
	for _, text := range texts {
		if !text.IsZero() {
			list.arguments = append(list.arguments, argument{value: text})
		}
	}
	if len(list.arguments) == 0 {
		return Text{}
	}
	return list
}

// And returns a list such as "a, b and c".
func And(texts ...Text) Text {
	if len(texts) < 2 {
		return Join("", texts...)
	}
	return T("format.and", "{{.first}} and {{.last}}", "first", Join(", ", texts[:len(texts)-1]...), "last", texts[len(texts)-1])
}

// Or returns a list such as "a, b or c".
func Or(texts ...Text) Text {
	if len(texts) < 2 {
		return Join("", texts...)
	}
	return T("format.or", "{{.first}} or {{.last}}", "first", Join(", ", texts[:len(texts)-1]...), "last", texts[len(texts)-1])
}

// Each converts strings to texts, as in And(Each(Term, labels)...).
func Each(convert func(string) Text, values []string) []Text {
	texts := make([]Text, len(values))
	for i, value := range values {
		texts[i] = convert(value)
	}
	return texts
}

// pair converts alternating names and values to arguments.
func pair(list []any) []argument {
	arguments := make([]argument, 0, len(list)/2)
	for i := 0; i+1 < len(list); i += 2 {
		arguments = append(arguments, argument{name: fmt.Sprint(list[i]), value: textOf(list[i+1])})
	}
	return arguments
}

// textOf converts a message argument to a Text. Times and durations are formatted later for the reader; other values become verbatim text.
func textOf(value any) Text {
	switch v := value.(type) {
	case Text:
		return v
	case string:
		return Verbatim(v)
	case time.Time:
		return Text{kind: dateTime, text: v.Format(time.RFC3339)}
	case time.Duration:
		return Text{kind: duration, number: int64(v)}
	}
	return Verbatim(fmt.Sprint(value))
}

// IsZero reports whether the text is empty.
func (t Text) IsZero() bool { return t.text == "" && (t.kind == verbatim || t.kind == term) }

// ID returns the id of a message, or "" for any other text.
func (t Text) ID() string { return t.id }

// Argument returns the value of a message's placeholder, or the empty text if it has none of that name.
func (t Text) Argument(name string) Text {
	for _, a := range t.arguments {
		if a.name == name {
			return a.value
		}
	}
	return Text{}
}

// String returns the text in English. Labels stay as they are.
func (t Text) String() string { return Locale{}.Text(t) }

// MarshalText returns the text in English.
func (t Text) MarshalText() ([]byte, error) { return []byte(t.String()), nil }

// UnmarshalText makes t a verbatim text.
func (t *Text) UnmarshalText(text []byte) error {
	*t = Verbatim(string(text))
	return nil
}
