package query_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/query"
)

const benchmarkRows = 100_000

var benchmarkStates = []string{"new", "held", "closed", "assigned", "progress"}

// benchmarkTable returns 100,000 records with deadlines spread over two years; one in four has none.
func benchmarkTable() *query.Table {
	table := newTable()
	first := time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC)
	sources := make([]query.Source, 0, benchmarkRows)
	for n := range benchmarkRows {
		source := toy{
			n: n, title: fmt.Sprint(n * 7919 % 100_003), status: benchmarkStates[n%5], team: fmt.Sprint("team", n%80),
			tags: []string{fmt.Sprint("tag", n%12)},
		}.source()
		if n%4 > 0 {
			source.Due = clock.At(first.Add(time.Duration(n*7919%benchmarkRows) * 10 * time.Minute))
		}
		sources = append(sources, source)
	}
	table.Put(sources...)
	return table
}

// measure reports the 99th percentile of the duration in addition to the mean.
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

var openFilter = map[string][]string{"phase": {"open"}}

// benchLists reads the first page of each request in turn.
func benchLists(b *testing.B, requests ...query.Request) {
	table := benchmarkTable()
	measure(b, func(i int) error {
		_, err := table.List(requests[i%len(requests)])
		return err
	})
}

// BenchmarkList reads first pages with all facet counts. It is the baseline for the other benchmarks in this file.
func BenchmarkList(b *testing.B) {
	benchLists(
		b,
		query.Request{Order: "changedAt", Descending: true, Limit: 50},
		query.Request{Order: "title", Limit: 50, Filters: openFilter},
		query.Request{Order: "changedAt", Limit: 50, Filters: map[string][]string{"status": {"new"}, "team": {"team10", "team15"}}},
	)
}

// BenchmarkRange reads first pages of the records that are due within a year.
func BenchmarkRange(b *testing.B) {
	year := query.Range{
		From: clock.At(time.Date(2025, 6, 1, 0, 0, 0, 0, time.UTC)), To: clock.At(time.Date(2026, 6, 1, 0, 0, 0, 0, time.UTC)),
	}
	benchLists(b, query.Request{
		Order: "changedAt", Descending: true, Limit: 50, Filters: openFilter, Ranges: map[string][]query.Range{"due": {year}},
	})
}

// BenchmarkGrouped reads first pages grouped by status.
func BenchmarkGrouped(b *testing.B) {
	benchLists(b, query.Request{
		Order: "changedAt", Descending: true, Limit: 50, Filters: openFilter, GroupBy: "status", Groups: benchmarkStates,
	})
}

// BenchmarkBoard reads the counts and the first 20 cards of each column.
func BenchmarkBoard(b *testing.B) {
	table := benchmarkTable()
	measure(b, func(int) error {
		_, err := table.Board(query.Request{Order: "changedAt", Descending: true, Limit: 20}, "status", benchmarkStates)
		return err
	})
}

// BenchmarkMonth reads six weeks with some 4,500 records that are due, the first five of each day.
func BenchmarkMonth(b *testing.B) {
	table := benchmarkTable()
	var bounds []clock.Stamp
	for day := range 43 {
		bounds = append(bounds, clock.At(time.Date(2026, 2, 23+day, 0, 0, 0, 0, time.UTC)))
	}
	measure(b, func(int) error {
		_, err := table.Days(query.Request{Limit: 5, Filters: openFilter}, "due", bounds)
		return err
	})
}
