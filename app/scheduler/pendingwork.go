package scheduler

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// tender knows which records the desk may have something to do about: every replica collects them, whoever leads does it. So what a leader left undone is not
// searched for in all records by the next one.
type Queue struct {
	desk   *desk.Desk
	recent clock.Stamp   // what changed before this, before the program began, was looked at by whoever led then
	news   chan struct{} // holds a value after a record was added

	working sync.Mutex // held while what is owed is proposed: records are taken out of ids before that

	mu  sync.Mutex
	ids map[record.ID]bool // true: to be looked at however long ago it changed
}

// recentDays is how far back what was there at the start is looked at again: a leader of one that is killed leaves nothing undone for longer than it stays
// away.
const recentDays = 7

func NewQueue(d *desk.Desk, now time.Time) *Queue {
	return &Queue{desk: d, recent: clock.At(now.AddDate(0, 0, -recentDays)), news: make(chan struct{}, 1), ids: map[record.ID]bool{}}
}

// recall is note for a record that was there at the start.
func (t *Queue) recall(state *record.State) {
	if t.desk.HasPersistentWork(state) || state.Changed.At >= t.recent {
		t.Add(state)
	}
}

// Add looks at a record that was read anyway.
func (t *Queue) Add(state *record.State) {
	if !t.desk.MayHaveWork(state) {
		return
	}
	lasting := t.desk.HasPersistentWork(state)
	t.mu.Lock()
	t.ids[state.ID] = lasting
	t.mu.Unlock()
	t.tell()
}

func (t *Queue) tell() {
	select {
	case t.news <- struct{}{}:
	default:
	}
}

// QueuedRecord is a record that something may have to be done about, as it is kept beside the lists.
type QueuedRecord struct {
	Record  record.ID `cbor:"1,keyasint"`
	Lasting bool      `cbor:"2,keyasint,omitempty"` // to be looked at however long ago it changed
}

// Snapshot gives what the next start has to know; false while it is in the making.
func (t *Queue) Snapshot() ([]QueuedRecord, bool) {
	if !t.working.TryLock() {
		return nil, false
	}
	defer t.working.Unlock()
	t.mu.Lock()
	defer t.mu.Unlock()
	all := make([]QueuedRecord, 0, len(t.ids))
	for id, lasting := range t.ids {
		all = append(all, QueuedRecord{id, lasting})
	}
	return all, true
}

// Restore takes over what kept gave, but for what recall would pass over.
func (t *Queue) Restore(all []QueuedRecord, changed func(record.ID) clock.Stamp) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, one := range all {
		if one.Lasting || changed(one.Record) >= t.recent {
			t.ids[one.Record] = one.Lasting
		}
	}
	t.tell()
}

// Len tells how many records are to be looked at.
func (t *Queue) Len() int {
	t.mu.Lock()
	defer t.mu.Unlock()
	return len(t.ids)
}

func (t *Queue) all() []record.ID {
	t.mu.Lock()
	defer t.mu.Unlock()
	ids := make([]record.ID, 0, len(t.ids))
	for id := range t.ids {
		ids = append(ids, id)
	}
	return ids
}

func (t *Queue) done(id record.ID) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.ids, id)
}

// noting is the store of the tables; what they read of it, the tender sees.
type noting struct {
	*store.Store
	tender *Queue
}

// EachView implements query.Store.
func (n noting) EachView(ctx context.Context, yield func(*record.State) error) error {
	return n.Store.EachView(ctx, func(state *record.State) error {
		n.tender.recall(state)
		return yield(state)
	})
}

// proposePendingWork proposes what is owed on every record that was noted. One that nothing is owed on any more is forgotten; what a proposal changes notes its records
// again.
func (s *Scheduler) proposePendingWork(ctx context.Context) error {
	if !s.isDeciding() {
		return nil
	}
	s.pending.working.Lock()
	defer s.pending.working.Unlock()
	var errs []error
	for batch := range slices.Chunk(s.pending.all(), limit.BatchEdits) {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		errs = append(errs, s.tendAll(ctx, batch))
	}
	return errors.Join(errs...)
}

// tendAll proposes what is owed on some records in one step. What cannot be proposed is tried again.
func (s *Scheduler) tendAll(ctx context.Context, ids []record.ID) error {
	var errs []error
	owed := s.env.Proposals()
	for _, id := range ids {
		s.pending.done(id) // first: what changes from now on notes it again
		drafts, err := s.owed(id)
		if err == nil {
			err = owed.Add(ctx, drafts...)
		}
		if err != nil {
			errs = append(errs, err)
			s.pending.keep(id)
		}
	}
	if err := owed.Send(ctx); err != nil {
		errs = append(errs, err)
		s.pending.keep(ids...)
	}
	return errors.Join(errs...)
}

// returnDays is how long after a recovery devices may still bring back what was agreed at sites that the recovering one did not hold.
const returnDays = 14

// settledDown reports whether the last recovery of the cluster, if there was one, is long past.
func (s *Scheduler) settledDown() bool {
	recovered := s.lastRecovery()
	return recovered.IsZero() || s.env.Now().After(recovered.AddDate(0, 0, returnDays))
}

// owed gives what there is to do about a record.
func (s *Scheduler) owed(id record.ID) ([]record.Draft, error) {
	state, err := s.env.Store.Committed(id)
	if err != nil || state == nil {
		return nil, err
	}
	return s.env.Desk.PendingWork(desk.JobContext{Reader: s.env.Store, State: state, Now: s.env.Now(), RecoverySettled: s.settledDown()})
}

// keep has records looked at again at the next tick.
func (t *Queue) keep(ids ...record.ID) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, id := range ids {
		t.ids[id] = true
	}
}

// Watch returns s as the store for the tables, so that the queue sees every record that they load.
func (t *Queue) Watch(s *store.Store) query.Store { return noting{s, t} }
