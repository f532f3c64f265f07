package program

import (
	"bytes"
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/sla"
)

// noted reads what was noted of a ticket's promises.
func noted(t *testing.T, p *Program, id record.ID) []ticket.Breach {
	t.Helper()
	state, err := p.site.store.Committed(id)
	if err != nil || state == nil {
		t.Fatalf("the ticket is not there: %v", err)
	}
	return ticket.NotedOn(state).Standing()
}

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

func TestBrokenPromisesAreNotedOnceEach(t *testing.T) {
	p, clock := dated(t)
	defer shutAt(t, p)
	id := report(t, p)
	edited(t, p, id, record.Mutation{Op: record.OpSet, Field: trait.FieldImpact, Value: record.Text("1")},
		record.Mutation{Op: record.OpSet, Field: trait.FieldUrgency, Value: record.Text("1")})
	state, err := p.site.store.View(id)
	if err != nil {
		t.Fatal(err)
	}
	clocks := p.site.desk.Clocks(state, clock.wall())
	next, running := sla.Next(clocks)
	if !running || len(clocks) < 2 {
		t.Fatalf("the starter configuration promises %d things", len(clocks))
	}
	lookOverdue(t, p)
	if got := noted(t, p, id); len(got) > 0 {
		t.Fatalf("noted before anything is due: %v", got)
	}
	clock.pass(next.Deadline.Due.Sub(clock.wall()) + time.Minute)
	lookOverdue(t, p)
	if got := noted(t, p, id); len(got) != 1 || got[0].Metric != string(next.Metric) {
		t.Fatalf("noted are %v, want the %s", got, next.Metric)
	}
	clock.pass(60 * 24 * time.Hour) // the other clock runs out behind the one that is overdue already
	lookOverdue(t, p)
	if got := noted(t, p, id); len(got) != len(clocks) {
		t.Errorf("noted are %v, want %d", got, len(clocks))
	}
	if parked, _, err := p.site.store.Parked(t.Context(), ""); err != nil || len(parked) != 0 {
		t.Errorf("%d edits were parked: %v", len(parked), err)
	}
}

// An import may bring thousands of tickets whose promises were broken long ago, and whose resolutions are long past: each is noted as it comes, or in large
// steps, and then nothing is left to do.
func TestWhatComesInMassesIsDecidedInMasses(t *testing.T) {
	const count = 1_500
	p, clock := dated(t)
	defer shutAt(t, p)
	var file bytes.Buffer
	lines := json.NewEncoder(&file)
	at := func(when time.Time) string { return when.UTC().Format("2006-01-02T15:04:05.000Z07:00") }
	reported, yesterday := at(clock.wall().AddDate(-1, 0, 0)), at(clock.wall().AddDate(0, 0, -1))
	origin := map[string]any{"by": p.site.actor().Person, "at": reported}
	for n := range count {
		done := []string{reported, reported, yesterday}[n%3]
		value := func(field, rule, value string) map[string]any {
			return map[string]any{"field": field, "value": value, "rule": rule, "by": origin["by"], "at": done}
		}
		if err := lines.Encode(map[string]any{"format": 1, "kind": "incident", "id": uuid.New(), "space": "site/LYO", "created": origin, "values": []any{
			value("title", "register", fmt.Sprint("Printer ", n, " is silent")), value("status", "state", []string{"in_progress", "resolved", "resolved"}[n%3]), value("priority", "register", "2"),
		}}); err != nil {
			t.Fatal(err)
		}
	}
	imported(t, p, file.Bytes(), count)
	agreed(t, p)
	untilListed(t, p)
	edits := func() uint64 { return p.site.store.Frontier(record.SiteSpace("LYO")).Commit }
	before := edits()
	look := func() {
		t.Helper()
		for range 2 {
			if err := p.site.sharing.closeResolved(t.Context()); err != nil {
				t.Fatal(err)
			}
			lookOverdue(t, p)
			untilListed(t, p)
		}
	}
	if look(); edits() != before {
		t.Errorf("%d edits followed the import, want none", edits()-before)
	}
	clock.pass(30 * 24 * time.Hour)
	if look(); edits()-before != count/3 {
		t.Errorf("%d edits followed a month later, want one for each ticket that was resolved yesterday, %d", edits()-before, count/3)
	}
	broken := 0
	err := p.site.store.EachView(t.Context(), func(state *record.State) error {
		if !ticket.Is(state.Kind) {
			return nil
		}
		standing := len(ticket.NotedOn(state).Standing())
		if open := state.Shown(trait.FieldStatus).AsText() == "in_progress"; open != (standing == 2) || !open && standing > 0 {
			t.Errorf("a ticket that is %s has %d broken promises", state.Shown(trait.FieldStatus).AsText(), standing)
		}
		broken += standing
		return nil
	})
	if err != nil || broken != 2*count/3 {
		t.Errorf("%d broken promises are noted, want %d: %v", broken, 2*count/3, err)
	}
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
