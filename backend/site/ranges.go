package site

import (
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/query"
	"holdfast/backend/service/sla"
)

// ParseDateRange parses a date filter: "2026-12-01..2026-12-31", "today", "..today-1", "2026-12-01T14:00:00Z.." or "-" for no date. The
// last day is included. now must be in the user's time zone, and start returns the first instant of a day.
func ParseDateRange(word string, now time.Time, start func(sla.Date) time.Time) (query.Range, error) {
	if word == query.None {
		return query.Undated, nil
	}
	first, last, between := strings.Cut(word, "..")
	if !between {
		last = first
	}
	var span query.Range
	var err error
	if first != "" {
		if span.From, _, err = parseDateBounds(first, now, start); err != nil {
			return span, err
		}
	}
	if last != "" {
		if _, span.To, err = parseDateBounds(last, now, start); err != nil {
			return span, err
		}
	}
	if first == "" && last == "" {
		return span, invalidDateError(word)
	}
	return span, nil
}

var relativeDayPattern = regexp.MustCompile(`^today(?:([+ -])(\d{1,4}))?$`) // an unescaped plus in a URL arrives as a space

// parseDateBounds parses a date or a relative day such as today-7, and returns the start of that day and of the next, as start computes
// them. For an RFC 3339 instant or "now", both results are that instant.
func parseDateBounds(word string, now time.Time, start func(sla.Date) time.Time) (from, to clock.Stamp, err error) {
	if at, err := time.Parse(time.RFC3339, word); err == nil {
		return clock.At(at), clock.At(at), nil
	}
	if word == "now" {
		return clock.At(now), clock.At(now), nil
	}
	day, err := sla.ParseDate(word)
	if err != nil {
		parts := relativeDayPattern.FindStringSubmatch(word)
		if parts == nil {
			return 0, 0, invalidDateError(word)
		}
		ahead, _ := strconv.Atoi(parts[2]) // digits only
		if parts[1] == "-" {
			ahead = -ahead
		}
		day = sla.DateOf(now).Add(ahead)
	}
	return clock.At(start(day)), clock.At(start(day.Add(1))), nil
}

// invalidDateError returns the error for a filter value that is not a valid date range, with examples of the syntax.
func invalidDateError(word string) error {
	return fault.New(
		fault.Invalid, "api.spanOf",
		i18n.T(
			"api.invalidDateRange", "“{{.value}}” is not a valid date range. Use 2026-12-01..2026-12-31, ..today, today-7..today or -.",
			"value", word,
		),
	)
}

// ParseNumberRange parses a number filter such as 10..20, 10.. or 12, or "-" for no value. Both bounds are included. If money is true, they
// are amounts such as 12.50, and the range is in cents.
func ParseNumberRange(word string, money bool) (query.Range, error) {
	if word == query.None {
		return query.NoNumber, nil
	}
	first, last, between := strings.Cut(word, "..")
	if !between {
		last = first
	}
	span := query.Range{From: query.MinNumericStamp}
	if first == "" && last == "" {
		return span, invalidNumberError(word)
	}
	if first != "" {
		number, ok := parseNumber(first, money)
		if !ok {
			return span, invalidNumberError(word)
		}
		span.From = query.NumericStamp(number)
	}
	if last != "" {
		number, ok := parseNumber(last, money)
		if !ok {
			return span, invalidNumberError(word)
		}
		span.To = query.NumericStamp(number) + 1 // the upper bound is included
	}
	return span, nil
}

// maxFilterNumber keeps input within the integers that a float64 represents exactly.
const maxFilterNumber = 1e15

// parseNumber parses an integer, or an amount of money, which it returns in cents.
func parseNumber(word string, money bool) (number int64, ok bool) {
	read, err := strconv.ParseFloat(word, 64)
	if money {
		read = math.Round(read * 100)
	}
	return int64(read), err == nil && read == math.Trunc(read) && math.Abs(read) < maxFilterNumber
}

// invalidNumberError returns the error for a filter value that is not a valid number or range, with examples of the syntax.
func invalidNumberError(word string) error {
	return fault.New(
		fault.Invalid, "api.figuresOf",
		i18n.T(
			"api.invalidNumberRange", "“{{.value}}” is not a valid number or range. Use 12, 10..20, 10.. or ..20, or - for no value.",
			"value", word,
		),
	)
}

// ParsePeriodBound parses the start or end of a reporting period: a date, a month, a time or a relative day such as today-7. For a day or
// month it returns the first instant in zone, so as the end of a period that day or month is excluded.
func ParsePeriodBound(word string, now time.Time, zone *time.Location) (time.Time, error) {
	for _, layout := range []string{
		time.DateOnly, time.RFC3339, "2006-01", "2.1.2006", "2006-01-02 15:04", "2006-01-02T15:04", "2006-01-02T15:04:05",
	} {
		if at, err := time.ParseInLocation(layout, word, zone); err == nil {
			return at.In(zone), nil
		}
	}
	at, _, err := parseDateBounds(word, now.In(zone), midnightIn(zone))
	if err != nil {
		return time.Time{}, fault.New(
			fault.Invalid, "api.report",
			i18n.T(
				"api.invalidPeriodBound", "“{{.value}}” is not a valid date. Use 2026-03-01, today-7 or 2026-03-01 14:00.", "value", word,
			),
		)
	}
	return at.Time().In(zone), nil
}
