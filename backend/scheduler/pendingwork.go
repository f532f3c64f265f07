package scheduler

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/limit"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// Queue holds the records that may have pending work. Every replica fills its queue and only the leader works through it, so a new
// leader need not search all records for what the last one left undone.
type Queue struct {
	desk   *desk.Desk
	recent clock.Stamp   // at the start, records that changed before this are assumed to have been handled
	added  chan struct{} // holds a value after a record was added

	working sync.Mutex // held while work is proposed

	mu    sync.Mutex
	ids   map[record.ID]bool // true: the work is persistent, so it is checked however long ago the record changed
	taken []record.ID        // removed from ids, but their work may not be saved yet
}

// recentDays is how far back records are rechecked at the start. A single node that is killed is assumed to come back sooner than that.
const recentDays = 7

// NewQueue returns an empty queue of records to check for follow-up work. now is the time of the program's start; records that changed in
// the recentDays before it count as recent, and are checked again when they are loaded.
func NewQueue(d *desk.Desk, now time.Time) *Queue {
	return &Queue{desk: d, recent: clock.At(now.AddDate(0, 0, -recentDays)), added: make(chan struct{}, 1), ids: map[record.ID]bool{}}
}

// addAtLoad queues a record that is read during a full load if it may have pending work. It skips records that have not changed recently,
// unless their work must be done however old they are.
func (q *Queue) addAtLoad(state *record.State) {
	if q.desk.HasPersistentWork(state) || state.Changed.At >= q.recent {
		q.Add(state)
	}
}

// Add queues, all at once, those of the records that may have pending work, and wakes the scheduler.
func (q *Queue) Add(states ...*record.State) {
	due := map[record.ID]bool{}
	for _, state := range states {
		if q.desk.MayHaveWork(state) {
			due[state.ID] = q.desk.HasPersistentWork(state)
		}
	}
	if len(due) == 0 {
		return
	}
	q.mu.Lock()
	maps.Copy(q.ids, due)
	q.mu.Unlock()
	q.wake()
}

// AddParked queues a record that has parked edits, which may call for work that its state does not show.
func (q *Queue) AddParked(id record.ID) {
	q.retryLater(id)
	q.wake()
}

// wake signals the scheduler that the queue has records. It never blocks.
func (q *Queue) wake() {
	wakeup.Signal(q.added)
}

// QueuedBytes is the size of one entry in a snapshot of the queue: a record id, and 1 if its work is persistent.
const QueuedBytes = 16 + 1

// Snapshot encodes the records that are queued for follow-up work or being worked on, so that Restore can queue them after a restart.
func (q *Queue) Snapshot() []byte {
	q.mu.Lock()
	defer q.mu.Unlock()
	raw := make([]byte, 0, QueuedBytes*(len(q.ids)+len(q.taken)))
	for id, persistent := range q.ids {
		if raw = append(append(raw, id[:]...), 0); persistent {
			raw[len(raw)-1] = 1
		}
	}
	for _, id := range q.taken {
		raw = append(append(raw, id[:]...), 1)
	}
	return raw
}

// Restore queues the records from Snapshot again after a restart and wakes the scheduler. It skips those that have not changed recently,
// unless their follow-up work must be done however old they are. changed returns when a record last changed.
func (q *Queue) Restore(raw []byte, changed func(record.ID) clock.Stamp) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for ; len(raw) >= QueuedBytes; raw = raw[QueuedBytes:] {
		if id, persistent := record.ID(raw[:16]), raw[16] == 1; persistent || changed(id) >= q.recent {
			q.ids[id] = persistent
		}
	}
	q.wake()
}

// Len returns the number of queued records.
func (q *Queue) Len() int {
	q.mu.Lock()
	defer q.mu.Unlock()
	return len(q.ids)
}

// recordIDs returns the queued records in no particular order, without removing them.
func (q *Queue) recordIDs() []record.ID {
	q.mu.Lock()
	defer q.mu.Unlock()
	return slices.Collect(maps.Keys(q.ids))
}

// take removes records from the queue, all at once. They stay in snapshots until finish is called.
func (q *Queue) take(ids ...record.ID) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, id := range ids {
		delete(q.ids, id)
	}
	q.taken = append(q.taken, ids...)
}

// finish notes that the work of the taken records is saved, or that they are queued again.
func (q *Queue) finish() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.taken = nil
}

// watchedStore is the store of the lists. It shows the queue every record that they load.
type watchedStore struct {
	*store.Store
	queue *Queue
}

