package program

import (
	"os"
	"slices"
	"testing"
	"time"

	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket"
)

// BenchmarkFirstSync measures from the moment a new desktop joins until it lists some tickets, lists all of them, and has their history
// too.
func BenchmarkFirstSync(b *testing.B) {
	for name, count := range map[string]int{"10k": 10_000, "100k": 100_000} {
		b.Run(name, func(b *testing.B) {
			folder := b.TempDir() // devices join there
			if err := os.CopyFS(folder, os.DirFS(folderWithTickets(b, count))); err != nil {
				b.Fatal(err)
			}
			p := openAt(b, folder)
			defer closeProgram(b, p)
			for b.Loop() {
				start := time.Now()
				other := joinDesktop(b, p, b.TempDir())
				listed := func(least int) float64 {
					waittest.For(b, "the tickets to be listed", func() (any, bool) {
						listed := other.site.tables.For(ticket.Incident).Len()
						return listed, listed >= least
					})
					return float64(time.Since(start).Milliseconds())
				}
				b.ReportMetric(listed(1), "first-ms")
				b.ReportMetric(listed(count), "listed-ms")
				waitCaughtUp(b, other, p)
				b.ReportMetric(float64(time.Since(start).Milliseconds()), "whole-ms")
				closeProgram(b, other)
			}
		})
	}
}

// TestOpenTicketsSyncFirst checks which tickets a new device of a site would receive first.
func TestOpenTicketsSyncFirst(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	const count = 300
	fill(t, p, count)
	tickets := p.site.tables.For(ticket.Incident)
	waittest.Equal(t, "the number of listed tickets", count, func() int { return tickets.Len() })
	first := p.site.lists.SyncFirst(p.site.tables, record.SiteSpace("LYO"))
	open := 0
	err := p.site.store.EachView(t.Context(), func(state *record.State) error {
		status := state.Shown("status").AsText()
		if state.Kind != ticket.Incident || status == "closed" || status == "on_hold" {
			return nil
		}
		if open++; !slices.Contains(first, state.ID) {
			t.Errorf("a ticket that is %s comes with the rest", status)
		}
		return nil
	})
	if err != nil || open == 0 || len(first) < 50+open {
		t.Errorf("%d tickets come first, and %d are open: %v", len(first), open, err)
	}
	if others := p.site.lists.SyncFirst(p.site.tables, record.SiteSpace("BER")); len(others) != 0 {
		t.Errorf("%d tickets of another site come first", len(others))
	}
}
