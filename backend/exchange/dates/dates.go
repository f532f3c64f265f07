// Package dates parses dates in the many formats that people and tools write. Whether the day or the month comes first is decided from
// a whole column, not from one date.
package dates

import (
	"regexp"
	"strconv"
	"strings"
	"time"
)

// Order says which part of a date such as 3/4/2026 comes first.
type Order string

// The orders.
const (
	Unknown    Order = ""
	DayFirst   Order = "day-first"
	MonthFirst Order = "month-first"
)

// Evidence collects what the cells of a column reveal about its date order.
type Evidence struct {
	dayFirst, monthFirst int
	cells                dateCells
	Ambiguous            string // a sample date that is valid in both orders
	NeedsZone            bool   // some date has a time but no zone
}

// Add records what one cell reveals about the order and the zone, and reports whether it is written as a date.
func (e *Evidence) Add(text string) bool {
	p, ok := parseParts(text)
	switch {
	case !ok:
		return false
	case p.zone == nil && p.hasTime:
		e.NeedsZone = true
	}
	e.cells.add(p)
	switch {
	case p.unambiguous:
	case p.first > monthsInYear:
		e.dayFirst++
	case p.second > monthsInYear:
		e.monthFirst++
	case p.first != p.second && e.Ambiguous == "":
		e.Ambiguous = text
	}
	return true
}

// IsReadable reports whether a text is written as a date.
func IsReadable(text string) bool {
	_, ok := parseParts(text)
	return ok
}

// Order returns the order that all unambiguous dates have, or Unknown if there are none or they disagree.
func (e *Evidence) Order() Order {
	if e.dayFirst > 0 && e.monthFirst > 0 {
		return Unknown
	}
	return e.Majority()
}

// Majority returns the order that most unambiguous dates have, or Unknown if there are none.
func (e *Evidence) Majority() Order {
	switch {
	case e.dayFirst > 0 && e.dayFirst >= e.monthFirst:
		return DayFirst
	case e.monthFirst > 0:
		return MonthFirst
	}
	return Unknown
}

const monthsInYear = 12

// parts are the components of a date in the order in which they are written.
type parts struct {
	first, second, year int // first and second are day and month if unambiguous is true
	unambiguous         bool
	yearFirst           bool
	timeOfDay           time.Duration
	hasTime             bool
	zone                *time.Location
}

var (
	yearFirst = regexp.MustCompile(`^(\d{4})([-/.])(\d{1,2})[-/.](\d{1,2})\.?(?:$|[T ,])`)
	yearLast  = regexp.MustCompile(`^(\d{1,2})([-/.]) ?(\d{1,2})[-/.] ?(\d{4}|\d{2})(?:$|[T ,])`)
	dayName   = regexp.MustCompile(`^(\d{1,2})(?:\.|st|nd|rd|th|er)?[-/ ]+(?:de )?(\pL{3,})\.?[-/, ]+(?:de )?(\d{4}|\d{2})(?:$|[T ,])`)
	nameDay   = regexp.MustCompile(`^(\pL{3,})\.? (\d{1,2})(?:st|nd|rd|th)?,? (\d{4})(?:$|[T ,])`)
	dayClock  = regexp.MustCompile(
		`^(\d{1,2})[:hH.](\d{2})(?:[:.](\d{2})(?:[.,:]\d+)?)? ?([aApP]\.? ?[mM]\.?)?` +
			`(?: ?(?:UTC|GMT)?(Z|UTC|GMT|[+-]\d{2}(?::?\d{2})?|[EMP][SD]T|CDT|CES?T)(?: [A-Z]{3,4})?)?(?: Uhr| ?h| ?hrs)?$`,
	)
	weekday = regexp.MustCompile(`^(?:\pL{2,}\.?,|Mon|Tue|Wed|Thu|Fri|Sat|Sun) `)
)

// serialDate matches a date as spreadsheets store it and export it from cells without a date format: days since the end of 1899, with
// the time as a fraction.
var serialDate = regexp.MustCompile(`^([2-6]\d{4})(?:[.,](\d{1,12}))?$`)

