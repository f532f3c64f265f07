package store

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"

	"github.com/dgraph-io/badger/v4"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// TrimLog deletes a space's commits with numbers below before from the log. Records, history, parked edits, committed sequences and
// this device's own commits, except erased ones, are kept. Peers that are further behind then need a snapshot.
func (s *Store) TrimLog(ctx context.Context, space record.Space, before uint64) error {
	for {
		n, err := s.trimBatch(space, min(before, s.Frontier(space).Commit+1))
		if err != nil || n == 0 {
			return err
		}
		if err := ctx.Err(); err != nil {
			return fault.Wrap(
				err, fault.Unavailable, "store.TrimLog",
				i18n.T("store.cleanupCancelled", "The clean-up was cancelled. It can be resumed at any time."),
			)
		}
	}
}

// LogSince returns the number of the first commit in a space's log that was decided at or after a time, or the frontier's number plus
// one if there is none.
func (s *Store) LogSince(space record.Space, at clock.Stamp) (uint64, error) {
	s.mu.RLock()
	first := s.frontiers[space].Commit + 1
	r, err := s.readerLocked()
	s.mu.RUnlock()
	if err != nil {
		return 0, err
	}
	defer r.close()
	err = scan(r.txn, spaceKey(famCommit, space), func(key, value []byte) error {
		var c Commit
		if err := record.Decode(value, &c); err != nil {
			return err
		}
		if c.Time < at {
			return nil
		}
		first = binary.BigEndian.Uint64(key[len(key)-8:])
		return errStop
	})
	return first, r.db.readFault(err, "store.LogSince")
}

// trimStep is the number of commits deleted per step.
const trimStep = 2000

// trimBatch deletes up to trimStep of the oldest commits below before, so that the remaining log never has gaps, and returns how many
// it deleted. It keeps a separate copy of this device's own commits, except erased ones.
func (s *Store) trimBatch(space record.Space, before uint64) (n int, err error) {
	s.writing.Lock()
	defer s.writing.Unlock()
	c := storeUpdate{freesSpace: true}
	err = s.db.view("store.TrimLog", func(txn *readTxn) error {
		return scan(txn, spaceKey(famCommit, space), func(key, value []byte) error {
			if n == trimStep || binary.BigEndian.Uint64(key[len(key)-8:]) >= before {
				return errStop
			}
			id, err := editIDOfCommit(value)
			if err != nil {
				return err
			}
			if id.Device == s.device && !isStub(value) { // keep it so that this device can resubmit it if all nodes lose it
				c.set.put(editKey(famOwn, space, id), bytes.Clone(value))
			}
			c.set.remove(bytes.Clone(key))
			c.set.remove(editKey(famEdit, space, id))
			n++
			return nil
		})
	})
	if err != nil || n == 0 {
		return 0, err
	}
	return n, s.commit(&c)
}

// DropOwn deletes the copies of this device's commits that were kept when the log was trimmed, for one generation and up to commit
// number through. Call it once a verified backup contains them, so that this device no longer has to resubmit them if all nodes are
// lost. Records and history are unaffected.
func (s *Store) DropOwn(ctx context.Context, space record.Space, generation, through uint64) error {
	for {
		n, err := s.dropOwnBatch(space, generation, min(through, s.Frontier(space).Commit))
		if err != nil || n < trimStep {
			return err
		}
		if err := ctx.Err(); err != nil {
			return fault.Wrap(
				err, fault.Unavailable, "store.DropOwn",
				i18n.T("store.cleanupCancelled", "The clean-up was cancelled. It can be resumed at any time."),
			)
		}
	}
}

// dropOwnBatch deletes up to trimStep of the kept copies of this device's commits, in one generation and up to commit number through.
// It returns how many it deleted.
func (s *Store) dropOwnBatch(space record.Space, generation, through uint64) (n int, err error) {
	s.writing.Lock()
	defer s.writing.Unlock()
	c := storeUpdate{freesSpace: true}
	err = s.db.view("store.DropOwn", func(txn *readTxn) error {
		return scan(txn, spaceKey(famOwn, space), func(key, value []byte) error {
			if n == trimStep {
				return errStop
			}
			var own Commit
			var o record.Outcome
			if err := record.Decode(value, &own); err != nil {
				return err
			}
			if err := record.Decode(own.Outcome, &o); err != nil {
				return err
			}
			if own.Generation == generation && o.Commit <= through {
				c.set.remove(bytes.Clone(key))
				n++
			}
			return nil
		})
	})
	if err != nil || n == 0 {
		return 0, err
	}
	return n, s.commit(&c)
}

// isStub reports whether a log row was redacted, so that its edit cannot be resubmitted.
func isStub(row []byte) bool {
	var c Commit
	return record.Decode(row, &c) == nil && c.Redacted
}

// editIDOfCommit returns the id of the edit that a log row decides.
func editIDOfCommit(row []byte) (record.EditID, error) {
	var c Commit
	if err := record.Decode(row, &c); err != nil {
		return record.EditID{}, err
	}
	var o record.Outcome
	err := record.Decode(c.Outcome, &o)
	return o.Edit, err
}

// valueFilesMax limits the value log files that one call of CollectGarbage rewrites.
const valueFilesMax = 8

// CollectGarbage reclaims disk space from Badger's value log. It needs some free space itself and fails as disk_full without it. Call it
// about once a day, while idle. It also deletes abandoned uploads, and the files of handed-over edits that no node has fetched within
// uploadMarkRetention.
func (s *Store) CollectGarbage(ctx context.Context) error {
	if err := errors.Join(s.blobs.dropOldUploads(), s.blobs.endOverdueUploads(ctx)); err != nil {
		return err
	}
	r, err := s.reader()
	if err != nil {
		return err
	}
	defer r.close()
	if err := s.diskGuard.check(valueFileBytes); err != nil {
		return err
	}
	for range valueFilesMax {
		err := r.db.RunValueLogGC(0.5)
		switch {
		case errors.Is(err, badger.ErrNoRewrite), errors.Is(err, badger.ErrRejected):
			return nil
		case err != nil:
			return writeFault(err, r.db.folder)
		case ctx.Err() != nil:
			return nil
		}
	}
	return nil
}

// Sync makes everything committed so far durable, after which the Raft log may be trimmed.
func (s *Store) Sync() error { return s.syncDatabase() }
