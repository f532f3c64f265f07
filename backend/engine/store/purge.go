package store

import (
	"context"
	"encoding/binary"
	"errors"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/engine/record"
)

// purgedName is the metadata key that holds the number of redactions already purged from the disk.
const purgedName = "store/purged"

const (
	// PurgeDelayMax is the longest time for which a purge waits for further erasures. A purge that failed is repeated after as long.
	PurgeDelayMax = 15 * time.Minute
	// A database whose tables are smaller than purgeAtOnceBytes is purged at once. A larger one waits for purgeDelayPerMiB, so that purging
	// takes the same share of the processor's time whatever the size.
	purgeAtOnceBytes = 8 << 20
	purgeDelayPerMiB = 5 * time.Second
	// purgeRestMax limits the rest after a purge, which is as long as the purge, so that a burst of erasures shares a few purges.
	purgeRestMax = 10 * time.Second
)

// purgeDelay returns how long an erasure waits for its purge in a database whose tables have the given size in bytes.
func purgeDelay(tableBytes int64) time.Duration {
	if tableBytes < purgeAtOnceBytes {
		return 0
	}
	return min(time.Duration(tableBytes>>20)*purgeDelayPerMiB, PurgeDelayMax)
}

// PurgeResult describes the last call of Purge. Before the first one, it describes the last that succeeded before Open.
type PurgeResult struct {
	Redactions int // the value of Store.Redactions when it began
	Err        error
}

// purgeState is what Purge and purgeLoop share with the rest of the store.
type purgeState struct {
	last     atomic.Pointer[PurgeResult]
	isUrgent atomic.Bool // the next purge must not wait for further erasures
}

// LastPurge returns the result of the last purge. Subscribers get a ChangeSet when it changes.
func (s *Store) LastPurge() PurgeResult {
	if last := s.purge.last.Load(); last != nil {
		return *last
	}
	done, err := s.purgedCount()
	return PurgeResult{done, err}
}

// PurgeDelay returns how long a purge waits for further erasures at the database's present size. It is 0 for a small database.
func (s *Store) PurgeDelay() time.Duration {
	r, err := s.reader()
	if err != nil {
		return 0
	}
	defer r.close()
	return s.cfg.purgeDelay(r.db.tableBytes())
}

// schedulePurge starts a purge without delay if there are any redactions. It also does so to reset a purged count that an earlier release
// kept after leaving a space, which would otherwise pass for the purge of a later redaction.
func (s *Store) schedulePurge() {
	if done, _ := s.purgedCount(); done > 0 || s.Redactions() > 0 {
		s.purge.isUrgent.Store(true)
		wakeup.Signal(s.purgeSignal)
	}
}

// purgeLoop follows erasures until the store closes. It deletes their files at once, and runs Purge when the first of them has waited for
// PurgeDelay. Later erasures never postpone it.
func (s *Store) purgeLoop() {
	var due, restEnds time.Time // due is zero while no purge is planned
	timer := time.NewTimer(0)
	timer.Stop()
	defer timer.Stop()
	planIn := func(delay time.Duration) {
		if at := time.Now().Add(delay); due.IsZero() || at.Before(due) {
			due = at
			timer.Reset(delay)
		}
	}
	for {
		select {
		case <-s.stop:
			return
		case <-s.purgeSignal:
			delay := s.PurgeDelay()
			if s.purge.isUrgent.Swap(false) {
				delay = 0
			}
			planIn(max(delay, time.Until(restEnds)))
			if delay > 0 {
				_ = s.removeErasedBlobs() // the purge tries again, and reports a failure
			}
		case <-timer.C:
			began := time.Now()
			err := s.Purge(context.Background())
			due, restEnds = time.Time{}, time.Now().Add(min(time.Since(began), purgeRestMax))
			if err != nil && !s.isClosed() {
				s.cfg.Log.Error("permanently erased data is still on the disk; its removal will be retried", "error", err)
				planIn(PurgeDelayMax)
			}
		}
	}
}

