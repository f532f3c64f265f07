package program

import (
	"context"
	"encoding/binary"
	"sync"
	"sync/atomic"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
)

// overdue remembers the tickets that are overdue, so that a look at them costs next to nothing where nothing changed. It is kept beside the lists for the next
// start.
type overdue struct {
	mu     sync.Mutex // held while somebody looks
	looked map[record.ID]looked
	rules  *desk.Rulebook // by which they were looked at
	count  atomic.Int64   // of looked
}

// looked is when a ticket that is overdue has to be looked at again: when it changed or is due at another time, or when its next clock runs out.
type looked struct {
	changed clock.Stamp
	due     clock.Stamp
	next    clock.Stamp // zero: no clock runs any more that has not run out
}

// noteOverdue proposes to note every promise that has been broken since it was called last. Lists know which tickets are due, so no other is looked at, and
// none twice for the same.
func (sh *sharing) noteOverdue(ctx context.Context) error {
	if sh.node == nil || !sh.node.Deciding() {
		return nil
	}
	overdue := &sh.site.overdue
	overdue.mu.Lock()
	defer overdue.mu.Unlock()
	if rules := sh.site.config.rulebook(); rules != overdue.rules {
		overdue.looked, overdue.rules = nil, rules
	}
	now := sh.site.program.config.Wall()
	tickets := sh.site.tables.For(ticket.Incident)
	seen := make(map[record.ID]looked, len(overdue.looked))
	owed := proposals{sharing: sh}
	for _, id := range tickets.Having(map[string][]string{query.FacetPhase: {string(workflow.Open)}}) {
		row, listed := tickets.Row(id)
		if !listed || row.Due == 0 || row.Due.Time().After(now) {
			continue
		}
		if before, known := overdue.looked[id]; known && before.stands(&row, now) {
			seen[id] = before
			continue
		}
		state, err := sh.site.store.Committed(id)
		if err != nil {
			return err
		}
		if state == nil {
			continue
		}
		drafts, next := sh.site.desk.Breaches(sh.site.store, state, now)
		if len(drafts) == 0 &&
			state.Changed.At == row.Edited { // what is proposed may come to nothing, and the lists may be ahead: then it is looked at once more
			seen[id] = looked{changed: row.Edited, due: row.Due, next: stampOf(next)}
		}
		if err := owed.add(ctx, drafts...); err != nil {
			return err
		}
	}
	overdue.looked = seen
	overdue.count.Store(int64(len(seen)))
	return owed.send(ctx)
}

// stands reports whether a ticket need not be looked at again yet.
func (l looked) stands(row *query.Row, now time.Time) bool {
	return l.changed == row.Edited && l.due == row.Due && (l.next == 0 || now.Before(l.next.Time()))
}

func stampOf(at time.Time) clock.Stamp {
	if at.IsZero() {
		return 0
	}
	return clock.At(at)
}

// lookedBytes is how long a ticket is in what kept gives.
const lookedBytes = 16 + 3*8

// kept gives what the next start has to know; false while somebody looks.
func (o *overdue) kept() (raw []byte, told bool) {
	if !o.mu.TryLock() {
		return nil, false
	}
	defer o.mu.Unlock()
	raw = make([]byte, 0, lookedBytes*len(o.looked))
	for id, l := range o.looked {
		raw = append(raw, id[:]...)
		for _, at := range []clock.Stamp{l.changed, l.due, l.next} {
			raw = binary.LittleEndian.AppendUint64(raw, uint64(at))
		}
	}
	return raw, true
}

// restore takes over what kept gave, under rules that are those of then.
func (o *overdue) restore(raw []byte, rules *desk.Rulebook) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.looked, o.rules = make(map[record.ID]looked, len(raw)/lookedBytes), rules
	stamp := func(at int) clock.Stamp { return clock.Stamp(binary.LittleEndian.Uint64(raw[at:])) }
	for ; len(raw) >= lookedBytes; raw = raw[lookedBytes:] {
		o.looked[record.ID(raw[:16])] = looked{changed: stamp(16), due: stamp(24), next: stamp(32)}
	}
	o.count.Store(int64(len(o.looked)))
}