// EachView calls yield for every record, and also adds those that may have pending work to the queue. It yields placeholders too, because
// the lists index their numbers.
func (s watchedStore) EachView(ctx context.Context, yield func(*record.State) error) error {
	return s.EachViewOrPlaceholder(ctx, func(state *record.State) error {
		if !state.IsPlaceholder() {
			s.queue.addAtLoad(state)
		}
		return yield(state)
	})
}

// proposePendingWork proposes the pending work of every queued record. Handled records leave the queue; a proposal that changes them
// queues them again. Only a deciding leader may call it.
func (s *Scheduler) proposePendingWork(ctx context.Context) error {
	s.pending.working.Lock()
	defer s.pending.working.Unlock()
	var errs []error
	// Records that move to another site get their new numbers in this order.
	for batch := range slices.Chunk(s.env.Tables.SortByNumber(s.pending.recordIDs()), limit.BatchEdits) {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		var round desk.Round
		errs = append(errs, s.proposeBatch(ctx, batch, &round))
		s.pending.retryLater(round.Postponed...)
		s.pending.finish()
	}
	return errors.Join(errs...)
}

// proposeBatch proposes the pending work of some records together. If that cannot be saved, it tries each record alone, so that one
// invalid edit does not hold up the others. Records whose work fails are retried later.
func (s *Scheduler) proposeBatch(ctx context.Context, ids []record.ID, round *desk.Round) error {
	var errs []error
	var saveErr error
	proposals := s.env.Proposals()
	s.pending.take(ids...) // first, so that any later change queues them again
	states, unread := readLastFirst(ids, s.env.Store.Committed)
	for i, id := range ids {
		drafts, err := s.pendingWorkOf(states[i], round)
		if err = cmp.Or(unread[i], err); err != nil {
			errs = append(errs, err)
			s.pending.retryLater(id)
		} else if saveErr = proposals.Add(ctx, drafts...); saveErr != nil {
			break
		}
	}
	if saveErr == nil {
		saveErr = proposals.Send(ctx)
	}
	if saveErr == nil {
		return errors.Join(errs...)
	}
	if len(ids) == 1 || !isRefusal(saveErr) {
		s.pending.retryLater(ids...)
		return saveErr
	}
	errs = nil
	for _, id := range ids {
		errs = append(errs, s.proposeBatch(ctx, []record.ID{id}, round))
	}
	return errors.Join(errs...)
}

// readLastFirst returns the state of each record, or the error in reading it. If a commit changes several of them meanwhile, it shows
// in the first ones, so that no record's work overtakes that of a lower number.
func readLastFirst(ids []record.ID, read func(record.ID) (*record.State, error)) ([]*record.State, []error) {
	states, errs := make([]*record.State, len(ids)), make([]error, len(ids))
	for i, id := range slices.Backward(ids) {
		states[i], errs[i] = read(id)
	}
	return states, errs
}

// isRefusal reports whether saving failed because of an edit's content, and not because of the store.
func isRefusal(err error) bool {
	return slices.Contains(
		[]fault.Code{fault.Invalid, desk.Restricted, desk.RestrictionTeamUnknown}, fault.CodeOf(err),
	)
}

// recoverySettleDays is how long after a recovery devices may still bring back commits of sites that the recovering device did not
// hold.
const recoverySettleDays = 14

// isRecoverySettled reports whether the cluster was never recovered, or last recovered more than recoverySettleDays ago.
func (s *Scheduler) isRecoverySettled() bool {
	recovered := s.lastRecovery()
	return recovered.IsZero() || s.env.Now().After(recovered.AddDate(0, 0, recoverySettleDays))
}

// pendingWorkOf returns the system edits that a record's committed state calls for. The state may be nil.
func (s *Scheduler) pendingWorkOf(state *record.State, round *desk.Round) ([]record.Draft, error) {
	if state == nil {
		return nil, nil
	}
	return s.env.Desk.PendingWork(desk.JobContext{
		Reader: s.env.Store, State: state, Now: s.env.Now(), RecoverySettled: s.isRecoverySettled(), Round: round,
	})
}

// retryLater queues records again without waking the scheduler, so that they are retried in the next round.
func (q *Queue) retryLater(ids ...record.ID) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, id := range ids {
		q.ids[id] = true
	}
}

// Watch wraps s for loading the record lists, so that each record read in a full load is also queued if it may need follow-up work.
func (q *Queue) Watch(s *store.Store) query.Store { return watchedStore{s, q} }