// Purge removes erased data from the disk if there were redactions since the last purge: it deletes the blobs, copies the database to a
// new folder and starts a new journal segment. Saving continues meanwhile, and Close waits for it. A crash leaves either the old or the new
// database, and the purge starts over at the next Open. Remnants that the drive itself retains are out of reach.
func (s *Store) Purge(ctx context.Context) error {
	if err := s.purgeAndPublish(ctx); err != nil || s.Redactions() == 0 {
		return err
	}
	// Rotate the journal even if the database was already purged, because that call may have been interrupted before this step.
	s.rotateJournal()
	return s.Settle(ctx)
}

// rotateJournal asks the appender to start a new segment, and to remove the earlier ones once their edits are committed.
func (s *Store) rotateJournal() {
	s.rotate.Store(true)
	wakeup.Signal(s.trimSignal)
}

// purgeAndPublish purges the blobs and the database, and makes the result known.
func (s *Store) purgeAndPublish(ctx context.Context) error {
	_, done, err := s.beginLongOperation(ctx)
	if err != nil {
		return err
	}
	defer done()
	s.rewriting.Lock()
	defer s.rewriting.Unlock()
	before, result := s.LastPurge(), PurgeResult{Err: errDatabaseReplaced}
	for errors.Is(result.Err, errDatabaseReplaced) {
		result.Redactions = s.Redactions()
		result.Err = s.purgeDatabaseAndBlobs(ctx, result.Redactions)
	}
	s.purge.last.Store(&result)
	if result.Redactions != before.Redactions || result.Err != nil || before.Err != nil {
		s.writing.Lock()
		defer s.writing.Unlock()
		s.subscribers.publish(ChangeSet{Revision: s.Revision(), Purged: result.Err == nil, Pending: s.PendingCount()})
	}
	return result.Err
}

// purgeDatabaseAndBlobs deletes the erased blobs. Unless the first count redactions are purged already, it also rewrites the database, so
// that old versions of erased data leave the disk.
func (s *Store) purgeDatabaseAndBlobs(ctx context.Context, count int) error {
	if s.ReadOnly() {
		return errDiskFull()
	}
	// The blobs go first: that needs no free space, and it also removes those that a crash left behind after the database was purged.
	if err := s.removeErasedBlobs(); err != nil {
		return err
	}
	if done, err := s.purgedCount(); err != nil || done == count {
		return err
	}
	if err := s.removeVacatedBlobs(); err != nil {
		return err
	}
	return s.rewriteDatabase(ctx, purgePlan(count))
}

// purgePlan keeps every row under its key, and records that the first count redactions are purged.
func purgePlan(count int) rewritePlan {
	value := binary.BigEndian.AppendUint64(nil, uint64(count))
	return rewritePlan{
		op:        "store.Purge",
		cancelled: i18n.T("store.cleanupCancelled", "The clean-up was cancelled. It can be resumed at any time."),
		newKey:    func(key []byte) []byte { return key },
		// A copy that cannot fit must not use up the space that other writes need. The guard doubles the size.
		prepare: func(w *rewrite) error { return w.store.diskGuard.check(int(w.source.db.tableBytes()/2) + 1) },
		finish: func(w *rewrite) error {
			return w.switchUnnoticed(Row{metaKey(purgedName), value}, Row{metaKey(copiesPurgedName), value})
		},
	}
}

// removeErasedBlobs deletes the files of all erased blobs.
func (s *Store) removeErasedBlobs() error {
	s.mu.RLock()
	hashes := slices.Collect(maps.Keys(s.redactions.blobs))
	s.mu.RUnlock()
	for _, hash := range hashes { // one at a time, because saves need the lock that remove holds
		if err := s.blobs.remove([]record.Hash{hash}); err != nil {
			return err
		}
	}
	return nil
}

// purgedCount returns the number of redactions that the last purge covered, or 0 if there was none.
func (s *Store) purgedCount() (int, error) {
	raw, err := s.Meta(purgedName)
	if err != nil || len(raw) != 8 {
		return 0, err
	}
	return int(binary.BigEndian.Uint64(raw)), nil
}
