package program

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/problem"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/tickettest"
	"holdfast/backend/site"
)

// asProblems are as many problems, with the same words as the tickets of these numbers.
func asProblems(_ testing.TB, from, count int, author record.ID) []record.Draft {
	states := map[string]string{
		"new": problem.New, "in_progress": problem.Analysis, "on_hold": problem.Fixing, "resolved": problem.Resolved,
		"closed": problem.Closed,
	}
	drafts := tickettest.Drafts(from, count, record.SiteSpace("LYO"), author)
	for i := range drafts {
		drafts[i].Mutations = slices.DeleteFunc(drafts[i].Mutations, func(m record.Mutation) bool {
			return slices.Contains([]string{ticket.FieldCategory, ticket.FieldChannel, ticket.FieldLocation}, m.Field)
		})
		for j := range drafts[i].Mutations {
			m := &drafts[i].Mutations[j]
			m.Record[len(m.Record)-1] ^= 0xff
			switch {
			case m.Op == record.OpCreate:
				m.Kind = problem.Problem
			case m.Field == trait.FieldStatus:
				m.Value = record.Text(states[m.Value.AsText()])
			}
		}
	}
	return drafts
}

// BenchmarkProblemsBesideTickets runs the same queries on 100,000 problems and on as many tickets in one program. x-tickets is the
// ratio of the median times.
func BenchmarkProblemsBesideTickets(b *testing.B) {
	const count = 100_000
	p := foundSite(b, b.TempDir())
	defer closeProgram(b, p)
	fillWith(b, p, 0, count, realisticTickets)
	fillWith(b, p, 0, count, asProblems)
	p.site.feed.FlushIndex(b.Context())
	me := p.site.actor().Person.String()
	queries := tickettest.Queries(count, 100)
	read := func(path string) {
		if answer := callAPI(b, p, http.MethodGet, path, nil); answer.Code != http.StatusOK {
			b.Fatalf("%s: %d %s", path, answer.Code, answer.Body)
		}
	}
	get := func(path string) func(kind string, round int) {
		return func(kind string, _ int) { read(path + "&kind=" + kind) }
	}
	works := []struct {
		name string
		ask  func(kind string, round int)
	}{
		{"page", get("/records?limit=50&fields=-&sort=-changedAt")},
		{"filtered", get("/records?limit=50&fields=-&sort=title&filter=priority:3&filter=status:closed")},
		{"board", get("/board?by=status&limit=20")},
		{"search", func(kind string, round int) {
			words := strings.Join(queries[round%len(queries)].Words, " ")
			read("/search?limit=20&kind=" + kind + "&q=" + url.QueryEscape(words))
		}},
		{"make", func(kind string, round int) {
			given := creationBody("title", fmt.Sprint("One more ", round))
			if kind == ticket.Incident {
				given = creationBody("title", fmt.Sprint("One more ", round), "caller", me, "channel", "phone")
			}
			callAPIAndDecode[site.RecordView](b, p, http.MethodPost, "/records/"+kind, given)
		}},
	}
	for _, work := range works {
		b.Run(work.name, func(b *testing.B) {
			took := map[string][]time.Duration{}
			for round := 0; b.Loop(); round++ {
				for _, kind := range []string{ticket.Incident, problem.Problem} {
					start := time.Now()
					work.ask(kind, round)
					took[kind] = append(took[kind], time.Since(start))
				}
			}
			half := func(kind string) float64 {
				slices.Sort(took[kind])
				return float64(took[kind][len(took[kind])/2].Microseconds()) / 1000
			}
			b.ReportMetric(half(ticket.Incident), "tickets-ms")
			b.ReportMetric(half(problem.Problem), "problems-ms")
			b.ReportMetric(half(problem.Problem)/half(ticket.Incident), "x-tickets")
		})
	}
}
