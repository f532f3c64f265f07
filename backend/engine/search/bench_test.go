package search_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/backend/engine/search"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/tickettest"
)

func BenchmarkSearch(b *testing.B) { benchmark(b, nil) }

func BenchmarkSearchEncrypted(b *testing.B) { benchmark(b, folderKey) }

const benchmarkTickets = 100_000

// ticketDocuments returns documents like those that the program builds for tickets.
func ticketDocuments(count int) []search.Document {
	documents := make([]search.Document, count)
	for n := range documents {
		t := tickettest.Make(n)
		text := []string{t.Description}
		for _, note := range t.Notes {
			text = append(text, note.Text)
		}
		documents[n] = search.Document{
			ID:      t.ID,
			Kind:    ticket.Incident,
			Title:   t.Title,
			Names:   []string{fmt.Sprintf("INC-LYO-%05d", n), fmt.Sprintf("INC-LYO-~%X", t.ID[:2])},
			Text:    strings.Join(text, "\n"),
			Changed: t.Created,
		}
	}
	return documents
}

// benchmark measures an index of 100,000 tickets: how fast it is filled, and how fast it answers.
func benchmark(b *testing.B, key []byte) {
	x := openWith(b, b.TempDir()+"/index", key)
	defer x.Close()
	documents := ticketDocuments(benchmarkTickets)
	start := time.Now()
	for some := range slices.Chunk(documents, 1000) {
		x.Put(some...)
	}
	if err := x.Flush(b.Context()); err != nil {
		b.Fatal(err)
	}
	rate := benchmarkTickets / time.Since(start).Seconds()
	queries := tickettest.Queries(benchmarkTickets, 200)
	var took []time.Duration
	for i := 0; b.Loop(); i++ {
		begin := time.Now()
		hits, err := x.Search(b.Context(), search.Request{Text: strings.Join(queries[i%len(queries)].Words, " "), Limit: 20})
		if err != nil || len(hits) == 0 {
			b.Fatal(len(hits), err)
		}
		took = append(took, time.Since(begin))
	}
	slices.Sort(took)
	b.ReportMetric(float64(took[len(took)/2].Microseconds())/1000, "p50-ms")
	b.ReportMetric(float64(took[len(took)*99/100].Microseconds())/1000, "p99-ms")
	b.ReportMetric(rate, "documents/s")
	b.ReportMetric(allToTopRatio(b, x), "all/top")
}

// allToTopRatio returns how many times longer it takes to find every ticket with a frequent word than to find the best 20.
func allToTopRatio(b *testing.B, x *search.Index) float64 {
	frequent := search.Request{Text: "printer", Limit: 20}
	var all, top time.Duration
	for range 20 {
		begin := time.Now()
		if _, err := x.Search(b.Context(), frequent); err != nil {
			b.Fatal(err)
		}
		top += time.Since(begin)
		begin = time.Now()
		found, err := x.All(b.Context(), frequent)
		if err != nil || len(found) < benchmarkTickets/100 {
			b.Fatal(len(found), err)
		}
		all += time.Since(begin)
	}
	return float64(all) / float64(top)
}