// unixTime matches the seconds or milliseconds since 1970 for the years 2001 to 2033.
var unixTime = regexp.MustCompile(`^1\d{9}(\d{3})?$`)

// parseSerialDate parses a spreadsheet's day number, such as 46115.5, and reports whether the text is one.
func parseSerialDate(text string) (p parts, is bool) {
	m := serialDate.FindStringSubmatch(text)
	if m == nil {
		return p, false
	}
	day := time.Date(1899, 12, 30, 0, 0, 0, 0, time.UTC).AddDate(0, 0, atoiOrZero(m[1]))
	p = parts{first: day.Day(), second: int(day.Month()), year: day.Year(), unambiguous: true, hasTime: m[2] != ""}
	if p.hasTime {
		fraction, err := strconv.ParseFloat("0."+m[2], 64)
		if err != nil {
			return p, false
		}
		p.timeOfDay = min(time.Duration(fraction*float64(24*time.Hour)).Round(time.Second), 24*time.Hour-time.Second)
	}
	return p, true
}

// parseParts splits a date in any supported format, with its optional time and zone, into components. It neither decides the order of
// an ambiguous date nor checks that the day exists.
func parseParts(text string) (p parts, ok bool) {
	text = normaliseEastAsian(strings.Join(strings.Fields(text), " "))
	if day := weekday.FindString(text); day != "" && !nameDay.MatchString(text) {
		text = text[len(day):]
	}
	if p, is := parseSerialDate(text); is {
		return p, true
	}
	if unixTime.MatchString(text) {
		text = time.Unix(int64(atoiOrZero(text[:10])), 0).UTC().Format(time.RFC3339)
	}
	var rest string
	switch m := yearFirst.FindStringSubmatch(text); {
	case m != nil:
		p = parts{year: atoiOrZero(m[1]), second: atoiOrZero(m[3]), first: atoiOrZero(m[4]), unambiguous: true, yearFirst: true}
		rest = text[len(m[0]):]
	case yearLast.MatchString(text):
		m := yearLast.FindStringSubmatch(text)
		p = parts{first: atoiOrZero(m[1]), second: atoiOrZero(m[3]), year: fullYear(m[4]), unambiguous: m[2] == "."}
		rest = text[len(m[0]):]
	case dayName.MatchString(text):
		m := dayName.FindStringSubmatch(text)
		p = parts{first: atoiOrZero(m[1]), second: monthNumber(m[2]), year: fullYear(m[3]), unambiguous: true}
		rest = text[len(m[0]):]
	case nameDay.MatchString(text):
		m := nameDay.FindStringSubmatch(text)
		p = parts{first: atoiOrZero(m[2]), second: monthNumber(m[1]), year: atoiOrZero(m[3]), unambiguous: true}
		rest = text[len(m[0]):]
	default:
		if usual := inUsualForm(text); usual != text {
			return parseParts(usual)
		}
		return p, false
	}
	if p.first == 0 || p.second == 0 {
		return p, false
	}
	rest = strings.Trim(rest, " ,")
	return p, rest == "" || p.parseTimeOfDay(rest)
}

func atoiOrZero(digits string) int {
	n, err := strconv.Atoi(digits)
	if err != nil {
		return 0
	}
	return n
}

// fullYear expands a two-digit year, assuming that no ticket is older than 1970.
func fullYear(digits string) int {
	year := atoiOrZero(digits)
	switch {
	case len(digits) == 4:
		return year
	case year < 70:
		return 2000 + year
	}
	return 1900 + year
}

