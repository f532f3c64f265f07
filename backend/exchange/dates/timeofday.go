package dates

import (
	"fmt"
	"regexp"
	"strings"
	"time"
)

var (
	// dayZero matches the date that spreadsheets and databases put before a time that has none.
	dayZero     = regexp.MustCompile(`^(1899-12-3[01]|1900-01-0[01]|1970-01-01|12/30/1899|30[./]12[./]1899)[ T]`)
	dayFraction = regexp.MustCompile(`^0[.,]\d+$`)
	midnight    = regexp.MustCompile(`[ T](0?0:00(:00(\.0+)?)?|12:00(:00)? AM)$`)
)

// IsTimeOfDay reports whether a text is a time without a date. A decimal number is not.
func IsTimeOfDay(text string) bool {
	text = dayZero.ReplaceAllString(text, "")
	return strings.ContainsAny(text, ":hHmM") && new(parts).parseTimeOfDay(text)
}

// IsDayFraction reports whether a text may be a time that a spreadsheet exported from a cell without a time format.
func IsDayFraction(text string) bool { return dayFraction.MatchString(text) }

// WithTimeOfDay returns a date with the time from another cell. It returns the date unchanged, and false, if either cannot be read or the
// date has another time. Midnight counts as none, because spreadsheets add it.
func WithTimeOfDay(date, clock string) (moment string, isJoined bool) {
	clock = dayZero.ReplaceAllString(strings.TrimSpace(clock), "")
	if IsDayFraction(clock) {
		p, _ := parseSerialDate("40000" + clock[1:min(len(clock), len("0.")+12)])
		clock = time.Time{}.Add(p.timeOfDay).Format(time.TimeOnly)
	}
	day := midnight.ReplaceAllString(strings.TrimSpace(date), "")
	var wanted parts
	p, ok := parseParts(day)
	if !ok || !wanted.parseTimeOfDay(clock) {
		return date, false
	}
	if p.hasTime {
		return date, p.timeOfDay == wanted.timeOfDay
	}
	if _, ok := parseParts(day + " " + clock); !ok { // a day number
		return fmt.Sprintf("%d-%02d-%02d %s", p.year, p.second, p.first, clock), true
	}
	return day + " " + clock, true
}

// IsDay reports whether a text is a date without a time. Midnight counts as none, because spreadsheets add it.
func IsDay(text string) bool {
	p, ok := parseParts(text)
	return ok && p.timeOfDay == 0
}
