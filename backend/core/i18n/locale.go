package i18n

import (
	"cmp"
	"regexp"
	"strings"
	"time"

	goi18n "github.com/nicksnyder/go-i18n/v2/i18n"
	"github.com/nicksnyder/go-i18n/v2/i18n/template"
	"golang.org/x/text/language"
	xmessage "golang.org/x/text/message"
)

// Locale is a reader's language. The zero value is for programs and for readers whose language is unknown: its messages are English, and it
// leaves labels as they are.
type Locale struct {
	chosen *catalogue
	pseudo bool
}

// For returns the locale for the first of the preferences that Holdfast is translated into, or the zero Locale. A preference is a language
// tag such as "de-AT", the value of an Accept-Language header, or a POSIX locale such as "de_DE.UTF-8".
func For(preferences ...string) Locale {
	for _, preference := range preferences {
		if name, _, _ := strings.Cut(preference, "."); !strings.ContainsAny(preference, ",;") {
			preference, _, _ = strings.Cut(name, "@")
		}
		tags, _, _ := language.ParseAcceptLanguage(preference) // a malformed preference has no tags
		for _, tag := range tags {
			if locale, found := match(tag, catalogues()); found {
				return locale
			}
		}
	}
	return Locale{}
}

// match returns the locale with exactly that tag, or else the first with the same language.
func match(tag language.Tag, all []*catalogue) (locale Locale, found bool) {
	if tag.String() == PseudoTag {
		return Locale{chosen: all[0], pseudo: true}, true
	}
	wanted, _, _ := tag.Raw()
	for _, c := range all {
		if base, _, _ := c.tag.Raw(); c.tag == tag || base == wanted && !found {
			locale, found = Locale{chosen: c}, true
		}
	}
	return locale, found
}

// catalogue returns the translations of the locale's language, or the English ones for the zero Locale.
func (l Locale) catalogue() *catalogue { return cmp.Or(l.chosen, catalogues()[0]) }

// IsZero reports whether no language was chosen.
func (l Locale) IsZero() bool { return l.chosen == nil }

// Tag returns the language's tag, such as "de". It is "en" for the zero Locale.
func (l Locale) Tag() string {
	if l.pseudo {
		return PseudoTag
	}
	return l.catalogue().Tag
}

// Text returns a text in the locale's language, or in English if it has no translation.
func (l Locale) Text(t Text) string {
	switch t.kind {
	case message, plural:
		return l.message(t)
	case term:
		return l.Term(t.text)
	case number:
		return l.Integer(t.number)
	case date, dateTime:
		at, _ := time.Parse(time.RFC3339, t.text) // written by Date or textOf
		if t.kind == date {
			return l.Date(at)
		}
		return l.DateTime(at)
	case duration:
		return l.Duration(time.Duration(t.number))
	case joined:
		parts := make([]string, len(t.arguments))
		for i, a := range t.arguments {
			parts[i] = l.Text(a.value)
		}
		return strings.Join(parts, t.text)
	}
	return t.text
}

// placeholder matches a reference to an argument in a template.
var placeholder = regexp.MustCompile(`\{\{\.\w+\}\}`)

// strictTemplates makes a translation fail if it refers to a missing argument, as one for a message from another release may.
var strictTemplates = &template.TextParser{Option: "missingkey=error"}

// message renders a message or plural message with its arguments filled in, falling back to English if it cannot be translated.
func (l Locale) message(t Text) string {
	values := make(map[string]string, len(t.arguments)+1)
	for _, a := range t.arguments {
		values[a.name] = l.Text(a.value)
	}
	request := goi18n.LocalizeConfig{MessageID: t.id, TemplateData: values, TemplateParser: strictTemplates}
	english := t.text
	if t.kind == plural {
		request.PluralCount, values["count"] = t.number, l.Integer(t.number)
		if t.number == 1 {
			english = t.singular
		}
	}
	if c := l.catalogue(); c.Tag != "en" {
		if translated, err := c.messages().Localize(&request); err == nil {
			return translated
		}
	}
	if l.pseudo {
		english = pseudoTranslate(english)
	}
	return placeholder.ReplaceAllStringFunc(english, func(name string) string { return values[name[len("{{."):len(name)-len("}}")]] })
}

// Term translates the label of a kind, field, state or choice. Labels are data that a site can change, so they carry no message id. A label
// is translated if it is one of the built-in or starter labels of another language. Any other label is the site's own and stays as it is.
func (l Locale) Term(label string) string {
	if l.chosen == nil {
		return label
	}
	own := l.chosen.terms()
	if _, isOwn := own.ids[label]; isOwn {
		if l.pseudo {
			return pseudoTranslate(label)
		}
		return label
	}
	for _, other := range catalogues() {
		if id, found := other.terms().ids[label]; found {
			return cmp.Or(own.labels[id], label)
		}
	}
	return label
}

// Integer formats a number with the language's thousands separators.
func (l Locale) Integer(n int64) string { return xmessage.NewPrinter(l.catalogue().tag).Sprint(n) }

// Decimal formats a number with the given number of decimals and the language's separators.
func (l Locale) Decimal(value float64, decimals int) string {
	return xmessage.NewPrinter(l.catalogue().tag).Sprintf("%.*f", decimals, value)
}

// Date formats the day of an instant in the instant's own zone.
func (l Locale) Date(at time.Time) string { return at.Format(l.catalogue().Date) }

// Time formats the time of day of an instant in the instant's own zone.
func (l Locale) Time(at time.Time) string { return at.Format(l.catalogue().Time) }

// DateTime formats an instant in its own zone, to the minute.
func (l Locale) DateTime(at time.Time) string { return l.Date(at) + " " + l.Time(at) }

// Duration formats the length of a duration in at most two units, such as "45 s", "18 h 39 min" or "3 days 4 h". It ignores the sign.
func (l Locale) Duration(d time.Duration) string {
	if seconds := int64(d.Abs().Round(time.Second) / time.Second); seconds < 60 {
		return l.Text(T("format.seconds", "{{.seconds}} s", "seconds", seconds))
	}
	total := int64(d.Abs().Round(time.Minute) / time.Minute)
	days, hours, minutes := total/(24*60), total/60%24, total%60
	var parts []Text
	if days > 0 {
		parts = append(parts, N("format.days", days, "{{.count}} day", "{{.count}} days"))
	}
	if hours > 0 {
		parts = append(parts, T("format.hours", "{{.hours}} h", "hours", hours))
	}
	if minutes > 0 && days == 0 {
		parts = append(parts, T("format.minutes", "{{.minutes}} min", "minutes", minutes))
	}
	return l.Text(Join(" ", parts...))
}
