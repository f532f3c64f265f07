package api

import (
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/query"
	"holdfast/backend/service/sla"
)

// spanOf reads a span of time as filters name it: "2026-12-01..2026-12-31", "today", "..today-1", "2026-12-01T14:00:00Z.." or "-" for
// no date. now is in the reader's zone, start says where a day begins, and the last day belongs to the span.
func spanOf(word string, now time.Time, start func(sla.Date) time.Time) (query.Range, error) {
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
		if span.From, _, err = instantOf(first, now, start); err != nil {
			return span, err
		}
	}
	if last != "" {
		if _, span.To, err = instantOf(last, now, start); err != nil {
			return span, err
		}
	}
	if first == "" && last == "" {
		return span, notADate(word)
	}
	return span, nil
}

var relativeDay = regexp.MustCompile(`^today(?:([+ -])(\d{1,4}))?$`) // a plus that nobody encoded arrives as a space

// instantOf gives where a day or an instant begins, and where it ends.
func instantOf(word string, now time.Time, start func(sla.Date) time.Time) (from, to clock.Stamp, err error) {
	if at, err := time.Parse(time.RFC3339, word); err == nil {
		return clock.At(at), clock.At(at), nil
	}
	if word == "now" {
		return clock.At(now), clock.At(now), nil
	}
	day, err := sla.ParseDate(word)
	if err != nil {
		parts := relativeDay.FindStringSubmatch(word)
		if parts == nil {
			return 0, 0, notADate(word)
		}
		ahead, _ := strconv.Atoi(parts[2]) // digits only
		if parts[1] == "-" {
			ahead = -ahead
		}
		day = sla.DateOf(now).Add(ahead)
	}
	return clock.At(start(day)), clock.At(start(day.Add(1))), nil
}

func notADate(word string) error {
	return fault.Newf(fault.Invalid, "api.spanOf", "%q is no span of time. Write it as 2026-12-01..2026-12-31, ..today, today-7..today or -.", word)
}

// figuresOf reads a span of numbers such as 10..20, 10.. or 12; of money in the currency's unit. "-" is that there is none.
func figuresOf(word string, money bool) (query.Range, error) {
	if word == query.None {
		return query.Figureless, nil
	}
	first, last, between := strings.Cut(word, "..")
	if !between {
		last = first
	}
	span := query.Range{From: query.LeastFigure}
	if first == "" && last == "" {
		return span, notANumber(word)
	}
	if first != "" {
		number, ok := figureCalled(first, money)
		if !ok {
			return span, notANumber(word)
		}
		span.From = query.Figure(number)
	}
	if last != "" {
		number, ok := figureCalled(last, money)
		if !ok {
			return span, notANumber(word)
		}
		span.To = query.Figure(number) + 1 // the last one belongs to the span
	}
	return span, nil
}

// figuresMost keeps what people type within whole numbers that are exact.
const figuresMost = 1e15

// figureCalled reads a whole number, or an amount of money in hundredths.
func figureCalled(word string, money bool) (number int64, ok bool) {
	read, err := strconv.ParseFloat(word, 64)
	if money {
		read = math.Round(read * 100)
	}
	return int64(read), err == nil && read == math.Trunc(read) && math.Abs(read) < figuresMost
}

func notANumber(word string) error {
	return fault.Newf(fault.Invalid, "api.figuresOf", "%q is no number. Write it as 12, 10..20, 10.. or ..20; - is none.", word)
}

func ParsePeriodBound(word string, now time.Time, zone *time.Location) (time.Time, error) {
	for _, layout := range []string{time.DateOnly, time.RFC3339, "2006-01", "2.1.2006", "2006-01-02 15:04", "2006-01-02T15:04", "2006-01-02T15:04:05"} {
		if at, err := time.ParseInLocation(layout, word, zone); err == nil {
			return at.In(zone), nil
		}
	}
	at, _, err := instantOf(word, now.In(zone), midnightIn(zone))
	if err != nil {
		return time.Time{}, fault.Newf(fault.Invalid, "api.report", "%q is no day. Write 2026-03-01, today-7, or 2026-03-01 14:00.", word)
	}
	return at.Time().In(zone), nil
}
