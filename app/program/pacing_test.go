package program

import (
	"testing"
	"time"

	"holdfast/backend/scheduler"
)

// TestPacedStoreWaitsForCommits ensures that an import of a million tickets does not pile up in memory while they are committed.
func TestPacedStoreWaitsForCommits(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	writer := &scheduler.PacedStore{Store: p.site.store, Patience: time.Minute}
	if _, err := writer.Append(t.Context(), ticketDrafts(t, 0, 500, p.site.actor().Person)...); err != nil {
		t.Fatal(err)
	}
	if left := p.site.store.PendingCount(); left > 0 {
		t.Fatalf("%d changes were not agreed yet", left)
	}
}

func TestPacedStoreCarriesOnWithoutALeader(t *testing.T) {
	founder := foundSite(t, t.TempDir())
	p := joinDesktop(t, founder, t.TempDir())
	defer closeProgram(t, p)
	waitCommitted(t, p)
	closeProgram(t, founder)
	writer := &scheduler.PacedStore{Store: p.site.store, Patience: 10 * time.Millisecond}
	person := p.site.actor().Person
	if _, err := writer.Append(t.Context(), ticketDrafts(t, 0, 10, person)...); err != nil {
		t.Fatal(err)
	}
	writer.Patience = time.Hour // it has learned that nobody agrees
	if _, err := writer.Append(t.Context(), ticketDrafts(t, 10, 10, person)...); err != nil {
		t.Fatal(err)
	}
	if left := p.site.store.PendingCount(); left != 20 {
		t.Fatalf("%d changes wait, want 20", left)
	}
}
