package visit

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// Stop is a job as far as its place in the day goes.
type Stop struct {
	Start time.Time // when somebody is expected there; zero: any time that day
	Due   time.Time // until when it has to be done; zero: no such time
	Place string    // where it is, as people write it; "" where nobody said
}

// Route gives the order in which the jobs of a day are done, as indexes: those with a start at their time, the others behind the last one at the same place, and
// what is left by place, the place where something is due first before the others.
func Route(stops []Stop) []int {
	at := func(i int) string { return strings.ToLower(strings.TrimSpace(stops[i].Place)) }
	urgent := func(a, b int) int { return cmp.Or(later(stops[a].Due, stops[b].Due), cmp.Compare(a, b)) }
	var fixed, loose []int
	for i, stop := range stops {
		if stop.Start.IsZero() {
			loose = append(loose, i)
		} else {
			fixed = append(fixed, i)
		}
	}
	slices.SortStableFunc(fixed, func(a, b int) int { return cmp.Or(stops[a].Start.Compare(stops[b].Start), urgent(a, b)) })
	slices.SortStableFunc(loose, urgent)

	var order, rest []int
	taken := map[int]bool{}
	for n, i := range fixed {
		order = append(order, i)
		again := slices.ContainsFunc(fixed[n+1:], func(next int) bool { return at(next) == at(i) })
		if at(i) == "" || again {
			continue
		}
		for _, other := range loose {
			if at(other) == at(i) {
				order, taken[other] = append(order, other), true
			}
		}
	}
	for _, i := range loose {
		if taken[i] {
			continue
		}
		for _, other := range loose { // in order of urgency, so the most urgent one brings along all others of its place
			if !taken[other] && (other == i || at(i) != "" && at(other) == at(i)) {
				rest, taken[other] = append(rest, other), true
			}
		}
	}
	return append(order, rest...)
}

// later compares times of which a missing one comes last.
func later(a, b time.Time) int {
	if a.IsZero() != b.IsZero() {
		if a.IsZero() {
			return 1
		}
		return -1
	}
	return a.Compare(b)
}
