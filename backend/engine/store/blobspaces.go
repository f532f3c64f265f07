package store

import (
	"maps"
	"slices"

	"holdfast/backend/engine/record"
)

// SpacesReferringTo returns the spaces whose committed or tentative edits refer to a blob, if at least one of them is restricted. It
// returns nil otherwise, which costs nothing in a store without restricted spaces.
func (b *Blobs) SpacesReferringTo(hash record.Hash) ([]record.Space, error) {
	s := b.store
	s.mu.RLock()
	spaces := s.heldSpacesLocked()
	if !slices.ContainsFunc(spaces, record.Space.IsRestricted) {
		s.mu.RUnlock()
		return nil, nil
	}
	tentative := make([][]*record.Edit, len(spaces))
	for i, space := range spaces {
		tentative[i] = s.pending.ordered[space]
	}
	r, err := s.readerLocked()
	s.mu.RUnlock()
	if err != nil {
		return nil, err
	}
	defer r.close()
	var referring []record.Space
	for i, space := range spaces {
		refers := slices.ContainsFunc(tentative[i], func(e *record.Edit) bool { return slices.Contains(e.Blobs, hash) })
		err := scanKeys(r.txn, append(spaceKey(famBlob, space), hash[:]...), func([]byte) error {
			refers = true
			return errStop
		})
		if err != nil {
			return nil, r.db.readFault(err, "store.Blobs.SpacesReferringTo")
		}
		if refers {
			referring = append(referring, space)
		}
	}
	if !slices.ContainsFunc(referring, record.Space.IsRestricted) {
		return nil, nil
	}
	return referring, nil
}

// HeldSpaces is Spaces together with the spaces whose first copy is still being imported.
func (s *Store) HeldSpaces() []record.Space {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.heldSpacesLocked()
}

// heldSpacesLocked is HeldSpaces for a caller that holds mu.
func (s *Store) heldSpacesLocked() []record.Space {
	spaces := slices.Concat(
		slices.Collect(maps.Keys(s.frontiers)), slices.Collect(maps.Keys(s.pending.ordered)), slices.Collect(maps.Keys(s.imports)),
	)
	slices.Sort(spaces)
	return slices.Compact(spaces)
}
