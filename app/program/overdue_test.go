package program

import (
	"testing"
	"time"
)

// lookOverdue has the leader look at what is overdue, twice, as a tick and a new leadership would.
func lookOverdue(t *testing.T, p *Program) {
	t.Helper()
	followed(t, p) // the lists say what is due
	for range 2 {
		if err := p.site.sharing.noteOverdue(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	until(t, p, func() bool { return p.site.store.PendingCount() == 0 })
}

// What a leader has looked at need not be looked at again only because the program was started anew.
func TestAStartKnowsWhatIsOverdue(t *testing.T) {
	const count = 300
	folder := t.TempDir()
	p := founded(t, folder)
	imported(t, p, exported(t, count), count)
	agreed(t, p)
	untilListed(t, p)
	lookOverdue(t, p)
	untilListed(t, p)
	lookOverdue(t, p)
	known, _ := p.site.overdue.kept()
	shutAt(t, p)
	p = openAt(t, folder)
	defer shutAt(t, p)
	found, told := p.site.overdue.kept()
	for !told { // the leader is looking
		time.Sleep(time.Millisecond)
		found, told = p.site.overdue.kept()
	}
	if len(known) == 0 || len(found) != len(known) {
		t.Errorf("%d overdue tickets were known, %d are after the start", len(known)/lookedBytes, len(found)/lookedBytes)
	}
	var again overdue
	again.restore(found, nil)
	if got, _ := again.kept(); len(got) != len(found) || again.count.Load() != int64(len(found)/lookedBytes) {
		t.Errorf("%d tickets were restored, want %d", len(got)/lookedBytes, len(found)/lookedBytes)
	}
}
