package store

import (
	"bufio"
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/engine/record"
)

// localFamilies are the families that a restore carries over from the old database.
const localFamilies = "LMOTZ"

// Restore replaces all committed state with a snapshot, which is read into a new database and verified first. Tentative edits, the
// quarantine and metadata are kept, including those saved during the restore; only the final step blocks writers. Subscriptions
// continue and receive a ChangeSet with Everything set.
func (s *Store) Restore(ctx context.Context, r io.Reader) error {
	ctx, done, err := s.beginLongOperation(ctx)
	if err != nil {
		return err
	}
	defer done()
	fresh, err := s.beginRestore()
	if err != nil {
		return err
	}
	if err := s.loadSnapshot(ctx, fresh, r); err != nil {
		return errors.Join(err, fresh.discard())
	}
	s.writing.Lock()
	defer s.writing.Unlock()
	if err := s.repairIfBroken(); err != nil {
		return errors.Join(err, fresh.discard())
	}
	return s.installDatabase(fresh, s.copyLocalRows)
}

// beginLongOperation makes Close wait for work that does not hold writing, until the returned function is called. The returned context
// is cancelled when Close begins.
func (s *Store) beginLongOperation(ctx context.Context) (context.Context, func(), error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if s.closed {
		return nil, nil, errClosed
	}
	ctx, cancel := context.WithCancel(ctx)
	s.stopped.Go(func() {
		select {
		case <-s.stop:
			cancel()
		case <-ctx.Done():
		}
	})
	s.stopped.Add(1)
	return ctx, func() { cancel(); s.stopped.Done() }, nil
}

// beginRestore creates the empty database into which a snapshot is loaded, after finishing any interrupted write.
func (s *Store) beginRestore() (*database, error) {
	s.writing.Lock()
	defer s.writing.Unlock()
	if err := s.repairIfBroken(); err != nil {
		return nil, err
	}
	return s.createDatabase()
}

// loadSnapshot reads a snapshot stream into the empty database fresh, and verifies the stream's checksum and every space's digest. It fails
// if the snapshot is damaged, disk space is short or ctx ends, and leaves the rows written so far in fresh.
func (s *Store) loadSnapshot(ctx context.Context, fresh *database, r io.Reader) error {
	in := bufio.NewReaderSize(r, 1<<16)
	magic := make([]byte, len(snapshotMagic))
	if _, err := io.ReadFull(in, magic); err != nil || string(magic) != snapshotMagic {
		return errDamagedSnapshot(err)
	}
	check := digestCheck{sums: map[record.Space]record.Hash{}, wanted: map[record.Space]record.Hash{}}
	sum := sha256.New()
	var pace pacer
	for {
		frame, body, err := readSnapshotFrame(in)
		if err != nil {
			return errDamagedSnapshot(err)
		}
		if frame.Done {
			if record.Hash(sum.Sum(nil)) != frame.Sum {
				return errDamagedSnapshot(nil)
			}
			return check.verify()
		}
		sum.Write(body)
		for _, row := range frame.Rows {
			pace.step()
			if err := check.add(row); err != nil {
				return errDamagedSnapshot(err)
			}
		}
		if err := s.diskGuard.check(len(body)); err != nil {
			return err
		}
		for rows := range batches(frame.Rows, txnBytesMax) {
			if err := fresh.transact(rows); err != nil {
				return err
			}
		}
		if err := ctx.Err(); err != nil {
			return fault.Wrap(err, fault.Unavailable, "store.Restore", snapshotCancelled)
		}
	}
}

// errDamagedSnapshot returns the Corrupt fault for a damaged or incomplete snapshot. Its cause err may be nil.
func errDamagedSnapshot(err error) error {
	return &fault.Fault{
		Code:    fault.Corrupt,
		Op:      "store.Restore",
		Message: i18n.T("store.snapshotDamaged", "The snapshot is damaged or incomplete. The data is unchanged; use another snapshot."),
		Err:     err,
	}
}

