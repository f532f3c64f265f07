package program

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"holdfast/app/api"
)

// sampled gives a data folder with the sample organisation and so many tickets, kept for the next run as stocked does.
func sampled(b *testing.B, tickets int) string {
	b.Helper()
	folder := filepath.Join(os.TempDir(), "holdfast-figures", fmt.Sprint("sample-", tickets))
	if _, err := os.Stat(folder); err == nil {
		return folder
	}
	building := folder + ".building"
	if err := os.RemoveAll(building); err != nil {
		b.Fatal(err)
	}
	p := openAt(b, building)
	if _, err := p.Found(b.Context(), api.FirstSite{Name: "Lyon", Code: "LYO", Person: "Ana", Tickets: tickets}); err != nil {
		b.Fatal(err)
	}
	p.site.feed.settle(b.Context())
	shutAt(b, p)
	if err := os.Rename(building, folder); err != nil {
		b.Fatal(err)
	}
	return folder
}

// BenchmarkTheSample measures a day's work in the sample organisation. Making a million tickets takes a quarter of an hour.
func BenchmarkTheSample(b *testing.B) {
	for _, tickets := range []int{100_000, 1_000_000} {
		b.Run(fmt.Sprint(tickets, " tickets"), func(b *testing.B) {
			folder := sampled(b, tickets)
			shutAt(b, openAt(b, folder)) // the first start proves what was written
			b.Run("start and end", func(b *testing.B) {
				for b.Loop() {
					shutAt(b, openAt(b, folder))
				}
			})
			p := openAt(b, folder)
			defer shutAt(b, p)
			for _, path := range []string{
				"/tickets?view=open&sort=due&limit=50", "/records?kind=asset&limit=50", "/search?limit=20&q=paper+jam", "/reports/created?period=12m&by=team",
			} {
				b.Run(path[1:], func(b *testing.B) {
					asked[any](b, p, http.MethodGet, path, nil) // the first one sorts, or reads all tickets
					for b.Loop() {
						ask(b, p, http.MethodGet, path, nil)
					}
				})
			}
		})
	}
}
