//holdfast:serial

package module_test

import (
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
)

func resolveInProgress(t *testing.T, p *apptest.App, id record.ID) {
	t.Helper()
	p.CommitMutations(t, id, apptest.StatusMutation("in_progress", "resolved", record.Pair{Field: "service", Value: record.Ref(id)},
		record.Pair{Field: "resolution_code", Value: record.Text("solved")},
		record.Pair{Field: "resolution_text", Value: record.Text("Renewed")}))
}

// countClosures returns how often a ticket was closed, and checks that the system closed it each time.
func countClosures(t *testing.T, p *apptest.App, id record.ID) int {
	t.Helper()
	changes, err := p.Store().History(t.Context(), id)
	if err != nil {
		t.Fatal(err)
	}
	n := 0
	for i := range changes {
		if c := &changes[i]; c.Field == trait.FieldStatus && c.To.AsText() == "closed" {
			n++
			if c.Author != (record.ID{}) || c.Action != desk.ActionAutoClose {
				t.Errorf("%s closed it by %q, want the system", c.Author, c.Action)
			}
		}
	}
	return n
}

func TestResolvedTicketsCloseOnceTenDaysAfterTheirResolution(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	const day = 24 * time.Hour
	plain, major, reopened := p.ReportIncident(t), p.ReportIncident(t), p.ReportIncident(t)
	p.CommitMutations(t, major, record.Mutation{Op: record.OpSet, Field: ticket.FieldMajor, Value: record.Flag(true)})
	for _, id := range []record.ID{plain, major, reopened} {
		p.CommitMutations(t, id, apptest.StatusMutation("new", "in_progress"))
		resolveInProgress(t, p, id)
	}
	p.Clock.Advance(5 * day)
	p.CommitMutations(t, reopened, apptest.StatusMutation("resolved", "in_progress"))
	resolveInProgress(t, p, reopened)
	// must not restart the ten days
	p.CommitMutations(t, plain, record.Mutation{Op: record.OpSet, Field: "location", Value: record.Text("Cellar")})
	p.Clock.Advance(5*day - time.Minute)
	p.RunJobs(t)
	if n := countClosures(t, p, plain); n != 0 {
		t.Fatalf("closed %d times a minute before its time", n)
	}
	p.Clock.Advance(2 * time.Minute)
	p.RunJobs(t)
	for id, want := range map[record.ID]int{plain: 1, major: 0, reopened: 0} {
		if n := countClosures(t, p, id); n != want {
			t.Errorf("closed %d times after ten days, want %d", n, want)
		}
	}
	p.Clock.Advance(30 * day)
	p.RunJobs(t)
	for id, want := range map[record.ID]int{plain: 1, major: 0, reopened: 1} {
		if n := countClosures(t, p, id); n != want {
			t.Errorf("closed %d times in the end, want %d", n, want)
		}
	}
	if parked, _, err := p.Store().Parked(t.Context(), ""); err != nil || len(parked) != 0 {
		t.Errorf("%d edits were parked: %v", len(parked), err)
	}
}

func TestTicketOnHoldResumesAtItsDate(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	id := p.ReportIncident(t)
	p.CommitMutations(t, id, apptest.StatusMutation("new", "on_hold", record.Pair{Field: "hold_reason", Value: record.Text("Parts")},
		record.Pair{Field: "held_until", Value: record.Instant(clock.At(p.Clock.Now().Add(24 * time.Hour)))}))
	for _, want := range []string{"on_hold", "in_progress"} {
		p.Clock.Advance(13 * time.Hour)
		p.RunJobs(t)
		state, err := p.Store().View(id)
		if err != nil {
			t.Fatal(err)
		}
		if got := state.Shown(trait.FieldStatus).AsText(); got != want {
			t.Errorf("it is %s, want %s", got, want)
		}
	}
}
