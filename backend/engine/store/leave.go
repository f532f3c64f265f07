package store

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"os"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// Retire makes Append reject edits in exactly the given spaces, which the device is about to leave. Each call replaces the previous
// list, and the list is not persisted.
func (s *Store) Retire(spaces ...record.Space) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.retired = spaces
}

// checkNotRetired returns a forbidden fault if Retire has blocked edits in the space.
func (s *Store) checkNotRetired(space record.Space) error {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if !slices.Contains(s.retired, space) {
		return nil
	}
	if space.IsRestricted() {
		return fault.New(fault.Forbidden, "store.Append", i18n.T(
			"store.teamLeft",
			"This device may no longer hold this team's restricted records, so nothing was saved. Contact an administrator if it should.",
		))
	}
	return fault.New(
		fault.Forbidden,
		"store.Append",
		i18n.T(
			"store.siteLeft",
			"This device no longer belongs to the site {{.site}}, so nothing was saved there. Contact an administrator if it should.",
			"site", space.Site(),
		),
	)
}

// Leave deletes everything stored for the spaces: records, history, log, tentative edits, and blobs that no other space references, except
// those that MarkHandedOver keeps for upload. The remaining rows are copied to a new database so that no trace stays on disk. After a crash
// the spaces are either intact or gone, except that blobs are deleted first; calling Leave again finishes the job. If this device has
// uncommitted edits in the spaces that were not handed over, Leave does nothing and returns a conflict.
func (s *Store) Leave(ctx context.Context, spaces ...record.Space) error {
	if err := s.deleteSpaces(ctx, spaces); err != nil {
		return err
	}
	s.isScrubbed.Store(false)
	s.rotateJournal() // it may still hold committed edits of the spaces
	return s.Settle(ctx)
}

// deleteSpaces is Leave without the journal cleanup: it deletes the blobs that only these spaces use, then rebuilds the database
// without their rows. It returns a conflict if this device has tentative edits in them that were not handed over.
func (s *Store) deleteSpaces(ctx context.Context, spaces []record.Space) error {
	const op = "store.Leave"
	s.writing.Lock()
	defer s.writing.Unlock()
	if err := s.repairIfBroken(); err != nil {
		return err
	}
	if own := s.EditsToHandOver(spaces...); len(own) > 0 {
		return fault.New(
			fault.Conflict, op,
			i18n.T(
				"store.pendingInSpace",
				"This device has edits in “{{.space}}” that are not committed yet, so it keeps that data until they are.", "space",
				own[0].Space,
			),
		)
	}
	files, err := s.blobsExclusiveTo(spaces)
	if err != nil {
		return err
	}
	// Delete the blobs first: once the rows are gone, nothing refers to them.
	if err := s.blobs.remove(slices.DeleteFunc(files, s.blobs.isKeptForUpload)); err != nil {
		return err
	}
	fresh, err := s.createDatabase()
	if err != nil {
		return err
	}
	return s.installDatabase(fresh, func(fresh *database) error {
		w := &rowCopier{fresh: fresh, diskGuard: s.diskGuard}
		err := s.db.view(op, func(txn *readTxn) error {
			return scan(txn, nil, func(key, value []byte) error {
				if keyUnlessInSpaces(key, spaces) != nil {
					if err := w.put(key, value); err != nil {
						return err
					}
				}
				return fault.Wrap(ctx.Err(), fault.Unavailable, op, snapshotCancelled)
			})
		})
		if err != nil {
			return err
		}
		if err := s.saveLeftSequences(w, spaces); err != nil {
			return err
		}
		return w.flush()
	})
}

// familiesDeletedOnLeave lists the key families whose rows are deleted when their space is left.
const familiesDeletedOnLeave = spaceFamilies + "FIOTZ"

// keyUnlessInSpaces returns key, or nil if the row belongs to one of the spaces.
func keyUnlessInSpaces(key []byte, spaces []record.Space) []byte {
	unstaged := key
	if key[0] == famStaged {
		unstaged = key[1:]
	}
	if bytes.IndexByte([]byte(familiesDeletedOnLeave), unstaged[0]) < 0 {
		return key
	}
	if space, _, ok := splitSpace(unstaged); ok && slices.Contains(spaces, space) {
		return nil
	}
	return key
}

// saveLeftSequences records how far this device's edits in the spaces are committed, so that those still in the journal are not
// replayed as tentative. The committed-sequence rows cannot serve for this, because a device that rejoins a space applies its commits
// from the first one.
func (s *Store) saveLeftSequences(w *rowCopier, spaces []record.Space) error {
	return s.db.view("store.Leave", func(txn *readTxn) error {
		for _, space := range spaces {
			err := scan(txn, append(spaceKey(famSequence, space), s.device[:]...), func(key, value []byte) error {
				key = bytes.Clone(key)
				key[0] = famLeft
				raw, err := get(txn, key)
				if err != nil {
					return err
				}
				before, _ := decodeSequence(raw)
				if now, found := decodeSequence(value); !found || now.Sequence <= before.Sequence {
					return nil // the space was left again before it had caught up
				}
				return w.put(key, value)
			})
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// decidedSequence returns the highest sequence of one of this device's incarnations that no longer needs the journal, because it is
// committed, was committed when its space was left, or was handed over. The caller holds mu or has exclusive access.
func (s *Store) decidedSequence(at spaceIncarnation) uint64 {
	sequence := s.committedSequence(at.space, at.Incarnation).Sequence
	err := s.db.View(func(txn *readTxn) error {
		raw, err := get(txn, incarnationKey(famLeft, at.space, at.Incarnation))
		left, _ := decodeSequence(raw)
		sequence = max(sequence, left.Sequence)
		return err
	})
	if err != nil {
		s.cfg.Log.Error("a database row could not be read", "error", err)
	}
	return sequence
}

// blobsExclusiveTo returns the blobs that are referenced by edits in the given spaces and in no others.
func (s *Store) blobsExclusiveTo(spaces []record.Space) ([]record.Hash, error) {
	inSpaces, elsewhere := map[record.Hash]bool{}, map[record.Hash]bool{}
	note := func(space record.Space, hash record.Hash) {
		if slices.Contains(spaces, space) {
			inSpaces[hash] = true
		} else {
			elsewhere[hash] = true
		}
	}
	s.mu.RLock()
	for space, edits := range s.pending.ordered {
		for _, e := range edits {
			for _, hash := range e.Blobs {
				note(space, hash)
			}
		}
	}
	s.mu.RUnlock()
	err := s.db.view("store.Leave", func(txn *readTxn) error {
		return scanKeys(txn, []byte{famBlob}, func(key []byte) error {
			if space, rest, ok := splitSpace(key); ok && len(rest) == len(record.Hash{}) {
				note(space, record.Hash(rest))
			}
			return nil
		})
	})
	var exclusive []record.Hash
	for hash := range inSpaces {
		if !elsewhere[hash] {
			exclusive = append(exclusive, hash)
		}
	}
	return exclusive, err
}

// remove deletes blobs together with their partial and damaged copies and the note of who else holds them.
func (b *Blobs) remove(hashes []record.Hash) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, hash := range hashes {
		delete(b.partial, hash)
		for _, path := range []string{b.path(hash), b.partialPath(hash), b.damagedPath(hash), b.holderPath(hash)} {
			if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return folderFault(err, "store.Leave", path)
			}
		}
	}
	return nil
}
