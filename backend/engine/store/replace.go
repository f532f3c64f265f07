package store

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"os"
	"path/filepath"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// HistoryDiffers means that a snapshot lacks edits that are committed here, so it belongs to another history.
const HistoryDiffers fault.Code = "history_differs"

// canReplace reports whether the imported state may replace the state at the local frontier. It must be of a later generation for
// ReplaceSpace. Otherwise it must be further ahead in the same generation, unless the space has no local commits.
func (i *SpaceImport) canReplace(local record.Frontier) bool {
	if i.laterGeneration {
		return i.frontier.Generation > local.Generation
	}
	if local.Commit == 0 {
		return true // the visible records come from an interrupted import
	}
	return i.frontier.Generation == local.Generation && i.frontier.Commit > local.Commit
}

// errAlreadyCommitted returns the Conflict fault for importing a state of a space that is not ahead of this device's.
func errAlreadyCommitted(space record.Space) error {
	return fault.New(
		fault.Conflict, "store.ImportSpace",
		i18n.T("store.alreadyCommitted", "This device already has these committed edits of “{{.space}}”.", "space", space),
	)
}

// createDatabase creates an empty database next to the current one. The caller holds writing.
func (s *Store) createDatabase() (*database, error) {
	if err := checkDiskForBadger(s.cfg.Files, s.cfg.Dir); err != nil {
		return nil, err
	}
	return openDatabase(&s.cfg, filepath.Join(s.cfg.Dir, databasesName, nextDatabase(s.cfg.Dir)))
}

// installDatabase calls complete to write the remaining rows of the new database fresh, rebases the tentative edits on it and makes it
// the current one. If a step before the switch fails, fresh is deleted. The caller holds writing.
func (s *Store) installDatabase(fresh *database, complete func(fresh *database) error) error {
	err := s.flushDeferred()
	if err == nil && len(s.deferred.rows) > 0 {
		err = errDiskFull() // deferred rows must be in the database to be copied
	}
	if err == nil {
		err = complete(fresh)
	}
	if err == nil {
		err = s.saveDroppedRedactions(fresh)
	}
	if err == nil {
		err = s.rebaseOnto(fresh)
	}
	if err == nil {
		err = writeFault(fresh.Sync(), fresh.folder)
	}
	if err == nil {
		err = switchDatabase(s.cfg.Dir, filepath.Base(fresh.folder))
	}
	if err != nil {
		return errors.Join(err, fresh.discard())
	}
	return s.swapDatabase(fresh)
}

// discard closes a database that nobody reads and removes it. Closing writes a table, so on a full disk the folder is left for the next
// Open to remove.
func (db *database) discard() error {
	if err := checkDiskForClose(db.files, db.folder); err != nil {
		return err
	}
	err := db.Close()
	if errors.Is(err, errCompactionPaused) {
		return err
	}
	return errors.Join(err, os.RemoveAll(db.folder))
}

// rowCopier writes rows to a new database in transaction-sized batches.
type rowCopier struct {
	fresh     *database
	diskGuard *diskGuard
	rows      []Row
	bytes     int
}

// put queues a copy of the row, so the caller may reuse key and value, and writes the queue to the new database when it is full.
func (c *rowCopier) put(key, value []byte) error {
	return c.add(Row{bytes.Clone(key), append([]byte{}, value...)})
}

// add is like put, but keeps the row's slices. A nil value deletes the row.
func (c *rowCopier) add(row Row) error {
	c.rows = append(c.rows, row)
	if c.bytes += len(row.Key) + len(row.Value) + 32; c.bytes < txnBytesMax/2 && len(c.rows) < txnRowsMax {
		return nil
	}
	return c.flush()
}

// flush writes the queued rows to the new database, after checking for disk space.
func (c *rowCopier) flush() error {
	if err := c.diskGuard.check(c.bytes); err != nil {
		return err
	}
	for batch := range batches(c.rows, txnBytesMax) {
		if err := c.fresh.transact(batch); err != nil {
			return err
		}
	}
	c.rows, c.bytes = c.rows[:0], 0
	return nil
}

// replace installs the staged rows in place of the space's committed state, and rebases the tentative edits. Saving continues while it
// copies the database. An ordinary import must be ahead of the local state and contain every local commit. With laterGeneration, it only
// has to be of a later generation, and local commits that it lacks become tentative again or are quarantined. An import that fails these
// checks is discarded with an error.
func (i *SpaceImport) replace(ctx context.Context) error {
	s := i.store
	ctx, done, err := s.beginLongOperation(ctx)
	if err != nil {
		return err
	}
	defer done()
	s.rewriting.Lock()
	defer s.rewriting.Unlock()
	for err = errDatabaseReplaced; errors.Is(err, errDatabaseReplaced); {
		err = s.rewriteDatabase(ctx, i.replacementPlan(ctx))
	}
	if fault.Is(err, fault.Conflict) || fault.Is(err, HistoryDiffers) {
		s.writing.Lock()
		defer s.writing.Unlock()
		return errors.Join(err, i.drop(ctx))
	}
	return err
}

