package icalendar

import (
	"errors"
	"strings"
	"time"

	"github.com/teambition/rrule-go"
)

var (
	errRule    = errors.New("the recurrence rule cannot be expanded")
	errTooMany = errors.New("too many occurrences")
)

// intervalMax keeps a rule's next occurrence within the years that the library can compute.
const intervalMax = 1000

// The library goes through the lists of a rule for every day that it tries.
const ruleBytesMax, positionsMax = 2000, 31

// rule is a parsed RRULE.
type rule struct {
	options rrule.ROption // without the end, which expandRule applies
	count   int           // 0: no limit
	until   time.Time     // the last local time that may occur; zero: no limit
}

// parseRule reads the RRULE of a series that begins at first. It returns errRule for a rule that is malformed, repeats more often than
// daily or has an interval above intervalMax.
func parseRule(text string, first moment) (rule, error) {
	var r rule
	var parts []string
	for part := range strings.SplitSeq(strings.ToUpper(strings.ReplaceAll(text, " ", "")), ";") {
		value, isUntil := strings.CutPrefix(part, "UNTIL=")
		if !isUntil {
			if part != "" && !strings.HasPrefix(part, "X-") {
				parts = append(parts, part)
			}
			continue
		}
		until, valid := parseMoment(value, first.zone, first.zone)
		if !valid {
			return rule{}, errRule
		}
		if r.until = until.localIn(first.zone); first.allDay {
			r.until = until.local
		} else if until.allDay {
			r.until = until.local.Add(day - time.Second)
		}
	}
	options, err := rrule.StrToROption(strings.Join(parts, ";"))
	if err != nil || options.Freq > rrule.DAILY || options.Interval > intervalMax || len(text) > ruleBytesMax ||
		len(options.Bysetpos) > positionsMax {
		return rule{}, errRule
	}
	r.count, options.Count = max(options.Count, 0), 0 // some programs write COUNT=-1 for no limit
	options.Dtstart, options.Until = first.local, time.Date(9999, time.December, 31, 0, 0, 0, 0, time.UTC)
	r.options = *options
	return r, nil
}

// expandRule lists the starts that an RRULE generates up to a day past horizon, and counts them in f.generated. It returns errRule for an
// invalid or impossible rule, and errTooMany once that count exceeds occurrencesMax. It works on local times written as UTC, because the
// library gets the hours around a clock change wrong.
func (f *file) expandRule(text string, first moment, horizon time.Time) (starts []moment, err error) {
	defer func() {
		if recover() != nil { // the library reads beyond its tables for the 53rd Sunday of a month, and in the year 0
			starts, err = nil, errRule
		}
	}()
	if f.generated > occurrencesMax {
		return nil, errTooMany
	}
	r, err := parseRule(text, first)
	if err != nil {
		return nil, err
	}
	// The library lists every combination of these before the first occurrence.
	times := max(len(r.options.Byhour), 1) * max(len(r.options.Byminute), 1) * max(len(r.options.Bysecond), 1)
	if f.generated += times - 1; f.generated > occurrencesMax {
		return nil, errTooMany
	}
	series, err := rrule.NewRRule(r.options)
	if err != nil {
		return nil, errRule
	}
	last := horizon.Add(day) // no zone is a day ahead of UTC
	if !r.until.IsZero() && r.until.Before(last) {
		last = r.until
	}
	next, year := series.Iterator(), first.local.Year()
	for r.count == 0 || len(starts) < r.count {
		local, found := next()
		if !found { // an impossible rule, such as 30 February, was searched up to the year 9999: once is enough for one file
			f.generated += occurrencesMax
			return nil, errRule
		}
		// Years without an occurrence take as long to search as others.
		const occurrencesPerEmptyYear = 10
		f.generated, year = f.generated+max(local.Year()-year-1, 0)*occurrencesPerEmptyYear, local.Year()
		if local.After(last) {
			break
		}
		if f.generated++; f.generated > occurrencesMax {
			return nil, errTooMany
		}
		starts = append(starts, moment{local: local, zone: first.zone, allDay: first.allDay})
	}
	return starts, nil
}