// parseTimeOfDay stores a 12-hour or 24-hour time and its optional zone in p, and reports whether the text is a valid time.
func (p *parts) parseTimeOfDay(text string) bool {
	for _, layout := range []string{"15:04", time.TimeOnly} { // Most times have these forms, which are much faster to read.
		if len(text) != len(layout) {
			continue
		}
		if at, err := time.Parse(layout, text); err == nil {
			p.timeOfDay, p.hasTime, p.zone = at.Sub(at.Truncate(24*time.Hour)), true, nil
			return true
		}
	}
	m := dayClock.FindStringSubmatch(text)
	if m == nil {
		m = dayClock.FindStringSubmatch(wholeHour.ReplaceAllString(beforeClock.ReplaceAllString(text, ""), "$1:00$2"))
	}
	if m == nil {
		return false
	}
	hour, minute, second := atoiOrZero(m[1]), atoiOrZero(m[2]), atoiOrZero(m[3])
	if half := strings.ToLower(m[4]); half != "" {
		if hour < 1 || hour > 12 {
			return false
		}
		hour %= 12
		if half[0] == 'p' {
			hour += 12
		}
	}
	if hour > 23 || minute > 59 || second > 59 {
		return false
	}
	p.timeOfDay = time.Duration(hour)*time.Hour + time.Duration(minute)*time.Minute + time.Duration(second)*time.Second
	p.hasTime = true
	p.zone = parseZone(m[5])
	return true
}

// zoneOffsets holds the hours from UTC of the common abbreviations that have one meaning.
var zoneOffsets = map[string]int{"EST": -5, "EDT": -4, "CDT": -5, "MST": -7, "MDT": -6, "PST": -8, "PDT": -7, "CET": 1, "CEST": 2}

// parseZone returns the zone for "Z", "UTC", "GMT", one of zoneOffsets or a numeric offset, and nil for "".
func parseZone(text string) *time.Location {
	switch text {
	case "":
		return nil
	case "Z", "UTC", "GMT":
		return time.UTC
	}
	if hours, isNamed := zoneOffsets[text]; isNamed {
		return time.FixedZone(text, hours*3600)
	}
	digits := strings.ReplaceAll(text[1:], ":", "")
	seconds := atoiOrZero(digits[:2])*3600 + atoiOrZero(digits[2:])*60
	if text[0] == '-' {
		seconds = -seconds
	}
	return time.FixedZone(text, seconds)
}

// monthNames are the beginnings of each month's names in the western European and Nordic languages, Polish, Russian and Turkish.
var monthNames = [monthsInYear][]string{
	{"jan", "jän", "ene", "gen", "sty", "янв", "oca"}, {"feb", "fév", "fev", "lut", "фев", "şub"},
	{"mar", "mär", "mrz", "maa", "mrt", "мар"}, {"apr", "avr", "abr", "kwi", "апр", "nis"},
	{"may", "mai", "mag", "mei", "maj", "май", "мая"}, {"jun", "juin", "giu", "cze", "июн", "haz"},
	{"jul", "juil", "lug", "lip", "июл", "tem"}, {"aug", "aoû", "aou", "ago", "sie", "авг", "ağu"},
	{"sep", "set", "wrz", "сен", "eyl"}, {"oct", "okt", "out", "ott", "paź", "окт", "eki"},
	{"nov", "lis", "ноя", "kas"}, {"dec", "dez", "déc", "dic", "des", "gru", "дек", "ara"},
}

// monthNumber returns 1 to 12 for a word that begins with one of monthNames, and otherwise 0.
func monthNumber(name string) int {
	name = strings.ToLower(name)
	for i, beginnings := range monthNames {
		for _, beginning := range beginnings {
			if strings.HasPrefix(name, beginning) {
				return i + 1
			}
		}
	}
	return 0
}

// Read parses a date with an optional time, and reports whether it is valid. order applies only to an ambiguous date, and Unknown means
// day first. A date without a time means midnight, and one without a zone is in the given zone.
func Read(text string, order Order, zone *time.Location) (time.Time, bool) {
	p, ok := parseParts(text)
	if order == Swapped {
		p.unswap()
	}
	if !ok {
		return time.Time{}, false
	}
	day, month := p.first, p.second
	if !p.unambiguous && order == MonthFirst {
		day, month = month, day
	}
	if p.zone != nil {
		zone = p.zone
	}
	at := time.Date(p.year, time.Month(month), day, 0, 0, 0, 0, zone)
	if month > monthsInYear || at.Day() != day {
		return time.Time{}, false
	}
	hour, minute, second := int(p.timeOfDay/time.Hour), int(p.timeOfDay/time.Minute)%60, int(p.timeOfDay/time.Second)%60
	return time.Date(p.year, time.Month(month), day, hour, minute, second, 0, zone), true
}
