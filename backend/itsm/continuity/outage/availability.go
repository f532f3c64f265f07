package outage

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/service/sla"
)

// oneFailure is the gap below which two outages are one failure.
const oneFailure = 5 * time.Minute

// Availability is how a service did in a span of time.
type Availability struct {
	Agreed   time.Duration // the open time of its calendar, less announced maintenance
	Down     time.Duration // within that; overlaps count once
	Failures int
}

// AvailabilityIn reckons it for [from, to) from the outages of a service and of all that it needs. A nil calendar is always open.
func AvailabilityIn(calendar *sla.Calendar, from, to time.Time, outages []Outage) Availability {
	var announced, down []sla.Span
	for _, o := range outages {
		span := within(sla.Span{From: o.From, To: cmp.Or(o.To, to)}, sla.Span{From: from, To: to})
		switch {
		case !span.To.After(span.From), o.Extent == Impaired:
		case o.Announced:
			announced = append(announced, span)
		default:
			down = append(down, span)
		}
	}
	announced = union(announced)
	agreedIn := func(span sla.Span) time.Duration {
		open := calendar.OpenBetween(span.From, span.To)
		for _, maintenance := range announced {
			both := within(maintenance, span)
			open -= calendar.OpenBetween(both.From, both.To)
		}
		return open
	}
	a := Availability{Agreed: agreedIn(sla.Span{From: from, To: to})}
	var upSince time.Time
	for _, span := range union(down) {
		lost := agreedIn(span)
		if lost == 0 {
			continue
		}
		if span.From.Sub(upSince) >= oneFailure {
			a.Failures++
		}
		a.Down += lost
		upSince = span.To
	}
	return a
}

// Thousandths gives the share of agreed time that was up in thousandths of a percent, half up, and never all of it while anything was down. False: no time was
// agreed.
func (a Availability) Thousandths() (int, bool) {
	const all = 100_000
	agreed := a.Agreed.Milliseconds()
	if agreed <= 0 {
		return 0, false
	}
	share := int((2*all*(agreed-a.Down.Milliseconds()) + agreed) / (2 * agreed))
	if a.Down > 0 {
		share = min(share, all-1)
	}
	return share, true
}

// Means gives the mean time to repair and that between failures; both are zero without a failure.
func (a Availability) Means() (mttr, mtbf time.Duration) {
	if a.Failures == 0 {
		return 0, 0
	}
	return a.Down / time.Duration(a.Failures), (a.Agreed - a.Down) / time.Duration(a.Failures)
}

func within(span, bounds sla.Span) sla.Span {
	if span.From.Before(bounds.From) {
		span.From = bounds.From
	}
	if span.To.After(bounds.To) {
		span.To = bounds.To
	}
	return span
}

func union(spans []sla.Span) (joined []sla.Span) {
	slices.SortFunc(spans, func(a, b sla.Span) int { return a.From.Compare(b.From) })
	for _, span := range spans {
		switch last := len(joined) - 1; {
		case last < 0 || span.From.After(joined[last].To):
			joined = append(joined, span)
		case span.To.After(joined[last].To):
			joined[last].To = span.To
		}
	}
	return joined
}
