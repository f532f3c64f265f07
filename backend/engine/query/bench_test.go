package query_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/query"
)

const benchedRows = 100_000

var benchedStates = []string{"new", "held", "closed", "assigned", "progress"}

// benched has 100,000 toys that run out over two years, one in four never.
func benched() *query.Table {
	table := newTable()
	first := time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC)
	sources := make([]query.Source, 0, benchedRows)
	for n := range benchedRows {
		source := toy{
			n: n, title: fmt.Sprint(n * 7919 % 100_003), status: benchedStates[n%5], team: fmt.Sprint("team", n%80), tags: []string{fmt.Sprint("tag", n%12)},
		}.source()
		if n%4 > 0 {
			source.Due = clock.At(first.Add(time.Duration(n*7919%benchedRows) * 10 * time.Minute))
		}
		sources = append(sources, source)
	}
	table.Put(sources...)
	return table
}

// measure reports how long the slowest of 100 took, beside the mean.
func measure(b *testing.B, work func(i int) error) {
	var took []time.Duration
	for i := 0; b.Loop(); i++ {
		start := time.Now()
		if err := work(i); err != nil {
			b.Fatal(err)
		}
		took = append(took, time.Since(start))
	}
	slices.Sort(took)
	b.ReportMetric(float64(took[len(took)*99/100].Microseconds())/1000, "p99-ms")
}

var openOnes = map[string][]string{"phase": {"open"}}

// benchLists reads first pages, one request after the other.
func benchLists(b *testing.B, requests ...query.Request) {
	table := benched()
	measure(b, func(i int) error {
		_, err := table.List(requests[i%len(requests)])
		return err
	})
}

// BenchmarkList reads first pages with the counts of all filters. The other benchmarks of this file are to be seen beside it.
func BenchmarkList(b *testing.B) {
	benchLists(
		b,
		query.Request{Order: "changedAt", Descending: true, Limit: 50},
		query.Request{Order: "title", Limit: 50, Filters: openOnes},
		query.Request{Order: "changedAt", Limit: 50, Filters: map[string][]string{"status": {"new"}, "team": {"team10", "team15"}}},
	)
}

// BenchmarkRange reads the same of what is due within a year.
func BenchmarkRange(b *testing.B) {
	year := query.Range{From: clock.At(time.Date(2025, 6, 1, 0, 0, 0, 0, time.UTC)), To: clock.At(time.Date(2026, 6, 1, 0, 0, 0, 0, time.UTC))}
	benchLists(b, query.Request{Order: "changedAt", Descending: true, Limit: 50, Filters: openOnes, Ranges: map[string][]query.Range{"due": {year}}})
}

// BenchmarkGrouped reads the same with the records of each state together.
func BenchmarkGrouped(b *testing.B) {
	benchLists(b, query.Request{Order: "changedAt", Descending: true, Limit: 50, Filters: openOnes, GroupBy: "status", Groups: benchedStates})
}

// BenchmarkBoard reads the counts and the first 20 cards of each column.
func BenchmarkBoard(b *testing.B) {
	table := benched()
	measure(b, func(int) error {
		_, err := table.Board(query.Request{Order: "changedAt", Descending: true, Limit: 20}, "status", benchedStates)
		return err
	})
}

// BenchmarkMonth reads six weeks with some 4,500 records that are due, the first five of each day.
func BenchmarkMonth(b *testing.B) {
	table := benched()
	var bounds []clock.Stamp
	for day := range 43 {
		bounds = append(bounds, clock.At(time.Date(2026, 2, 23+day, 0, 0, 0, 0, time.UTC)))
	}
	measure(b, func(int) error {
		_, err := table.Days(query.Request{Limit: 5, Filters: openOnes}, "due", bounds)
		return err
	})
}
