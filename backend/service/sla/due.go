package sla

import (
	"slices"
	"time"
)

// Deadline is a due time with its explanation.
type Deadline struct {
	// Due is in the calendar's zone. It is zero while Paused.
	Due time.Time
	// Paused is true if an ongoing pause began before the target was used up, so that the due time is not known yet.
	Paused      bool
	Explanation Explanation
}

// Counted returns the periods up to the due time in which the target is used up. For a manual due time or one that is more than three
// months away, that is all the time from the start.
func (d *Deadline) Counted() (spans []Span) {
	e := &d.Explanation
	if !e.FixedDue.IsZero() || d.Due.After(e.Start.AddDate(0, 3, 0)) {
		return []Span{{e.Start, d.Due}}
	}
	var c dueCalculator
	for _, pause := range e.Pauses {
		c.pauses = append(c.pauses, pause.Span)
	}
	for _, open := range e.hours.SpansBetween(e.Start, d.Due) {
		spans = append(spans, c.subtractPauses(open)...)
	}
	return spans
}

// Due returns the earliest instant at which the open time since start, excluding pauses, reaches the target. A clock that starts
// outside open time waits for the next opening; time that runs out exactly at closing is due at closing. Pauses may overlap and come in
// any order; one whose To is zero is ongoing. A nil calendar is always open. It fails if the target is invalid or more than a hundred
// years away.
func Due(c *Calendar, start time.Time, target Target, pauses []Span) (Deadline, error) {
	if err := target.validate(); err != nil {
		return Deadline{}, err
	}
	r := newDueCalculator(c, start, pauses)
	r.explanation.Target = target
	need, timed := target.openTime()
	if !timed {
		return r.workingDays(target)
	}
	return r.advance(start, need)
}

// DueAtPercent is like Due but returns when the given percentage of the target is used up.
func DueAtPercent(c *Calendar, start time.Time, target Target, pauses []Span, percent int) (Deadline, error) {
	if err := target.validate(); err != nil {
		return Deadline{}, err
	}
	need, timed := target.openTime()
	if !timed {
		whole, err := Due(c, start, target, nil)
		if err != nil {
			return Deadline{}, err
		}
		need = c.OpenBetween(start, whole.Due)
	}
	r := newDueCalculator(c, start, pauses)
	r.explanation.Target = target
	return r.advance(start, need*time.Duration(percent)/100)
}

// Elapsed returns the open time in [from, to), excluding pauses.
func Elapsed(c *Calendar, from, to time.Time, pauses []Span) time.Duration {
	total := c.OpenBetween(from, to)
	for _, p := range normalizePauses(from, pauses) {
		end := to
		if !p.To.IsZero() {
			end = minTime(p.To, to)
		}
		total -= c.OpenBetween(maxTime(p.From, from), end)
	}
	return total
}

// dueCalculator walks along a calendar to find one due time and records the explanation.
type dueCalculator struct {
	calendar    *Calendar
	pauses      []Span
	explanation Explanation
}

// newDueCalculator returns a calculator for the due time of an SLA that runs from start in a business calendar, excluding pauses.
func newDueCalculator(c *Calendar, start time.Time, pauses []Span) *dueCalculator {
	return &dueCalculator{
		calendar: c, pauses: normalizePauses(start, pauses),
		explanation: Explanation{hours: c, Calendar: c.Key(), CalendarLabel: c.Label(), Zone: c.Zone().String(), Start: start.In(c.Zone())},
	}
}

// normalizePauses sorts pauses, merges those that touch and drops what lies before start. An ongoing pause absorbs all later ones.
func normalizePauses(start time.Time, pauses []Span) []Span {
	sorted := slices.Clone(pauses)
	slices.SortFunc(sorted, func(a, b Span) int { return a.From.Compare(b.From) })
	var out []Span
	for _, p := range sorted {
		ended := !p.To.IsZero()
		if ended && (!p.From.Before(p.To) || !start.Before(p.To)) {
			continue
		}
		p.From = maxTime(p.From, start)
		if n := len(out); n > 0 && (out[n-1].To.IsZero() || !out[n-1].To.Before(p.From)) {
			if !ended || out[n-1].To.IsZero() {
				out[n-1].To = time.Time{}
			} else {
				out[n-1].To = maxTime(out[n-1].To, p.To)
			}
			continue
		}
		out = append(out, p)
	}
	return out
}

// advance returns the deadline at which need of unpaused open time since from is used up, and records the spans in the explanation.
// The deadline is Paused if an ongoing pause begins before then.
func (c *dueCalculator) advance(from time.Time, need time.Duration) (Deadline, error) {
	for span := range c.calendar.openSpans(from, c.explanation.addSkipped) {
		for _, part := range c.subtractPauses(span) {
			if part.length() >= need {
				due := part.From.Add(need).In(c.calendar.Zone())
				c.explanation.addUsed(Span{part.From, due})
				return c.finish(due), nil
			}
			need -= part.length()
			c.explanation.addUsed(part)
		}
		if c.hasOngoingPauseBefore(span.To) {
			c.explanation.close(c.calendar, span.To, c.pauses)
			return Deadline{Paused: true, Explanation: c.explanation}, nil
		}
	}
	return Deadline{}, neverDueError()
}

// subtractPauses returns the parts of a span that no pause covers.
func (c *dueCalculator) subtractPauses(span Span) []Span {
	parts := []Span{}
	at := span.From
	for _, p := range c.pauses {
		if !p.To.IsZero() && !p.To.After(at) {
			continue
		}
		if !p.From.Before(span.To) {
			break
		}
		if at.Before(p.From) {
			parts = append(parts, Span{at, p.From})
		}
		if p.To.IsZero() {
			return parts
		}
		at = maxTime(at, p.To)
	}
	if at.Before(span.To) {
		parts = append(parts, Span{at, span.To})
	}
	return parts
}

// hasOngoingPauseBefore reports whether a pause that has not ended began before t.
func (c *dueCalculator) hasOngoingPauseBefore(t time.Time) bool {
	n := len(c.pauses)
	return n > 0 && c.pauses[n-1].To.IsZero() && c.pauses[n-1].From.Before(t)
}

// finish returns the Deadline for a computed due time, with its explanation of which business hours, holidays and pauses led to it.
func (c *dueCalculator) finish(due time.Time) Deadline {
	c.explanation.close(c.calendar, due, c.pauses)
	return Deadline{Due: due, Explanation: c.explanation}
}
