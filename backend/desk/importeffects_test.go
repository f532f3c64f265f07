package desk_test

import (
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/itsm/ticket"
)

func TestTicketsResolvedLongAgoAreImportedAsClosed(t *testing.T) {
	h := desktest.WithSLA(t)
	for _, c := range []struct {
		ago    time.Duration
		status string
	}{
		{time.Hour, "resolved"},
		{400 * 24 * time.Hour, "closed"},
	} {
		resolved := h.Clock.Add(-c.ago)
		state := h.States[h.ImportTicket("resolved", resolved)]
		if got := state.Shown(trait.FieldStatus).AsText(); got != c.status || len(state.Fields[trait.FieldStatus].Values) != 1 {
			t.Errorf("resolved %v ago: it is %q, want %q alone", c.ago, got, c.status)
		}
		if _, due := h.AutoClose(state, h.Clock); due {
			t.Errorf("resolved %v ago: an edit of the system is still owed", c.ago)
		}
		if c.status != "closed" {
			continue
		}
		over := clock.At(resolved.Add(autoCloseDelay(t, h)))
		if got := state.Shown(trait.FieldClosedAt).AsInstant(); got != over {
			t.Errorf("it closed at %v, want %v: when its days were over", got.Time(), over.Time())
		}
	}
}

// autoCloseDelay returns how long a resolved incident waits before it closes.
func autoCloseDelay(t *testing.T, h *desktest.Harness) time.Duration {
	t.Helper()
	machine, _ := h.Workflow(ticket.Incident)
	_, after, ok := machine.AutoClose("resolved")
	if !ok {
		t.Fatal("resolved tickets never close by themselves here")
	}
	return after
}
