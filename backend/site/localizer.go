package site

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/pdf"
	"holdfast/backend/service/metrics"
)

// LocaleParams holds the query parameters that select a document's language, time zone and label overrides.
type LocaleParams struct {
	Language string   `query:"language" doc:"the language of dates and built-in texts, such as de; by default English, with the site's labels as configured"`
	Zone     string   `query:"zone" doc:"the time zone, such as Europe/Berlin; defaults to the site's"`
	Words    []string `query:"words,explode" doc:"replacements for built-in labels, such as In progress=In Bearbeitung"`
}

// Localizer translates texts and formats dates and numbers for a document's reader.
type Localizer struct {
	Locale    i18n.Locale
	Location  *time.Location
	Overrides map[string]string
}

// Localizer returns a Localizer for the requested language, time zone and label overrides. It fails for an unknown time zone.
func (p *LocaleParams) Localizer(v *Services) (Localizer, error) {
	zone, err := v.ZoneByName(p.Zone)
	s := Localizer{Locale: i18n.For(p.Language), Location: zone, Overrides: ParseOverrides(p.Words)}
	return s, err
}

// ParseOverrides parses label replacements such as "In progress=In Bearbeitung". It ignores those without an equals sign.
func ParseOverrides(pairs []string) map[string]string {
	words := map[string]string{}
	for _, pair := range pairs {
		if from, to, found := strings.Cut(pair, "="); found {
			words[from] = to
		}
	}
	return words
}

// Text returns a text in the reader's language.
func (l Localizer) Text(text i18n.Text) string { return l.Override(l.Locale.Text(text)) }

// Term returns the override or the translation of the label of a kind, field, state or choice.
func (l Localizer) Term(label string) string { return cmp.Or(l.Overrides[label], l.Locale.Term(label)) }

// Override returns the replacement that the request supplied for the label word, or else word itself. It does not translate, because
// it is used for exported tables, which programs read back.
func (l Localizer) Override(word string) string { return cmp.Or(l.Overrides[word], word) }

// DateTime formats an instant as a date and time in the reader's time zone and language.
func (l Localizer) DateTime(at time.Time) string { return pdf.FormatTime(at.In(l.Location), l.Locale) }

// Date formats the day on which an instant falls in the reader's time zone. Use StoredDate for date-only fields.
func (l Localizer) Date(at time.Time) string { return l.Locale.Date(at.In(l.Location)) }

// TimeOfDay formats at as a time of day in the reader's time zone. It adds the date unless at falls on the same date as day, and returns a
// dash for a nil or zero time.
func (l Localizer) TimeOfDay(at *time.Time, day time.Time) string {
	switch {
	case at == nil || at.IsZero():
		return "–"
	case l.Date(*at) != l.Date(day):
		return l.DateTime(*at)
	}
	return l.Locale.Time(at.In(l.Location))
}

// Duration formats minutes, such as "1 h 30 min". It returns a dash for zero.
func (l Localizer) Duration(minutes int64) string {
	if minutes == 0 {
		return "–"
	}
	return l.Minutes(int(minutes))
}

// Minutes formats minutes, such as "1 h 30 min". Unlike Duration, it formats zero as "0 min".
func (l Localizer) Minutes(minutes int) string {
	hours := i18n.T("format.hours", "{{.hours}} h", "hours", minutes/60)
	rest := i18n.T("format.minutes", "{{.minutes}} min", "minutes", minutes%60)
	switch {
	case minutes < 60:
		return l.Locale.Text(rest)
	case minutes%60 == 0:
		return l.Locale.Text(hours)
	}
	return l.Locale.Text(i18n.Join(" ", hours, rest))
}

// Number formats a value with the given number of decimals and the language's decimal and thousands separators.
func (l Localizer) Number(value float64, decimals int) string {
	return l.Locale.Decimal(value, decimals)
}

// Period formats a period with its first and last included days.
func (l Localizer) Period(p metrics.Period) string {
	last := l.Date(p.To.Add(-time.Millisecond))
	if p.From.IsZero() {
		return l.Text(i18n.T("api.until", "All time up to {{.date}}", "date", last))
	}
	return strings.Join(slices.Compact([]string{l.Date(p.From), last}), " – ")
}

// DateTimeWithZone is like DateTime and adds the time zone, for readers in other zones.
func (l Localizer) DateTimeWithZone(at time.Time) string {
	return l.DateTime(at) + " " + l.Location.String()
}

// Percent formats a value that is already a percentage with one to three decimals, such as "97.0 %" or "99.995 %", or as "100 %". It
// returns a dash for nil.
func (l Localizer) Percent(percentage *float64) string {
	if percentage == nil {
		return "–"
	}
	if *percentage == 100 {
		return "100 %"
	}
	number := l.Number(*percentage, 3)
	return strings.TrimSuffix(strings.TrimSuffix(number, "0"), "0") + " %"
}

// FieldValue returns a field's display value in the reader's language and time zone. A time at midnight is shown as a date, and a
// flag that is not true as "".
func (l Localizer) FieldValue(definition record.Definition, field *FieldView) string {
	switch definition.Type {
	case record.TypeInstant:
		at, err := time.Parse(time.RFC3339, field.Display)
		switch local := at.In(l.Location); {
		case err != nil:
			return field.Display
		case definition.Day:
			return l.StoredDate(at)
		case local.Hour() == 0 && local.Minute() == 0:
			return l.Date(at)
		}
		return l.DateTime(at)
	case record.TypeFlag:
		if field.Value == true {
			return l.Text(i18n.T("api.yes", "Yes"))
		}
		return ""
	case record.TypeChoice:
		return l.Term(field.Display)
	}
	return field.Display
}
