package store

import (
	"slices"

	"holdfast/backend/engine/record"
)

// rebase re-examines a space's tentative edits after its committed state was replaced, and adds the result to c for the caller to write:
// committed edits leave the set, and edits that lost their ids are quarantined. r reads the new state. lost reports that an edit of this
// device lost its id. The caller holds writing.
func (s *Store) rebase(r *reader, c *storeUpdate, space record.Space) (lost bool, err error) {
	for key, tail := range s.pending.tails {
		if key.space != space {
			continue
		}
		raw, err := r.get("store.rebase", incarnationKey(famSequence, space, key.Incarnation))
		if err != nil {
			return lost, err
		}
		committed, _ := decodeSequence(raw)
		forked, err := r.findFork(tail, committed)
		if err != nil {
			return lost, err
		}
		for _, e := range tail {
			switch {
			case e.ID.Sequence >= forked:
				mine := e.ID.Device == s.device
				lost = lost || mine
				if err := s.quarantine(&c.set, e, mine); err != nil {
					return lost, err
				}
			case e.ID.Sequence > committed.Sequence:
				continue
			}
			c.removed = append(c.removed, e)
			c.set.remove(editKey(famTentative, space, e.ID))
		}
	}
	return lost, nil
}

// previousEditID returns the id of the preceding edit in the same incarnation.
func previousEditID(id record.EditID) record.EditID {
	id.Sequence--
	return id
}

const noFork = ^uint64(0)

// findFork returns the first sequence at which tail, one incarnation's tentative edits, differs from its committed edits, or noFork.
// committed is its newest committed edit. Edits are hash-chained, so one matching edit proves that all earlier ones match.
func (r *reader) findFork(tail []*record.Edit, committed committedSequence) (uint64, error) {
	first, last := tail[0].ID.Sequence, tail[len(tail)-1].ID.Sequence
	switch {
	case committed.Sequence < first:
		follows := committed.Sequence+1 == first && tail[0].Previous == committed.Hash
		if committed.Sequence+1 < first {
			quarantined, err := get(r.txn, quarantineKey(tail[0].Space, previousEditID(tail[0].ID), tail[0].Previous))
			if err != nil {
				return 0, r.db.readFault(err, "store.rebase")
			}
			follows = quarantined == nil
		}
		if !follows {
			return first, nil
		}
		return noFork, nil
	case committed.Sequence <= last && tail[committed.Sequence-first].Sealed.Hash() == committed.Hash:
		return noFork, nil
	}
	for _, e := range tail {
		if e.ID.Sequence > committed.Sequence {
			break
		}
		c, err := r.commitOf(e.Space, e.ID)
		if err != nil {
			return 0, err
		}
		if c != nil && c.Sealed.Hash() != e.Sealed.Hash() {
			return e.ID.Sequence, nil
		}
		if c == nil {
			inHistory, same, err := r.findInHistory(e)
			if err != nil {
				return 0, err
			}
			if !same && (inHistory || e.ID.Device == r.store.device) { // better to submit an edit twice than to lose it
				return e.ID.Sequence, nil
			}
		}
	}
	if committed.Sequence <= last {
		return committed.Sequence, nil // the log does not reach back to the fork
	}
	return noFork, nil
}

// findInHistory looks for an edit, whose commit was trimmed, in the history of the records that it affects. found reports that a row
// has its id, and same that the row matches this edit. The effect of an edit from a newer release is unknown, so only its author and
// time are compared.
func (r *reader) findInHistory(e *record.Edit) (found, same bool, err error) {
	wanted, newer := record.Changes(e, nil, func(record.ID) *record.State { return nil }), record.NeedsNewerRelease(e)
	for _, id := range affectedRecords(e) {
		err := scan(r.txn, recordKey(famHistory, e.Space, id), func(_, value []byte) error {
			rows, err := record.DecodeChanges(value)
			if err != nil {
				return err
			}
			for i := range rows {
				if rows[i].Edit == e.ID {
					found = true
					same = same || newer && rows[i].Author == e.Author && rows[i].At == e.Time ||
						slices.ContainsFunc(wanted[id], func(c record.Change) bool { return matchesHistoryRow(&c, &rows[i]) })
				}
			}
			return nil
		})
		if err != nil {
			return found, same, r.db.readFault(err, "store.rebase")
		}
	}
	return found, same, nil
}

// matchesHistoryRow reports whether a stored history row describes the change that the author made. The previous value may differ, and
// so may a merged text or a counter's total.
func matchesHistoryRow(authored, stored *record.Change) bool {
	if authored.Author != stored.Author || authored.At != stored.At || authored.Action != stored.Action {
		return false
	}
	switch {
	case stored.Field == "" && (stored.Result == record.Parked || stored.Result == record.Poison):
		return true
	case authored.Field != stored.Field && stored.Field != record.FieldOvertakenStatus:
		return false
	}
	return authored.To.Equal(stored.To) || stored.Result == record.Merged ||
		authored.To.AsInteger() != 0 && authored.To.AsInteger() == stored.To.AsInteger()-stored.From.AsInteger()
}
