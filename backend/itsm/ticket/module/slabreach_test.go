package module_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/sla"
)

// recordedBreaches returns the SLA breaches that are committed on a ticket.
func recordedBreaches(t *testing.T, p *apptest.App, id record.ID) []ticket.Breach {
	t.Helper()
	state, err := p.Store().Committed(id)
	if err != nil || state == nil {
		t.Fatalf("the ticket is not there: %v", err)
	}
	return ticket.ReadBreachLog(state).Active()
}

func TestEachSLABreachIsRecordedOnce(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	id := p.ReportIncident(t)
	p.CommitMutations(t, id, record.Mutation{Op: record.OpSet, Field: trait.FieldImpact, Value: record.Text("1")},
		record.Mutation{Op: record.OpSet, Field: trait.FieldUrgency, Value: record.Text("1")})
	state, err := p.Store().View(id)
	if err != nil {
		t.Fatal(err)
	}
	clocks := ticketservice.Clocks(p.Desk(), state, p.Clock.Now())
	next, running := sla.Next(clocks)
	if !running || len(clocks) < 2 {
		t.Fatalf("the starter configuration promises %d things", len(clocks))
	}
	p.RunJobs(t)
	if got := recordedBreaches(t, p, id); len(got) > 0 {
		t.Fatalf("noted before anything is due: %v", got)
	}
	p.Clock.Advance(next.Deadline.Due.Sub(p.Clock.Now()) + time.Minute)
	p.RunJobs(t)
	if got := recordedBreaches(t, p, id); len(got) != 1 || got[0].Metric != string(next.Metric) {
		t.Fatalf("noted are %v, want the %s", got, next.Metric)
	}
	p.Clock.Advance(60 * 24 * time.Hour) // the second target is breached while the ticket is already overdue
	p.RunJobs(t)
	if got := recordedBreaches(t, p, id); len(got) != len(clocks) {
		t.Errorf("noted are %v, want %d", got, len(clocks))
	}
	if parked, _, err := p.Store().Parked(t.Context(), ""); err != nil || len(parked) != 0 {
		t.Errorf("%d edits were parked: %v", len(parked), err)
	}
}

// An import can bring thousands of tickets that were breached or resolved long ago. Their breaches and closures are recorded with the
// import, so the jobs have nothing left to do.
func TestImportedTicketsNeedNoFollowUpEdits(t *testing.T) {
	const count = 1_500
	p := apptest.New(t, apptest.Frozen())
	var file bytes.Buffer
	lines := json.NewEncoder(&file)
	at := func(when time.Time) string { return when.UTC().Format("2006-01-02T15:04:05.000Z07:00") }
	reported, yesterday := at(p.Clock.Now().AddDate(-1, 0, 0)), at(p.Clock.Now().AddDate(0, 0, -1))
	origin := map[string]any{"by": p.Actor().Person, "at": reported}
	for n := range count {
		done := []string{reported, reported, yesterday}[n%3]
		value := func(field, rule, value string) map[string]any {
			return map[string]any{"field": field, "value": value, "rule": rule, "by": origin["by"], "at": done}
		}
		if err := lines.Encode(map[string]any{
			"format": 1, "kind": "incident", "id": uuid.New(), "space": "site/LYO", "created": origin,
			"values": []any{
				value("title", "register", fmt.Sprint("Printer ", n, " is silent")),
				value("status", "state", []string{"in_progress", "resolved", "resolved"}[n%3]), value("priority", "register", "2"),
			},
		}); err != nil {
			t.Fatal(err)
		}
	}
	if created := p.Import(t, file.String()).Result.Create["incident"]; created != count {
		t.Fatalf("%d tickets were imported, want %d", created, count)
	}
	p.Settle(t)
	edits := func() uint64 { return p.Store().Frontier(record.SiteSpace("LYO")).Commit }
	before := edits()
	runJobs := func() {
		t.Helper()
		for range 2 {
			p.RunJobs(t)
		}
	}
	if runJobs(); edits() != before {
		t.Errorf("%d edits followed the import, want none", edits()-before)
	}
	p.Clock.Advance(30 * 24 * time.Hour)
	if runJobs(); edits()-before != count/3 {
		t.Errorf("%d edits followed a month later, want one for each ticket that was resolved yesterday, %d", edits()-before, count/3)
	}
	broken := 0
	err := p.Store().EachView(t.Context(), func(state *record.State) error {
		if !ticket.IsTicket(state.Kind) {
			return nil
		}
		standing := len(ticket.ReadBreachLog(state).Active())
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
