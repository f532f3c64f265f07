package store

import (
	"holdfast/backend/engine/record"
)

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
