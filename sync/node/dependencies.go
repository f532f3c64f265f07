package node

import (
	"time"

	"holdfast/backend/engine/record"
)

// dependencyWaitMax is how long the leader waits for an edit that another device has already built on. That device holds the edit and
// relays it, so it arrives within moments or not at all.
const dependencyWaitMax = 10 * time.Second

// awaitsDependency reports whether an edit must wait for another device's edit that its author had seen. It asks input.Awaits, which
// starts and limits the wait. Edits travel device by device, so a transition can arrive before the transition or vote that it follows,
// and would then be parked. Plain values need not wait, because they merge the same in any order.
func (b *entryBuilder) awaitsDependency(e *record.Edit) bool {
	if e.IsEffect() && e.First.Incarnation != e.ID.Incarnation && b.input.AwaitsFirst != nil && b.input.AwaitsFirst(e.First) {
		return true
	}
	if b.input.Awaits == nil {
		return false
	}
	for i := range e.Mutations {
		m := &e.Mutations[i]
		if m.Op != record.OpTransition && m.Op != record.OpAppend {
			continue
		}
		for _, seen := range m.Seen {
			if seen.Incarnation == e.ID.Incarnation {
				continue
			}
			next := record.EditID{Incarnation: seen.Incarnation, Sequence: b.sequence(seen.Incarnation) + 1}
			if seen.Sequence >= next.Sequence && b.input.Awaits(next) {
				return true
			}
		}
	}
	return false
}

// dependencyTimer tracks since when the next edit of each incarnation has been awaited.
type dependencyTimer struct {
	awaited map[record.Incarnation]awaitedEdit
	running bool // the last plan left an edit waiting, so another plan is needed even if nothing arrives
}

type awaitedEdit struct {
	sequence uint64
	since    time.Time
}

// shouldWait reports whether the leader should keep waiting for next, a missing edit that another edit depends on. The wait ends for good
// dependencyWaitMax after the first call for that edit. Until then it sets t.running, so that the leader tries again later.
func (t *dependencyTimer) shouldWait(next record.EditID, now time.Time) bool {
	if t.awaited[next.Incarnation].sequence != next.Sequence {
		t.awaited = putInMap(t.awaited, next.Incarnation, awaitedEdit{sequence: next.Sequence, since: now})
	}
	waiting := now.Sub(t.awaited[next.Incarnation].since) < dependencyWaitMax
	t.running = t.running || waiting
	return waiting
}
