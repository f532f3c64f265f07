package visit

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// Stop is the part of a job that matters for planning a technician's day.
type Stop struct {
	Start time.Time // the appointment time; zero means any time that day
	Due   time.Time // the deadline; zero if there is none
	Place string    // the location as free text; empty if unknown
}

// Route orders a day's stops and returns their indexes. Appointments come in time order. Other stops follow the last appointment at the
// same place. The rest are grouped by place, starting with the place that has the earliest deadline.
func Route(stops []Stop) []int {
	at := func(i int) string { return strings.ToLower(strings.TrimSpace(stops[i].Place)) }
	urgent := func(a, b int) int { return cmp.Or(compareZeroLast(stops[a].Due, stops[b].Due), cmp.Compare(a, b)) }
	var fixed, flexible []int
	for i, stop := range stops {
		if stop.Start.IsZero() {
			flexible = append(flexible, i)
		} else {
			fixed = append(fixed, i)
		}
	}
	slices.SortStableFunc(fixed, func(a, b int) int { return cmp.Or(stops[a].Start.Compare(stops[b].Start), urgent(a, b)) })
	slices.SortStableFunc(flexible, urgent)

	var order, rest []int
	taken := map[int]bool{}
	for n, i := range fixed {
		order = append(order, i)
		again := slices.ContainsFunc(fixed[n+1:], func(next int) bool { return at(next) == at(i) })
		if at(i) == "" || again {
			continue
		}
		for _, other := range flexible {
			if at(other) == at(i) {
				order, taken[other] = append(order, other), true
			}
		}
	}
	for _, i := range flexible {
		if taken[i] {
			continue
		}
		for _, other := range flexible { // sorted by urgency, so the most urgent stop pulls in all others at its place
			if !taken[other] && (other == i || at(i) != "" && at(other) == at(i)) {
				rest, taken[other] = append(rest, other), true
			}
		}
	}
	return append(order, rest...)
}

// compareZeroLast compares two times and sorts the zero time last.
func compareZeroLast(a, b time.Time) int {
	if a.IsZero() != b.IsZero() {
		if a.IsZero() {
			return 1
		}
		return -1
	}
	return a.Compare(b)
}
