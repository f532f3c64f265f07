package store

import (
	"cmp"
	"context"
	"encoding/binary"
	"slices"

	"holdfast/backend/engine/record"
)

// vacatedPurgedName is the metadata key that holds the number of redactions at the last purge that also removed the vacatedRows. The purges
// of earlier releases keep those rows.
const vacatedPurgedName = "store/purged-vacated"

// countOverlookedRows counts the vacatedRows that an earlier release has kept as one more redaction, so that the database and everything
// that was derived or copied from it are purged again. It runs while the store opens.
func (s *Store) countOverlookedRows(ctx context.Context) error {
	purged, err := s.Meta(purgedName)
	if err != nil {
		return err
	}
	if checked, err := s.Meta(vacatedPurgedName); err != nil || slices.Equal(checked, purged) {
		return err
	}
	rows, err := s.vacatedRows()
	if err != nil {
		return err
	}
	if len(rows) > 0 {
		if err := s.SetMeta(ctx, droppedRedactionsName, binary.BigEndian.AppendUint64(nil, uint64(s.redactions.dropped+1))); err != nil {
			return err
		}
		s.mu.Lock()
		s.redactions.dropped++
		s.mu.Unlock()
	}
	return s.SetMeta(ctx, vacatedPurgedName, purged)
}

// holdsVacatedContent reports whether a row is this device's own copy, or a quarantined one, of an edit of a record that has left the row's
// space. Applying an erasure removes such rows, but a snapshot that already includes the erasure does not.
func holdsVacatedContent(txn *readTxn, key, value []byte) (bool, error) {
	var own Commit
	var quarantined Quarantined
	switch {
	case key[0] == famOwn && record.Decode(value, &own) == nil:
	case key[0] == famQuarantine && record.Decode(value, &quarantined) == nil && !quarantined.Reissue:
		own.Sealed = quarantined.Sealed
	default:
		return false, nil
	}
	edit, err := record.Open(own.Sealed)
	if err != nil || edit.IsRestrictionStep() {
		return false, nil
	}
	for _, id := range affectedRecords(edit) {
		raw, err := get(txn, recordKey(famState, edit.Space, id))
		if err != nil {
			return false, err
		}
		if state, err := record.DecodeState(raw); raw != nil && err == nil && state.IsPlaceholder() {
			return true, nil
		}
	}
	return false, nil
}

// vacatedRows returns the keys of the rows for which holdsVacatedContent is true.
func (s *Store) vacatedRows() (map[string]bool, error) {
	keys := map[string]bool{}
	return keys, s.db.view("store.Purge", func(txn *readTxn) error {
		note := func(key, value []byte) error {
			holds, err := holdsVacatedContent(txn, key, value)
			if holds {
				keys[string(key)] = true
			}
			return err
		}
		return cmp.Or(scan(txn, []byte{famOwn}, note), scan(txn, []byte{famQuarantine}, note))
	})
}

// isVacatingCommit reports whether the commit behind the key of a redactionRow only took files out of its space. An earlier release does
// not note that in the row. It returns false if the log no longer has the commit.
func isVacatingCommit(txn *readTxn, redactionKey []byte) bool {
	raw, err := get(txn, append([]byte{famCommit}, redactionKey[1:]...))
	var c Commit
	var o record.Outcome
	return err == nil && raw != nil && record.Decode(raw, &c) == nil && record.Decode(c.Outcome, &o) == nil && o.Redacts != nil &&
		o.Redacts.IsVacating()
}

// removeVacatedBlobs deletes the files that transfers have taken out of a space, unless a space on this device still refers to them. The
// caller holds writing.
func (s *Store) removeVacatedBlobs() error {
	s.mu.RLock()
	unused := make(map[record.Hash]bool, len(s.redactions.vacated))
	for _, hash := range s.redactions.vacated {
		unused[hash] = true
	}
	s.mu.RUnlock()
	if len(unused) == 0 {
		return nil
	}
	refs, err := s.referencedBlobs()
	if err != nil {
		return err
	}
	for _, ref := range refs {
		delete(unused, ref.Hash)
	}
	for hash := range unused {
		if err := s.blobs.remove([]record.Hash{hash}); err != nil {
			return err
		}
	}
	s.blobs.invalidateIndex()
	return nil
}
