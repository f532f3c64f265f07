package syncer

import (
	"sync"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// relayAfter is how long a node gives its group to decide an edit before it passes it on to desktops as it is. Most are agreed within milliseconds and then
// travel in a batch; passed on one by one, each costs every desktop a write to its disk, and with many desktops that keeps the leader from deciding.
const relayAfter = 5 * time.Second

// writer is an incarnation in a space.
type writer struct {
	space record.Space
	record.Incarnation
}

// standstill is since when nothing more of a writer was decided.
type standstill struct {
	committed uint64
	since     time.Time
	overdue   bool
}

// relay knows which tentative edits a node passes on to desktops.
type relay struct {
	mu      sync.Mutex
	led     bool // somebody leads the group
	waiting map[writer]standstill
}

// look notes who waits now, and reports whether something is to be passed on that was not before.
func (r *relay) look(led bool, tails map[record.Space][]store.Tail, now time.Time) (more bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	more = r.led && !led
	waiting := map[writer]standstill{}
	for space := range tails {
		for _, tail := range tails[space] {
			who := writer{space, tail.Incarnation}
			still, known := r.waiting[who]
			if !known || still.committed != tail.Committed {
				still = standstill{committed: tail.Committed, since: now}
			}
			if !still.overdue && now.Sub(still.since) >= relayAfter {
				still.overdue, more = true, true
			}
			waiting[who] = still
		}
	}
	r.led, r.waiting = led, waiting
	return more
}

func (r *relay) passes(who writer) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return !r.led || r.waiting[who].overdue
}

// relaying is the store as a node shows it to a desktop.
type relaying struct {
	*store.Store
	relay *relay
	tails *sharedTails
}

// Tails implements session.Replica.
func (r relaying) Tails(space record.Space) []store.Tail { return r.tails.of(r.Store, space) }

// sharedTails reads a store's tails once for each revision. Every session asks at every step, and both are as many as the desktops.
type sharedTails struct {
	mu       sync.Mutex
	revision uint64
	read     map[record.Space][]store.Tail
}

// of gives tails that nobody may change.
func (t *sharedTails) of(from *store.Store, space record.Space) []store.Tail {
	t.mu.Lock()
	defer t.mu.Unlock()
	if revision := from.Revision(); t.read == nil || revision != t.revision {
		t.revision, t.read = revision, map[record.Space][]store.Tail{}
	}
	tails, known := t.read[space]
	if !known {
		tails = from.Tails(space)
		t.read[space] = tails
	}
	return tails
}

// EditsFrom implements session.Replica.
func (r relaying) EditsFrom(space record.Space, of record.Incarnation, from uint64, bytesMax int) ([]record.Sealed, error) {
	if !r.relay.passes(writer{space, of}) {
		return nil, nil
	}
	return r.Store.EditsFrom(space, of, from, bytesMax)
}

// relayOverdue has a node's sessions pass on what its group does not decide. The caller holds mu.
func (s *Syncer) relayOverdue() {
	if s.cfg.Group == nil {
		return
	}
	tails := map[record.Space][]store.Tail{}
	for _, space := range s.cfg.Store.Spaces() {
		tails[space] = s.tails.of(s.cfg.Store, space)
	}
	if s.relay.look(s.reached(), tails, time.Now()) {
		s.poll()
	}
}
