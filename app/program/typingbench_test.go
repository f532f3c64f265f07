package program

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/knowledge"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/itsm/ticket/tickettest"
)

// BenchmarkWhileTyping measures the suggestions beside a ticket while somebody types, and recomputing all due times after an SLA
// change, with 100,000 tickets and 1,000 articles.
func BenchmarkWhileTyping(b *testing.B) {
	const tickets, articles = 100_000, 1000
	p := foundSite(b, b.TempDir())
	defer closeProgram(b, p)
	fillWith(b, p, 0, tickets, realisticTickets)
	queries := tickettest.Queries(tickets, 100)
	words := func(round int) string { return strings.Join(queries[round%len(queries)].Words, " ") }
	var drafts []record.Draft
	for i := range articles {
		draft, _, err := p.site.desk.CreationDraft(p.site.actor(), desk.Creation{
			Kind: knowledge.Article, Action: desk.ActionImport,
			Fields: map[string]record.Value{
				knowledge.FieldTitle: record.Text(fmt.Sprintf("%s %d", words(i), i)), knowledge.FieldBody: record.Text(words(i + 1)),
				knowledge.FieldStatus: record.Text(knowledge.Published),
			},
		})
		if err != nil {
			b.Fatal(err)
		}
		drafts = append(drafts, draft)
	}
	for batch := range slices.Chunk(drafts, limit.BatchEdits) {
		if _, err := p.site.store.Append(b.Context(), batch...); err != nil {
			b.Fatal(err)
		}
	}
	p.site.feed.FlushIndex(b.Context())
	for name, path := range map[string]string{
		"articles": "/articles/fitting?text=", "known-errors": "/problems/known-errors?text=", "fields": "/ticket-suggestions?text=",
	} {
		b.Run(name, func(b *testing.B) {
			var took []time.Duration
			for round := 0; b.Loop(); round++ {
				start := time.Now()
				if answer := callAPI(b, p, http.MethodGet, path+url.QueryEscape(words(round)), nil); answer.Code != http.StatusOK {
					b.Fatalf("%s: %d %s", path, answer.Code, answer.Body)
				}
				took = append(took, time.Since(start))
			}
			slices.Sort(took)
			b.ReportMetric(float64(took[len(took)*99/100].Microseconds())/1000, "p99-ms")
		})
	}
	b.Run("accuracy", func(b *testing.B) {
		for b.Loop() {
			if answer := callAPI(b, p, http.MethodGet, "/ticket-suggestions/accuracy", nil); answer.Code != http.StatusOK {
				b.Fatalf("%d %s", answer.Code, answer.Body)
			}
		}
	})
	b.Run("due", func(b *testing.B) {
		open := p.site.tables.For(ticket.Incident).Matching(map[string][]string{query.FacetPhase: {string(workflow.Open)}})
		var states []*record.State
		for _, id := range open {
			state, err := p.site.store.View(id)
			if err != nil {
				b.Fatal(err)
			}
			states = append(states, state)
		}
		for b.Loop() {
			for _, state := range states {
				ticketservice.NextDue(p.site.desk, state)
			}
		}
		b.ReportMetric(float64(len(states)), "open-tickets")
		b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*len(states)), "ns/ticket")
	})
}
