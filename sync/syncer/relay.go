package syncer

import (
	"sync"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// relayAfter is how long a node waits for an edit to be committed before it relays the tentative edit to desktops. Most edits commit
// within milliseconds and then travel in a batch. Relayed singly, each costs every desktop a disk write, and with many desktops that
// slows the leader down.
const relayAfter = 5 * time.Second

// writer is an incarnation in a space.
type writer struct {
	space record.Space
	record.Incarnation
}

// writerProgress records since when a writer's committed sequence has not advanced.
type writerProgress struct {
	committed uint64
	since     time.Time
	overdue   bool
}

// relay knows which tentative edits a node passes on to desktops.
type relay struct {
	mu        sync.Mutex
	hasLeader bool // the Raft cluster has a leader
	waiting   map[writer]writerProgress
}

// update records which incarnations have tentative edits, and marks those as overdue of which nothing was committed for relayAfter. It
// reports whether more edits are to be relayed to desktops than before: one became overdue, or the leader was lost.
func (r *relay) update(hasLeader bool, tails map[record.Space][]store.Tail, now time.Time) (more bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	more = r.hasLeader && !hasLeader
	waiting := map[writer]writerProgress{}
	for space := range tails {
		for _, tail := range tails[space] {
			key := writer{space, tail.Incarnation}
			progress, known := r.waiting[key]
			if !known || progress.committed != tail.Committed {
				progress = writerProgress{committed: tail.Committed, since: now}
			}
			if !progress.overdue && now.Sub(progress.since) >= relayAfter {
				progress.overdue, more = true, true
			}
			waiting[key] = progress
		}
	}
	r.hasLeader, r.waiting = hasLeader, waiting
	return more
}

// shouldRelay reports whether an incarnation's tentative edits go to desktops: there is no leader, or they are overdue.
func (r *relay) shouldRelay(key writer) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return !r.hasLeader || r.waiting[key].overdue
}

// relayReplica is the store as a node presents it to a desktop, holding back the tentative edits that are not to be relayed yet.
type relayReplica struct {
	*store.Store
	relay *relay
	tails *tailCache
}

// Tails returns a space's tails from the shared cache. The caller must not modify them.
func (r relayReplica) Tails(space record.Space) []store.Tail { return r.tails.get(r.Store, space) }

// tailCache reads a store's tails once per revision. Every session needs them at every step, and both sessions and tails grow with the
// number of desktops.
type tailCache struct {
	mu       sync.Mutex
	revision uint64
	read     map[record.Space][]store.Tail
}

// get returns a space's tails, which say how far each incarnation with tentative edits reaches. It reads them from the store again only
// after the store has changed. The caller must not modify them.
func (t *tailCache) get(from *store.Store, space record.Space) []store.Tail {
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

// EditsFrom returns an incarnation's tentative edits from the store, or none while they are not to be relayed yet.
func (r relayReplica) EditsFrom(space record.Space, incarnation record.Incarnation, from uint64, bytesMax int) ([]record.Sealed, error) {
	if !r.relay.shouldRelay(writer{space, incarnation}) {
		return nil, nil
	}
	return r.Store.EditsFrom(space, incarnation, from, bytesMax)
}

// relayOverdue makes a node's sessions relay the edits that the Raft cluster has not decided in time. The caller holds mu.
func (s *Syncer) relayOverdue() {
	if s.cfg.Raft == nil {
		return
	}
	tails := map[record.Space][]store.Tail{}
	for _, space := range s.cfg.Store.Spaces() {
		tails[space] = s.tails.get(s.cfg.Store, space)
	}
	if s.relay.update(s.isConnected(), tails, time.Now()) {
		s.pollSessions()
	}
}
