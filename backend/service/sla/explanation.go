package sla

import (
	"fmt"
	"strings"
	"time"
)

// maxUsedSpans limits the spans that an explanation lists.
const maxUsedSpans = 40

// Explanation records how a due time was computed.
type Explanation struct {
	Policy   string // the policy and its version, set by the caller that chose it
	Target   Target
	Calendar string
	Zone     string
	Start    time.Time
	Used     []Span    // the open time that counted, in order; at most maxUsedSpans
	Omitted  int       // the number of further spans
	Skipped  []Skipped // dates that differed from the weekly hours
	Pauses   []PausedTime
	// FixedDue is a manually set due time that replaces the computed one, and FixedReason its reason. It is zero if there is none.
	FixedDue    time.Time
	FixedReason string
}

// PausedTime is one pause and the open time that it excluded.
type PausedTime struct {
	Span Span
	Open time.Duration // for an ongoing pause, the time so far, or zero if the current time is unknown
}

// addUsed lists a non-empty span of open time that counted. Beyond maxUsedSpans it only counts them.
func (e *Explanation) addUsed(s Span) {
	if !s.From.Before(s.To) {
		return
	}
	if len(e.Used) >= maxUsedSpans {
		e.Omitted++
		return
	}
	e.Used = append(e.Used, s)
}

// addSkipped lists a holiday or other date with exceptional hours, unless it repeats the last one.
func (e *Explanation) addSkipped(s Skipped) {
	if n := len(e.Skipped); n == 0 || e.Skipped[n-1] != s {
		e.Skipped = append(e.Skipped, s)
	}
}

// close completes the explanation for a due time: it drops the exceptional dates after end, and lists the pauses that began before it
// with the open time that they cover.
func (e *Explanation) close(c *Calendar, end time.Time, pauses []Span) {
	lastDay := DateOf(end.In(c.Zone()))
	for len(e.Skipped) > 0 && lastDay.Before(e.Skipped[len(e.Skipped)-1].Date) {
		e.Skipped = e.Skipped[:len(e.Skipped)-1]
	}
	for _, p := range pauses {
		if !p.From.Before(end) {
			break
		}
		e.Pauses = append(e.Pauses, PausedTime{p, c.OpenBetween(p.From, p.To)})
	}
}

// measurePauses measures ongoing pauses up to end. If the clock has stopped, it also ends them there.
func (e *Explanation) measurePauses(c *Calendar, end time.Time, stopped bool) {
	for i := range e.Pauses {
		if p := &e.Pauses[i]; p.Span.To.IsZero() || p.Span.To.After(end) {
			p.Open = c.OpenBetween(p.Span.From, end)
			if stopped {
				p.Span.To = end
			}
		}
	}
}

// String formats the explanation in a few lines, with times in the calendar's zone.
func (e Explanation) String() string {
	const layout = "Mon 2006-01-02 15:04"
	zone := e.Start.Location()
	var b strings.Builder
	if !e.FixedDue.IsZero() {
		fmt.Fprintf(
			&b, "Due time set by hand: %s. %s\n", e.FixedDue.In(zone).Format(layout), strings.Join(strings.Fields(e.FixedReason), " "),
		)
	}
	fmt.Fprintf(&b, "%s from %s by the calendar %s (%s).", e.Target, e.Start.Format(layout), e.Calendar, e.Zone)
	for _, s := range e.Used {
		fmt.Fprintf(&b, "\nCounted: %s to %s.", s.From.In(zone).Format(layout), s.To.In(zone).Format(layout))
	}
	if e.Omitted > 0 {
		fmt.Fprintf(&b, "\nCounted: %d more windows.", e.Omitted)
	}
	for _, s := range e.Skipped {
		fmt.Fprintf(&b, "\nSpecial day: %s, %s.", s.Date, s.Name)
	}
	for _, p := range e.Pauses {
		if p.Span.To.IsZero() && p.Open == 0 {
			fmt.Fprintf(&b, "\nPaused since %s.", p.Span.From.In(zone).Format(layout))
			continue
		}
		end := "still going on"
		if !p.Span.To.IsZero() {
			end = "until " + p.Span.To.In(zone).Format(layout)
		}
		fmt.Fprintf(&b, "\nPaused: %s %s, %s of open time.", p.Span.From.In(zone).Format(layout), end, p.Open.Round(time.Second))
	}
	if e.Policy != "" {
		fmt.Fprintf(&b, "\nPolicy: %s.", e.Policy)
	}
	return b.String()
}
