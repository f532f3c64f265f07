package change

import (
	"slices"
	"time"

	"holdfast/backend/service/sla"
)

// Times are stretches of time. A calendar's are those at which it is open.
type Times interface {
	// SpansBetween gives what of [from, to) is in them.
	SpansBetween(from, to time.Time) []sla.Span
}

// Spans are times that do not overlap.
type Spans []sla.Span

// Length gives how long the spans are together.
func (s Spans) Length() time.Duration {
	var total time.Duration
	for _, span := range s {
		total += span.To.Sub(span.From)
	}
	return total
}

// SpansBetween gives what of [from, to) is in the spans.
func (s Spans) SpansBetween(from, to time.Time) []sla.Span {
	var within []sla.Span
	for _, span := range s {
		if span.From.Before(from) {
			span.From = from
		}
		if span.To.After(to) {
			span.To = to
		}
		if span.From.Before(span.To) {
			within = append(within, span)
		}
	}
	return within
}

// Joined gives spans in their order, without those that overlap.
func Joined(spans Spans) Spans {
	slices.SortFunc(spans, func(a, b sla.Span) int { return a.From.Compare(b.From) })
	var all Spans
	for _, span := range spans {
		if last := len(all) - 1; last >= 0 && !span.From.After(all[last].To) {
			if span.To.After(all[last].To) {
				all[last].To = span.To
			}
			continue
		}
		all = append(all, span)
	}
	return all
}

// Repeated are times that come back on some days, from one time of day to another by the clock on the wall.
type Repeated struct {
	Starts func(from, to time.Time) []time.Time // in their zone
	// Until is when each ends, in seconds from the midnight before its start; above a day where it goes into the next one.
	Until int
}

// SpansBetween gives what of [from, to) is in them.
func (r Repeated) SpansBetween(from, to time.Time) []sla.Span {
	var spans Spans
	for _, start := range r.Starts(from.AddDate(0, 0, -2), to) {
		spans = append(spans, sla.Span{From: start, To: time.Date(start.Year(), start.Month(), start.Day(), 0, 0, r.Until, 0, start.Location())})
	}
	return Joined(spans).SpansBetween(from, to)
}
