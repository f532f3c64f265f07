package scheduler

import (
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
)

func TestASnapshotOfTheQueueIncludesWorkInProgress(t *testing.T) {
	now := time.Now()
	persistent, recent, old, working := record.ID{1}, record.ID{2}, record.ID{3}, record.ID{4}
	q := NewQueue(nil, now)
	q.ids = map[record.ID]bool{persistent: true, recent: false, old: false, working: false}
	restored := func() map[record.ID]bool {
		next := NewQueue(nil, now)
		next.Restore(q.Snapshot(), func(id record.ID) clock.Stamp { return map[record.ID]clock.Stamp{recent: clock.At(now)}[id] })
		return next.ids
	}
	q.take(working)
	if got := restored(); len(got) != 3 || !got[persistent] || got[recent] || !got[working] {
		t.Errorf("during the work, a start would queue %v", got)
	}
	q.finish()
	if got := restored(); len(got) != 2 || got[working] {
		t.Errorf("after the work, a start would queue %v", got)
	}
}

func TestACommitDuringAPassShowsInTheLowerNumbers(t *testing.T) {
	ids, reads := []record.ID{{1}, {2}, {3}}, 0
	states, _ := readLastFirst(ids, func(id record.ID) (*record.State, error) {
		reads++
		return &record.State{ID: id, Archived: reads > 1}, nil
	})
	for i, want := range []bool{true, true, false} {
		if states[i].ID != ids[i] || states[i].Archived != want {
			t.Errorf("record %d is %v, changed: %v", i+1, states[i].ID, states[i].Archived)
		}
	}
}