// replacementPlan returns the plan of one attempt at replace. It examines the local commits while saving continues, and again in the last
// step only if more have arrived.
func (i *SpaceImport) replacementPlan(ctx context.Context) rewritePlan {
	s, space := i.store, i.frontier.Space
	var examined record.Frontier
	prepare := func(w *rewrite) error {
		examined = s.Frontier(space)
		return i.examineLocalCommits(&w.copier, examined)
	}
	finish := func(w *rewrite) error {
		if err := s.repairIfBroken(); err != nil {
			return err
		}
		return w.install(func() (err error) {
			if s.Frontier(space) != examined {
				err = prepare(w)
			}
			if err == nil && i.laterGeneration {
				err = i.withdraw(ctx, &w.copier)
			}
			if err != nil || i.frontier.Commit == 0 {
				return err
			}
			frontier, err := record.Encode(i.frontier)
			if err != nil {
				return err
			}
			return w.copier.put(spaceKey(famFrontier, space), frontier)
		})
	}
	return rewritePlan{op: "store.ImportSpace", cancelled: snapshotCancelled, newKey: i.keyAfterReplace, prepare: prepare, finish: finish}
}

var snapshotCancelled = i18n.T("store.snapshotCancelled", "Installing the snapshot was cancelled. The data is unchanged.")

// examineLocalCommits fails unless the staged rows may replace the state at the local frontier. Within a generation, it also writes the
// copies of this device's own commits to w.
func (i *SpaceImport) examineLocalCommits(w *rowCopier, local record.Frontier) error {
	marker, err := i.store.readImportMarker(i.frontier.Space)
	switch {
	case err != nil:
		return err
	case !i.canReplace(local):
		return errAlreadyCommitted(i.frontier.Space)
	case !marker.Staged: // the space was left, or the database restored, and the staged rows are gone
		return fault.New(fault.Unavailable, "store.ImportSpace", snapshotCancelled)
	case i.laterGeneration:
		return nil
	}
	r, err := i.store.reader()
	if err != nil {
		return err
	}
	defer r.close()
	if err = i.checkExtendsLocalHistory(r.txn); err == nil {
		err = i.store.copyOwnCommits(r.txn, w, i.frontier.Space)
	}
	return r.db.readFault(err, "store.ImportSpace")
}

// keyAfterReplace returns a row's key in the new database: the space's staged rows are unstaged, its old rows are dropped (nil), and
// all other rows keep their keys.
func (i *SpaceImport) keyAfterReplace(key []byte) []byte {
	if key[0] == famStaged {
		if i.isSpaceRow(key[1:]) {
			return key[1:]
		}
		return key
	}
	space, _, ok := splitSpace(key)
	isWithdrawn := i.laterGeneration && key[0] == famOwn // withdraw decides which of these are kept
	if ok && space == i.frontier.Space && (i.isSpaceRow(key) || key[0] == famFrontier || key[0] == famImport || isWithdrawn) {
		return nil
	}
	return key
}

// checkExtendsLocalHistory fails with HistoryDiffers unless the staged state contains every edit that is committed here.
func (i *SpaceImport) checkExtendsLocalHistory(txn *readTxn) error {
	return scan(txn, spaceKey(famSequence, i.frontier.Space), func(key, value []byte) error {
		local, _ := decodeSequence(value)
		raw, err := get(txn, stagedKey(key))
		if err != nil {
			return err
		}
		next, found := decodeSequence(raw)
		if !found || next.Sequence < local.Sequence || next.Sequence == local.Sequence && next.Hash != local.Hash {
			return fault.New(HistoryDiffers, "store.ImportSpace",
				i18n.T(
					"store.historyDiffers",
					"The other device has a different history from this one. Nothing was imported. An administrator should compare both devices with a node.",
				))
		}
		return nil
	})
}

// copyOwnCommits writes a copy of this device's commits in a space's log through w, so that they survive the replacement of that log. It
// skips commits whose content was erased.
func (s *Store) copyOwnCommits(txn *readTxn, w *rowCopier, space record.Space) error {
	own := append(spaceKey(famEdit, space), s.device[:]...)
	return scan(txn, own, func(key, value []byte) error {
		if len(value) != 8 {
			return nil
		}
		row, err := get(txn, numberKey(famCommit, space, binary.BigEndian.Uint64(value)))
		if err != nil || row == nil || isStub(row) {
			return err
		}
		kept := bytes.Clone(key)
		kept[0] = famOwn
		return w.put(kept, row)
	})
}

// dropStaged deletes a space's staged rows, starting with the import marker. If readers see records of an unfinished import, a marker
// that says so is kept. The caller holds writing.
func (s *Store) dropStaged(ctx context.Context, space record.Space) error {
	marker := Row{Key: spaceKey(famImport, space)}
	s.mu.RLock()
	_, shown := s.shown[space]
	s.mu.RUnlock()
	var err error
	if shown {
		if marker.Value, err = record.Encode(importMarker{Shown: true}); err != nil {
			return err
		}
	}
	rows := []Row{marker}
	err = s.db.view("store.ImportSpace", func(txn *readTxn) error {
		return scanKeys(txn, []byte{famStaged}, func(key []byte) error {
			if of, _, ok := splitSpace(key[1:]); ok && of == space {
				rows = append(rows, Row{Key: bytes.Clone(key)})
			}
			return ctx.Err()
		})
	})
	if err != nil {
		return err
	}
	for batch := range batches(rows, txnBytesMax) {
		if err := s.db.transact(batch); err != nil {
			return err
		}
	}
	return nil
}
