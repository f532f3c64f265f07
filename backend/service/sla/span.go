package sla

import (
	"iter"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// horizonYears limits how far ahead a due time is searched for.
const horizonYears = 100

// Span is the interval [From, To).
type Span struct {
	From, To time.Time
}

func (s Span) length() time.Duration { return s.To.Sub(s.From) }

// Skipped is a date on which the weekly hours did not apply.
type Skipped struct {
	Date Date
	Name string
	Open bool // true if it was open at other hours, false if it was closed
}

// openSpans yields the calendar's open spans after from, in order and without overlaps. It calls skipped, if not nil, for each special
// date.
func (c *Calendar) openSpans(from time.Time, skipped func(Skipped)) iter.Seq[Span] {
	return func(yield func(Span) bool) {
		if c == nil {
			yield(Span{from, from.AddDate(horizonYears, 0, 0)})
			return
		}
		first := DateOf(from.In(c.rules.Zone))
		last := first.Add(horizonYears * 366)
		covered := from
		for date := first.Add(-1); date.Before(last); date = date.Add(1) {
			windows, special := c.windowsOn(date)
			if special != "" && skipped != nil && !date.Before(first) {
				skipped(Skipped{date, special, len(windows) > 0})
			}
			for _, w := range windows {
				span := Span{maxTime(c.cachedAt(date, w.Open), covered), c.cachedAt(date, w.Close)}
				if !span.From.Before(span.To) {
					continue
				}
				covered = span.To
				if !yield(span) {
					return
				}
			}
		}
	}
}

// NextOpen returns the first open instant at or after t.
func (c *Calendar) NextOpen(t time.Time) (time.Time, error) {
	for span := range c.openSpans(t, nil) {
		return span.From, nil
	}
	return time.Time{}, neverDueError()
}

// SpansBetween returns the open spans clipped to [from, to).
func (c *Calendar) SpansBetween(from, to time.Time) []Span {
	if !from.Before(to) {
		return nil
	}
	var spans []Span
	for span := range c.openSpans(from, nil) {
		if !span.From.Before(to) {
			break
		}
		spans = append(spans, Span{span.From, minTime(span.To, to)})
	}
	return spans
}

// neverDueError returns the error for a target that is not reached within horizonYears.
func neverDueError() error {
	return fault.New(
		fault.Invalid,
		"sla.Due",
		i18n.T(
			"sla.neverDue",
			"This target would not be due within {{.years}} years. Add business hours to the calendar or shorten the target.", "years",
			horizonYears,
		),
	)
}

func maxTime(a, b time.Time) time.Time {
	if a.Before(b) {
		return b
	}
	return a
}

func minTime(a, b time.Time) time.Time {
	if b.Before(a) {
		return b
	}
	return a
}

// Upcoming returns up to count open spans from the given time. The first may already be in progress.
func (c *Calendar) Upcoming(from time.Time, count int) []Span {
	var next []Span
	for span := range c.openSpans(from, nil) {
		if next = append(next, Span{span.From.In(c.Zone()), span.To.In(c.Zone())}); len(next) >= count {
			break
		}
	}
	return next
}
