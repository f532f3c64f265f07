package service

import (
	"slices"

	"holdfast/backend/service/metrics"
)

// results holds what a query has computed for one period.
type results struct {
	query    *metrics.Query
	facts    *metrics.Facts
	table    *metrics.Table
	timeAxis int // the dimension that divides the period, or -1
	buckets  map[string]bool
	// undivided has the totals over the whole period for a metric per failure. A failure that spans two intervals counts in both, so
	// these totals do not follow from the intervals.
	undivided *results
}

// resultsOf runs a query over facts.
func (b *reportBuilder) resultsOf(q *metrics.Query, facts *metrics.Facts) (r *results, err error) {
	r = &results{query: q, facts: facts, timeAxis: slices.Index(q.By, metrics.ByTime), buckets: map[string]bool{}}
	for _, bucket := range q.Buckets {
		r.buckets[bucket.Key] = true
	}
	if r.table, err = q.Run(facts); err == nil && q.IsPerFailure() && len(q.Buckets) > 1 {
		whole := *q
		whole.Buckets = []metrics.Bucket{{Period: q.Period, Key: allTime}}
		r.undivided, err = b.resultsOf(&whole, b.factsFor(&whole))
	}
	return r, err
}

// result returns a cell's value in a unit.
func (r *results) result(cell metrics.Cell, unit string) metrics.Result {
	if r.undivided != nil && cell[r.timeAxis] == "" {
		return r.undivided.result(cell, unit)
	}
	return r.table.Result(cell, unit)
}

// covers reports whether the period has a cell's interval. February, as the previous period, has none for the 31st of March.
func (r *results) covers(cell metrics.Cell) bool {
	return r.timeAxis < 0 || cell[r.timeAxis] == "" || r.buckets[cell[r.timeAxis]]
}
