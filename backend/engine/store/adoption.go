package store

import (
	"context"
	"crypto/ed25519"
	"errors"
	"math"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// DamagedPatterns match, in a store's folder, the databases and journal segments that were moved aside as damaged. What could be read from
// them is in the store, and the rest has come from peers once Incomplete returns "".
var DamagedPatterns = []string{databasesName + "/*" + damagedMark + "*", journalName + "/*" + damagedMark + "*"}

// AdoptUnsynced durably takes over what an earlier copy of this replica had yet to send: its tentative edits, and the files that this store
// is missing. keys is as for Receive.
func (s *Store) AdoptUnsynced(ctx context.Context, keys func(record.DeviceID) ed25519.PublicKey, earlier *Store) error {
	for _, at := range earlier.tentativeIncarnations() {
		run, err := earlier.EditsFrom(at.space, at.Incarnation, s.HeldSequence(at.space, at.Incarnation)+1, math.MaxInt)
		if err == nil {
			_, err = s.Receive(ctx, keys, at.space, run)
		}
		if err != nil {
			return err
		}
	}
	missing, _ := s.blobs.Missing()
	for _, blob := range missing {
		file, err := earlier.blobs.Open(blob.Hash)
		if fault.Is(err, fault.NotFound) {
			continue
		}
		if err != nil {
			return err
		}
		_, _, err = s.blobs.Put(ctx, file)
		if err = errors.Join(err, file.Close()); err != nil {
			return err
		}
	}
	return s.Sync()
}

// tentativeIncarnations returns the incarnations that have tentative edits.
func (s *Store) tentativeIncarnations() (all []spaceIncarnation) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	for at := range s.pending.tails {
		all = append(all, at)
	}
	return all
}

// HasCommitsOf reports whether every edit that is committed in another store is stored here too, in whichever generation.
func (s *Store) HasCommitsOf(other *Store) (bool, error) {
	r, err := other.reader()
	if err != nil {
		return false, err
	}
	defer r.close()
	hasAll := true
	err = scan(r.txn, []byte{famSequence}, func(key, value []byte) error {
		space, rest, _ := splitSpace(key)
		id, _ := splitEdit(rest)
		committed, _ := decodeSequence(value)
		if hasAll = s.HeldSequence(space, id.Incarnation) >= committed.Sequence; !hasAll {
			return errStop
		}
		return nil
	})
	return hasAll, r.db.readFault(err, "store.HasCommitsOf")
}
