package program

import (
	"testing"
	"time"

	"holdfast/app/scheduler"
)

// lookOverdue has the leader look at what is overdue, twice, as a tick and a new leadership would.
func lookOverdue(t *testing.T, p *Program) {
	t.Helper()
	followed(t, p) // the lists say what is due
	for range 2 {
		if err := p.RunJob(t.Context(), "sla-breaches"); err != nil {
			t.Fatal(err)
		}
	}
	waitCommitted(t, p)
}

// What a leader has looked at need not be looked at again only because the program was started anew.
func TestAStartKnowsWhatIsOverdue(t *testing.T) {
	const count = 300
	folder := t.TempDir()
	p := founded(t, folder)
	imported(t, p, exported(t, count), count)
	waitCommitted(t, p)
	untilListed(t, p)
	lookOverdue(t, p)
	untilListed(t, p)
	lookOverdue(t, p)
	known, _ := p.site.overdue.Snapshot()
	shutAt(t, p)
	p = openAt(t, folder)
	defer shutAt(t, p)
	found, told := p.site.overdue.Snapshot()
	for !told { // the leader is looking
		time.Sleep(time.Millisecond)
		found, told = p.site.overdue.Snapshot()
	}
	if len(known) == 0 || len(found) != len(known) {
		t.Errorf("%d overdue tickets were known, %d are after the start", len(known)/scheduler.CheckBytes, len(found)/scheduler.CheckBytes)
	}
	var again scheduler.CheckCache
	again.Restore(found, nil)
	if got, _ := again.Snapshot(); len(got) != len(found) || again.Len() != len(found)/scheduler.CheckBytes {
		t.Errorf("%d tickets were restored, want %d", len(got)/scheduler.CheckBytes, len(found)/scheduler.CheckBytes)
	}
}
