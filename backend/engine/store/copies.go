package store

import (
	"context"
	"slices"

	"holdfast/backend/engine/record"
)

// Copies returns a record's committed states in all spaces. There are several only if the record is or was restricted.
func (s *Store) Copies(id record.ID) ([]*record.State, error) {
	s.mu.RLock()
	spaces := s.spacesLocked(record.ID{})
	r, err := s.readerLocked()
	s.mu.RUnlock()
	if err != nil {
		return nil, err
	}
	defer r.close()
	var copies []*record.State
	for _, space := range spaces {
		state, err := r.state(space, id)
		if err != nil {
			return nil, err
		}
		if state != nil {
			copies = append(copies, state)
		}
	}
	return copies, nil
}

// CommittedFor returns a committed record as the edits of a space are decided against it: the space's own copy, or else the current one.
// For a restricted space, a placeholder elsewhere counts as no record, so that edits wait for the record's creation.
func (s *Store) CommittedFor(space record.Space, id record.ID) (*record.State, error) {
	current, err := s.Committed(id)
	if err != nil || current == nil || current.Space == space || !current.MayHaveCopies() {
		return current, err
	}
	own, err := s.CommittedIn(space, id)
	if err != nil || own != nil || space.IsRestricted() && current.IsPlaceholder() {
		return own, err
	}
	return current, nil
}

// currentCopy returns the current one of a record's copies in the spaces, given any one of them. A copy that shows no sign of a restriction
// wins over all others, as in findCommitted, which stops at such a copy; its space has yet to receive the restriction.
func (r *reader) currentCopy(spaces []record.Space, found *record.State) (*record.State, error) {
	current := found
	for _, space := range spaces {
		if space == found.Space || space.Site() != found.Space.Site() {
			continue
		}
		other, err := r.state(space, found.ID)
		switch {
		case err != nil:
			return nil, err
		case other == nil:
		case !other.MayHaveCopies():
			return other, nil
		case other.IsNewerCopyThan(current):
			current = other
		}
	}
	return current, nil
}

// HistoryIn returns the committed history of a record's copy in a space.
func (s *Store) HistoryIn(space record.Space, id record.ID) ([]record.Change, error) {
	r, err := s.reader()
	if err != nil {
		return nil, err
	}
	defer r.close()
	return r.history(space, id)
}

// history returns the committed history of a record's copy in a space.
func (r *reader) history(space record.Space, id record.ID) ([]record.Change, error) {
	var all []record.Change
	err := r.scanHistory(space, id, func(_ uint64, rows []record.Change) error {
		all = append(all, rows...)
		return nil
	})
	return record.CurrentHistory(all), r.db.readFault(err, "store.History")
}

// EachParkedIn calls yield for each unresolved parked or poison edit of a space, with its outcome.
func (s *Store) EachParkedIn(space record.Space, yield func(*record.Edit, *record.Outcome)) error {
	r, err := s.reader()
	if err != nil {
		return err
	}
	defer r.close()
	err = scan(r.txn, spaceKey(famParked, space), func(_, value []byte) error {
		parked, err := decodeParkedEdit(value)
		if err == nil {
			yield(parked.Edit, parked.Outcome)
		}
		return err
	})
	return r.db.readFault(err, "store.Parked")
}

// HasCommitsElsewhere reports whether an incarnation has committed edits in another space of the same site as the given one.
func (s *Store) HasCommitsElsewhere(space record.Space, incarnation record.Incarnation) bool {
	return slices.ContainsFunc(s.Spaces(), func(other record.Space) bool {
		return other != space && other.Site() == space.Site() && s.CommittedSequence(other, incarnation) > 0
	})
}

// IsDecided reports whether an edit has been committed or parked in any space.
func (s *Store) IsDecided(edit record.EditID) bool {
	return slices.ContainsFunc(s.Spaces(), func(space record.Space) bool {
		return s.CommittedSequence(space, edit.Incarnation) >= edit.Sequence
	})
}

// PendingTransfers returns the tentative transfers that are next in their incarnations, oldest first.
func (s *Store) PendingTransfers() []*record.Edit {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var transfers []*record.Edit
	for _, tail := range s.pending.tails {
		if tail[0].IsTransfer() {
			transfers = append(transfers, tail[0])
		}
	}
	slices.SortFunc(transfers, func(a, b *record.Edit) int { return cursorOf(a).compare(cursorOf(b)) })
	return transfers
}

// HasBlob reports whether a file is complete on this device.
func (s *Store) HasBlob(hash record.Hash) bool { return s.blobs.Has(hash) }

// Router puts drafts into the spaces in which they belong. It may split a draft and add others. positions[i] is the index in routed of the
// draft that stands for drafts[i]; nil means that nothing has changed.
type Router func(drafts []record.Draft) (routed []record.Draft, positions []int, err error)

// SetRouter makes every later Append pass its drafts through route.
func (s *Store) SetRouter(route Router) { s.router.Store(&route) }

// appendRouted saves drafts in the spaces that the router chooses, and returns one id for each of them.
func (s *Store) appendRouted(ctx context.Context, drafts []record.Draft) ([]record.EditID, error) {
	var positions []int
	if route := s.router.Load(); route != nil {
		var err error
		if drafts, positions, err = (*route)(drafts); err != nil {
			return nil, err
		}
	}
	ids, err := s.append(ctx, &appendRequest{drafts: drafts, done: make(chan appendResult, 1)})
	if err != nil || positions == nil {
		return ids, err
	}
	own := make([]record.EditID, len(positions))
	for i, at := range positions {
		own[i] = ids[at]
	}
	return own, nil
}

// blocksTransferIn reports whether the drafts need a new incarnation in a restricted space: they include a step of a restriction or a
// delivery, and a tentative edit of the incarnation waits for a record to arrive there. Edits are committed in order, so the step could
// be stuck behind that edit for ever.
func (s *Store) blocksTransferIn(drafts []record.Draft, space record.Space, incarnation record.Incarnation) bool {
	if !space.IsRestricted() || !slices.ContainsFunc(drafts, func(d record.Draft) bool { return d.Space == space && d.NamesItsSpace() }) {
		return false
	}
	s.mu.RLock()
	defer s.mu.RUnlock()
	return slices.ContainsFunc(s.pending.tails[spaceIncarnation{space, incarnation}], func(earlier *record.Edit) bool {
		_, isAhead := earlier.After()
		return isAhead
	})
}

// isSettledContent reports whether the log still has the content of a commit that is neither a step of a restriction nor awaiting review.
func (r *reader) isSettledContent(space record.Space, commit uint64) (bool, error) {
	raw, err := r.get("store.Redactable", numberKey(famCommit, space, commit))
	if err != nil || raw == nil {
		return false, err
	}
	var c Commit
	if err := record.Decode(raw, &c); err != nil || c.Redacted {
		return false, err
	}
	edit, err := record.Open(c.Sealed)
	if err != nil || edit.IsRestrictionStep() {
		return false, nil // an edit that cannot be decoded has no history rows
	}
	parked, err := r.get("store.Redactable", editKey(famParked, space, edit.ID))
	return parked == nil, err
}
