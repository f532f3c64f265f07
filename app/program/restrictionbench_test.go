package program

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket/tickettest"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

const restrictionBenchTickets = 100_000

// fillRestricted fills a site with tickets, of which a percentage is restricted, and returns a member of their team and an outsider.
func fillRestricted(b *testing.B, p *Program, percent int) (member, outsider record.ID) {
	create := func(kind string, fields map[string]any) record.ID {
		id, _ := site.ParseID(
			callAPIAndDecode[site.RecordView](b, p, http.MethodPost, "/records/"+kind, map[string]any{"fields": fields}).ID,
		)
		return id
	}
	outsider = create("person", map[string]any{"title": "Olga", "active": true, "roles": []string{"technician"}})
	member = create("person", map[string]any{"title": "Hanna", "active": true, "roles": []string{"technician"}})
	team := create("team", map[string]any{"title": "HR", "members": []string{member.String(), p.site.actor().Person.String()}})
	waitCommitted(b, p)
	fillWith(b, p, 0, restrictionBenchTickets, func(b testing.TB, from, count int, author record.ID) []record.Draft {
		drafts := realisticTickets(b, from, count, author)
		for i := range drafts[:count*percent/100] {
			drafts[i].Mutations = append(drafts[i].Mutations, record.Mutation{
				Op: record.OpSet, Record: drafts[i].Mutations[0].Record, Field: record.FieldRestrictedTo, Value: record.Ref(team),
			})
		}
		return drafts
	})
	p.site.feed.CatchUp(b.Context())
	p.site.feed.FlushIndex(b.Context())
	listed := func(person record.ID) int { return p.Services().As(person).Tables.For("incident").Len() }
	if all, visible := listed(member), listed(outsider); all != restrictionBenchTickets || visible > all*(101-percent)/100 {
		b.Fatalf("the member lists %d tickets and the outsider %d", all, visible)
	}
	return member, outsider
}

// BenchmarkRestriction runs the same queries on two sites with the same tickets: one without restrictions, and one on which every tenth
// ticket is restricted. x-member and x-outsider are the ratios of the median times to that of the unrestricted site.
func BenchmarkRestriction(b *testing.B) {
	unrestricted, restricted := foundSite(b, b.TempDir()), foundSite(b, b.TempDir())
	defer closeProgram(b, unrestricted)
	defer closeProgram(b, restricted)
	anybody, _ := fillRestricted(b, unrestricted, 0)
	member, outsider := fillRestricted(b, restricted, 10)
	readers := []http.Handler{unrestricted.HandlerAs(anybody), restricted.HandlerAs(member), restricted.HandlerAs(outsider)}
	queries := tickettest.Queries(restrictionBenchTickets, 100)
	for _, work := range []struct{ name, path string }{
		{"page", "/records?kind=incident&limit=50&fields=-&sort=-changedAt"},
		{"columns", "/records?kind=incident&limit=200&fields=caller&fields=caller_name&fields=replies&sort=-changedAt"},
		{"columnsByTitle", "/records?kind=incident&limit=200&fields=caller&fields=caller_name&fields=replies&sort=title"},
		{"filtered", "/records?kind=incident&limit=50&fields=-&sort=title&filter=priority:3&filter=status:closed"},
		{"board", "/board?kind=incident&by=status&limit=20"},
		{"search", "/search?limit=20&q=WORDS"},
		{"searchedList", "/records?kind=incident&limit=50&fields=-&q=WORDS"},
	} {
		b.Run(work.name, func(b *testing.B) {
			took := make([][]time.Duration, len(readers))
			restrictedRows := 0 // in the member's last response
			for round := 0; b.Loop(); round++ {
				// The readers take turns at different queries, so that none finds caches that another has just warmed.
				reader := round % len(readers)
				query := queries[(round/len(readers)+reader*len(queries)/len(readers))%len(queries)]
				path := strings.Replace(work.path, "WORDS", url.QueryEscape(strings.Join(query.Words, " ")), 1)
				response, start := httptest.NewRecorder(), time.Now()
				readers[reader].ServeHTTP(response, httptest.NewRequest(http.MethodGet, web.Base+path, nil))
				if took[reader] = append(took[reader], time.Since(start)); response.Code != http.StatusOK {
					b.Fatalf("%s: %d %s", path, response.Code, response.Body)
				}
				if reader == 1 {
					restrictedRows = strings.Count(response.Body.String(), `"restrictedTo":`)
				}
			}
			if len(took[2]) < len(queries) {
				b.Skip("too few rounds to compare the readers; use -benchtime 1500x")
			}
			median := func(reader int) float64 {
				slices.Sort(took[reader])
				return float64(took[reader][len(took[reader])/2].Microseconds()) / 1000
			}
			b.ReportMetric(median(0), "unrestricted-ms")
			b.ReportMetric(float64(restrictedRows), "restricted-rows")
			b.ReportMetric(median(1)/median(0), "x-member")
			b.ReportMetric(median(2)/median(0), "x-outsider")
		})
	}
}
