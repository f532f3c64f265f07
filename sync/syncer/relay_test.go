package syncer

import (
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

func TestNodeRelaysOverdueEdits(t *testing.T) {
	const lyon = record.Space("site/LYO")
	busy, stuck := writer{lyon, record.Incarnation{Number: 1}}, writer{lyon, record.Incarnation{Number: 2}}
	var r relay
	begun := time.Now()
	for _, step := range []struct {
		what      string
		after     time.Duration
		led       bool
		committed uint64 // of the busy one
		want      [3]bool
	}{
		{"both have just come", 0, true, 0, [3]bool{false, false, false}},
		{"one is being decided", relayAfter - 1, true, 5, [3]bool{false, false, false}},
		{"the other has waited long enough", relayAfter, true, 5, [3]bool{true, false, true}},
		{"that is news once", relayAfter + time.Second, true, 6, [3]bool{false, false, true}},
		{"the leader is lost", relayAfter + 2*time.Second, false, 6, [3]bool{true, true, true}},
	} {
		tails := []store.Tail{
			{Incarnation: busy.Incarnation, Committed: step.committed, Held: 9}, {Incarnation: stuck.Incarnation, Held: 1},
		}
		more := r.update(step.led, map[record.Space][]store.Tail{lyon: tails}, begun.Add(step.after))
		if got := [3]bool{more, r.shouldRelay(busy), r.shouldRelay(stuck)}; got != step.want {
			t.Errorf("%s: news, and whether each passes: %v, want %v", step.what, got, step.want)
		}
	}
}
