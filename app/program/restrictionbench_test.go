package program

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket/tickettest"
)

// BenchmarkRestriction runs the same queries on 100,000 tickets for a member of a team, from whom nothing is hidden, and for an outsider,
// from whom every tenth ticket is. x-unrestricted is the ratio of the median times.
func BenchmarkRestriction(b *testing.B) {
	const count = 100_000
	p := foundSite(b, b.TempDir())
	defer closeProgram(b, p)
	create := func(kind string, fields map[string]any) record.ID {
		id, _ := api.ParseID(callAPIAndDecode[api.RecordView](b, p, http.MethodPost, "/records/"+kind, map[string]any{"fields": fields}).ID)
		return id
	}
	outsider := create("person", map[string]any{"title": "Olga", "active": true, "roles": []string{"technician"}})
	member := p.site.actor().Person
	team := create("team", map[string]any{"title": "HR", "members": []string{member.String()}})
	waitCommitted(b, p)
	fillWith(b, p, 0, count, func(b testing.TB, from, count int, author record.ID) []record.Draft {
		drafts := realisticTickets(b, from, count, author)
		for i := range drafts[:count/10] {
			drafts[i].Mutations = append(drafts[i].Mutations, record.Mutation{
				Op: record.OpSet, Record: drafts[i].Mutations[0].Record, Field: record.FieldRestrictedTo, Value: record.Ref(team),
			})
		}
		return drafts
	})
	p.site.feed.CatchUp(b.Context())
	p.site.feed.FlushIndex(b.Context())
	listed := func(person record.ID) int { return p.Services().As(person).Tables.For("incident").Len() }
	if all, visible := listed(member), listed(outsider); all != count || visible > count*91/100 {
		b.Fatalf("the member lists %d tickets and the outsider %d", all, visible)
	}
	queries := tickettest.Queries(count, 100)
	for _, work := range []struct{ name, path string }{
		{"page", "/records?kind=incident&limit=50&fields=-&sort=-changedAt"},
		{"filtered", "/records?kind=incident&limit=50&fields=-&sort=title&filter=priority:3&filter=status:closed"},
		{"board", "/board?kind=incident&by=status&limit=20"},
		{"search", "/search?limit=20&q=WORDS"},
		{"searchedList", "/records?kind=incident&limit=50&fields=-&q=WORDS"},
	} {
		b.Run(work.name, func(b *testing.B) {
			took, readers := map[record.ID][]time.Duration{}, []record.ID{member, outsider}
			for round := 0; b.Loop(); round++ {
				path := strings.Replace(work.path, "WORDS", url.QueryEscape(strings.Join(queries[round%len(queries)].Words, " ")), 1)
				slices.Reverse(readers) // the second reader finds warm caches
				for _, reader := range readers {
					response, start := httptest.NewRecorder(), time.Now()
					p.HandlerAs(reader).ServeHTTP(response, httptest.NewRequest(http.MethodGet, api.Base+path, nil))
					if took[reader] = append(took[reader], time.Since(start)); response.Code != http.StatusOK {
						b.Fatalf("%s: %d %s", path, response.Code, response.Body)
					}
				}
			}
			median := func(reader record.ID) float64 {
				slices.Sort(took[reader])
				return float64(took[reader][len(took[reader])/2].Microseconds()) / 1000
			}
			b.ReportMetric(median(member), "unrestricted-ms")
			b.ReportMetric(median(outsider), "restricted-ms")
			b.ReportMetric(median(outsider)/median(member), "x-unrestricted")
		})
	}
}