// readSnapshotFrame reads the next frame of a snapshot stream and checks its length and checksum. It also returns the raw body, which
// the stream's hash covers.
func readSnapshotFrame(in *bufio.Reader) (frame snapshotFrame, body []byte, err error) {
	var head [frameHeadBytes]byte
	if _, err := io.ReadFull(in, head[:]); err != nil {
		return frame, nil, err
	}
	length := binary.LittleEndian.Uint32(head[:])
	if length > snapshotFrameMax {
		return frame, nil, errors.New("a piece is too long")
	}
	body = make([]byte, length)
	if _, err := io.ReadFull(in, body); err != nil {
		return frame, nil, err
	}
	if crc32.Checksum(body, castagnoli) != binary.LittleEndian.Uint32(head[4:]) {
		return frame, nil, errors.New("a checksum is wrong")
	}
	return frame, body, record.Decode(body, &frame)
}

// digestCheck computes each space's digest from its records and compares it with the frontier's.
type digestCheck struct{ sums, wanted map[record.Space]record.Hash }

// add checks that a row belongs in a snapshot. A record is added to its space's digest, and a frontier supplies the expected digest.
func (d *digestCheck) add(row Row) error {
	if len(row.Key) == 0 || len(row.Key) > maxKeyBytes || bytes.IndexByte([]byte(sharedFamilies), row.Key[0]) < 0 {
		return errors.New("a row does not belong into a snapshot")
	}
	space, _, ok := splitSpace(row.Key)
	switch {
	case row.Key[0] == famState && ok:
		d.sums[space] = d.sums[space].Plus(record.DigestOf(row.Value))
	case row.Key[0] == famFrontier && ok:
		var f record.Frontier
		if err := record.Decode(row.Value, &f); err != nil {
			return err
		}
		d.wanted[space] = f.Digest
	}
	return nil
}

// verify returns a Corrupt fault unless every space's computed digest equals the one in its frontier.
func (d *digestCheck) verify() error {
	for space, sum := range d.sums {
		if d.wanted[space] != sum {
			return errDamagedSnapshot(nil)
		}
	}
	for space, wanted := range d.wanted {
		if d.sums[space] != wanted {
			return errDamagedSnapshot(nil)
		}
	}
	return nil
}

// copyLocalRows copies the rows that a restore carries over (localFamilies) to the new database. The caller holds the writing lock.
func (s *Store) copyLocalRows(fresh *database) error {
	w := &rowCopier{fresh: fresh, diskGuard: s.diskGuard}
	err := s.db.view("store.Restore", func(txn *readTxn) error {
		for i := range localFamilies {
			if err := scan(txn, []byte{localFamilies[i]}, w.put); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	return w.flush()
}

// rebaseOnto rebases the tentative edits on a database that is about to become current, and writes the result there. The caller holds
// writing.
func (s *Store) rebaseOnto(fresh *database) error {
	r := s.readerOf(fresh)
	defer r.close()
	var c storeUpdate
	for _, space := range s.Spaces() {
		if err := s.detectRollback(r, &c.set, space); err != nil {
			return err
		}
		if _, err := s.rebase(r, &c, space); err != nil {
			return err
		}
	}
	return fresh.write(&c.set)
}

// swapDatabase switches to a complete new database, reloads the in-memory state, tells subscribers to read everything again and starts
// new incarnations. The old database is deleted after its last reader finishes. The caller holds writing.
func (s *Store) swapDatabase(fresh *database) error {
	s.mu.Lock()
	old := s.db
	s.db = fresh
	err := s.load()
	s.mu.Unlock()
	s.discardAfterReaders(old)
	if err != nil {
		return err
	}
	if err := s.commit(&storeUpdate{everything: true}); err != nil {
		return err
	}
	s.startNewIncarnations() // the committed state may contain later edits of this device than this copy wrote
	wakeup.Signal(s.reissueSignal)
	wakeup.Signal(s.trimSignal)
	s.schedulePurge()
	return nil
}

// discardAfterReaders deletes a database that is no longer the current one in the background, once its last reader has finished.
func (s *Store) discardAfterReaders(old *database) {
	s.stopped.Go(func() {
		old.users.Wait()
		if err := old.discard(); err != nil {
			s.cfg.Log.Warn("the previous database could not be removed", "error", err)
		}
	})
}
