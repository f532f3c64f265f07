package node

import (
	"time"

	"holdfast/backend/engine/record"
)

// awaitMax is how long the leader waits for the next edit of a device that another device has already built on. Whoever built on it holds it and passes it on,
// so it comes within moments or not at all.
const awaitMax = 10 * time.Second

// overtakes reports whether an edit has to wait for one of another device that its author had seen. Edits travel device by device, so a step can arrive before
// the step or vote that it follows, and would be parked. Values need no such wait: they merge alike in any order.
func (w *planning) overtakes(e *record.Edit) bool {
	if w.situation.Awaits == nil {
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
			next := record.EditID{Incarnation: seen.Incarnation, Sequence: w.sequence(seen.Incarnation) + 1}
			if seen.Sequence >= next.Sequence && w.situation.Awaits(next) {
				return true
			}
		}
	}
	return false
}

// patience knows since when the next edit of each incarnation is waited for.
type patience struct {
	awaited map[record.Incarnation]awaited
	running bool // the last plan left an edit waiting, so there has to be another even if nothing arrives
}

type awaited struct {
	sequence uint64
	since    time.Time
}

// awaits reports whether an edit is still waited for. One that did not come in time is not waited for again.
func (p *patience) awaits(next record.EditID, now time.Time) bool {
	if p.awaited[next.Incarnation].sequence != next.Sequence {
		p.awaited = with(p.awaited, next.Incarnation, awaited{sequence: next.Sequence, since: now})
	}
	still := now.Sub(p.awaited[next.Incarnation].since) < awaitMax
	p.running = p.running || still
	return still
}
