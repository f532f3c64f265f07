package desk_test

import (
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

func (b *bench) held(until time.Time) record.ID {
	b.t.Helper()
	id := b.incident().ID
	with := []record.Pair{{Field: "hold_reason", Value: record.Text("Waits for a spare part")}}
	if !until.IsZero() {
		with = append(with, record.Pair{Field: "held_until", Value: record.Instant(clock.At(until))})
	}
	b.step(id, "new", "on_hold", with...)
	b.expect(record.Applied, "")
	return id
}

func TestAHoldEndsByItselfWhenItsTimeHasCome(t *testing.T) {
	b := newBench(t)
	id := b.held(b.now.Add(48 * time.Hour))
	if _, due := b.Timers().Resume(b.committed[id], b.now.Add(47*time.Hour)); due {
		t.Error("it is resumed an hour early")
	}
	draft, due := b.Timers().Resume(b.committed[id], b.now.Add(48*time.Hour))
	if !due {
		t.Fatal("it stays on hold after its time")
	}
	b.now = b.now.Add(48 * time.Hour)
	for range 2 {
		if _, err := b.Append(t.Context(), draft); err != nil {
			t.Fatal(err)
		}
		b.expect(record.Applied, "")
	}
	b.passedOver(id, "in_progress")
	state := b.committed[id]
	if status, until := state.Shown("status").AsText(), state.Shown("held_until"); status != "in_progress" || len(until) > 0 || len(state.Shown("hold_reason")) > 0 {
		t.Errorf("it is %s, held until %v for %v; want in progress and neither", status, until, state.Shown("hold_reason"))
	}
	if _, due := b.Timers().Resume(b.committed[b.held(time.Time{})], b.now.Add(1000*time.Hour)); due {
		t.Error("a hold without an end ends by itself")
	}
}

func TestTheCallersAnswerEndsAHold(t *testing.T) {
	b := newBench(t)
	id := b.held(time.Time{})
	say := func(device string, actor desk.Actor, field string) string {
		b.t.Helper()
		b.device = device
		if _, err := b.Say(t.Context(), actor, id, field, "It is in the post", record.ID{byte(len(b.outcomes))}); err != nil {
			t.Fatal(err)
		}
		return b.committed[id].Shown("status").AsText()
	}
	if got := say("b", tech, "replies"); got != "on_hold" {
		t.Errorf("a colleague's reply made it %s", got)
	}
	if got := say("a", admin, "notes"); got != "on_hold" {
		t.Errorf("a note made it %s", got)
	}
	if got := say("a", admin, "replies"); got != "in_progress" {
		t.Errorf("after the caller's answer it is %s, want in_progress", got)
	}
}
