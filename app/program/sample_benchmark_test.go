package program

import (
	"fmt"
	"net/http"
	"testing"

	"holdfast/backend/site"
)

// folderWithSample returns a data folder with the sample organisation and a number of tickets.
func folderWithSample(b *testing.B, tickets int) string {
	b.Helper()
	return cachedFolder(b, fmt.Sprint("sample-", tickets), func(folder string) *Program {
		p := openAt(b, folder)
		if _, err := p.CreateSite(b.Context(), site.SiteOptions{Name: "Lyon", Code: "LYO", Person: "Ana", Tickets: tickets}); err != nil {
			b.Fatal(err)
		}
		return p
	})
}

// BenchmarkTheSample measures a day's work in the sample organisation. Making a million tickets takes a quarter of an hour.
func BenchmarkTheSample(b *testing.B) {
	for _, tickets := range []int{100_000, 1_000_000} {
		b.Run(fmt.Sprint(tickets, " tickets"), func(b *testing.B) {
			folder := folderWithSample(b, tickets)
			closeProgram(b, openAt(b, folder)) // the first start proves what was written
			b.Run("start and end", func(b *testing.B) {
				for b.Loop() {
					closeProgram(b, openAt(b, folder))
				}
			})
			p := openAt(b, folder)
			defer closeProgram(b, p)
			for _, path := range []string{
				"/tickets?view=open&sort=due&limit=50", "/records?kind=asset&limit=50", "/search?limit=20&q=paper+jam",
				"/reports/created?period=12m&by=team",
			} {
				b.Run(path[1:], func(b *testing.B) {
					callAPIAndDecode[any](b, p, http.MethodGet, path, nil) // the first one sorts, or reads all tickets
					for b.Loop() {
						callAPI(b, p, http.MethodGet, path, nil)
					}
				})
			}
		})
	}
}
