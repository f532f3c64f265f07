package desk_test

import (
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
)

// newHeldIncident creates an incident that is on hold until an instant, or indefinitely if that is zero.
func newHeldIncident(h *desktest.Harness, until time.Time) record.ID {
	h.T.Helper()
	id := h.NewIncident().ID
	with := []record.Pair{{Field: "hold_reason", Value: record.Text("Waits for a spare part")}}
	if !until.IsZero() {
		with = append(with, record.Pair{Field: "held_until", Value: record.Instant(clock.At(until))})
	}
	h.ForceTransition(id, "new", "on_hold", with...)
	h.Expect(record.Applied, "")
	return id
}

func TestAHoldExpiresAutomatically(t *testing.T) {
	h := desktest.New(t)
	id := newHeldIncident(h, h.Clock.Add(48*time.Hour))
	if _, due := h.Resume(h.States[id], h.Clock.Add(47*time.Hour)); due {
		t.Error("it is resumed an hour early")
	}
	draft, due := h.Resume(h.States[id], h.Clock.Add(48*time.Hour))
	if !due {
		t.Fatal("it stays on hold after its time")
	}
	h.Clock = h.Clock.Add(48 * time.Hour)
	for range 2 {
		if _, err := h.Append(t.Context(), draft); err != nil {
			t.Fatal(err)
		}
		h.Expect(record.Applied, "")
	}
	h.ExpectNoEffect(id, "in_progress")
	state := h.States[id]
	if status, until := state.Shown("status").AsText(),
		state.Shown("held_until"); status != "in_progress" || len(until) > 0 || len(state.Shown("hold_reason")) > 0 {
		t.Errorf("it is %s, held until %v for %v; want in progress and neither", status, until, state.Shown("hold_reason"))
	}
	if _, due := h.Resume(h.States[newHeldIncident(h, time.Time{})], h.Clock.Add(1000*time.Hour)); due {
		t.Error("a hold without an end ends by itself")
	}
}

func TestTheRequestersReplyEndsAHold(t *testing.T) {
	h := desktest.New(t)
	id := newHeldIncident(h, time.Time{})
	say := func(device string, actor desk.Actor, field string) string {
		h.T.Helper()
		h.Device = device
		if _, err := h.AddComment(t.Context(), actor, id, field, "It is in the post", record.ID{byte(len(h.Outcomes))}); err != nil {
			t.Fatal(err)
		}
		return h.States[id].Shown("status").AsText()
	}
	if got := say("b", desktest.Technician, "replies"); got != "on_hold" {
		t.Errorf("a colleague's reply made it %s", got)
	}
	if got := say("a", desktest.Admin, "notes"); got != "on_hold" {
		t.Errorf("a note made it %s", got)
	}
	if got := say("a", desktest.Admin, "replies"); got != "in_progress" {
		t.Errorf("after the caller's answer it is %s, want in_progress", got)
	}
}
