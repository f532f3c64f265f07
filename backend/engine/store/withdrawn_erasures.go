package store

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"maps"
	"slices"

	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// withdrawnErasureName is the metadata prefix of the erasures and restrictions that a recovery has abandoned.
const withdrawnErasureName = "store/withdrawn-erasure/"

// withdrawnErasures holds them by record. It is replaced, never modified.
type withdrawnErasures map[record.ID][]*record.WithdrawnErasure

// withdrawnErasureKey returns the key of w's row. A record has one restriction in each space, however many fields that erased.
func withdrawnErasureKey(w *record.WithdrawnErasure) []byte {
	subject := string(w.Space)
	if !w.IsRestriction() {
		subject = fmt.Sprintf("%x/%d", record.DigestOf(append([]byte(w.Field), w.Item[:]...)), w.At)
	}
	return metaKey(withdrawnErasureName + w.Record.String() + subject)
}

// hide returns a view, which may be nil, without what was erased or restricted.
func (all withdrawnErasures) hide(view *record.State) *record.State {
	if view == nil {
		return nil
	}
	for _, w := range all[view.ID] {
		view = w.Hide(view)
	}
	return view
}

// hideInHistory does the same for the history of a record with the given view.
func (all withdrawnErasures) hideInHistory(view *record.State, history []record.Change) []record.Change {
	if view == nil {
		return history
	}
	for _, w := range all[view.ID] {
		history = w.HideInHistory(view, history)
	}
	return history
}

// loadWithdrawnErasures reads them into s.withdrawn. The caller holds mu.
func (s *Store) loadWithdrawnErasures(txn *readTxn) error {
	all := withdrawnErasures{}
	err := scan(txn, metaKey(withdrawnErasureName), func(_, value []byte) error {
		w := &record.WithdrawnErasure{}
		if record.Decode(value, w) == nil {
			all[w.Record] = append(all[w.Record], w)
		}
		return nil
	})
	s.withdrawn = all
	return err
}

// WithdrawnErasures returns the erasures and restrictions of a history that a cluster recovery abandoned. Views and histories leave out
// their content until ForgetWithdrawnErasure is called. The values are shared: never change them.
func (s *Store) WithdrawnErasures() []*record.WithdrawnErasure {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return slices.Concat(slices.Collect(maps.Values(s.withdrawn))...)
}

// ForgetWithdrawnErasure deletes an entry of WithdrawnErasures. It does nothing if a space was replaced after w was read, because the
// caller then relied on a state that no longer exists.
func (s *Store) ForgetWithdrawnErasure(w *record.WithdrawnErasure) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	s.mu.Lock()
	at := slices.Index(s.withdrawn[w.Record], w)
	if at < 0 {
		s.mu.Unlock()
		return nil
	}
	rest := slices.Delete(slices.Clone(s.withdrawn[w.Record]), at, at+1)
	s.withdrawn = maps.Clone(s.withdrawn)
	if s.withdrawn[w.Record] = rest; len(rest) == 0 {
		delete(s.withdrawn, w.Record)
	}
	s.mu.Unlock()
	c := storeUpdate{records: []record.ID{w.Record}}
	c.set.remove(withdrawnErasureKey(w))
	return s.commit(&c)
}

// saveErasures stores the erasures and restrictions that the new state may lack. It reads them from the records' histories, which outlast
// the log.
func (w *withdrawal) saveErasures() error {
	space := w.importing.frontier.Space
	abandoned := map[uint64]redactionRow{}
	err := scan(w.txn, spaceKey(famRedacted, space), func(key, value []byte) error {
		var row redactionRow
		staged, err := get(w.txn, stagedKey(key))
		err = cmp.Or(err, record.Decode(value, &row))
		if commit := binary.BigEndian.Uint64(key[len(key)-8:]); commit > w.importing.common || !bytes.Equal(staged, value) {
			abandoned[commit] = row
		}
		return err
	})
	if err != nil || len(abandoned) == 0 {
		return err
	}
	err = w.indexHistory()
	affected := map[record.ID]bool{}
	for commit := range abandoned {
		for _, id := range w.recordsByCommit[commit] {
			affected[id] = true
		}
	}
	for id := range affected {
		err = cmp.Or(err, w.saveErasuresOf(id, abandoned))
	}
	return err
}

// saveErasuresOf stores those of the abandoned redactions, given by commit number, that concern one record.
func (w *withdrawal) saveErasuresOf(id record.ID, abandoned map[uint64]redactionRow) error {
	space := w.importing.frontier.Space
	state, err := w.stateIn(space, id)
	if err != nil || state == nil {
		return err
	}
	if state.IsPlaceholder() && space.IsRestricted() {
		// A record whose restriction was lifted is no secret.
		lifted, err := w.stateIn(space.Unrestricted(), id)
		if err != nil || lifted != nil && !lifted.IsPlaceholder() && lifted.IsNewerCopyThan(state) {
			return err
		}
	}
	var history []record.Change
	err = scan(w.txn, recordKey(famHistory, space, id), func(_, value []byte) error {
		rows, err := record.DecodeChanges(value)
		history = append(history, rows...)
		return err
	})
	if err != nil {
		return err
	}
	for at, row := range history {
		redaction, isAbandoned := abandoned[row.Commit]
		if !isAbandoned {
			continue
		}
		erasing, proof, err := w.signedEdit(row.Commit)
		if err != nil {
			return err
		}
		for _, erasure := range record.WithdrawnErasuresOf(state, history, at, erasing) {
			if !erasure.IsRestriction() {
				erasure.Proof, erasure.Blobs = proof, redaction.Blobs
			}
			if err := w.put(withdrawnErasureKey(&erasure), &erasure); err != nil {
				return err
			}
		}
	}
	return nil
}

// stateIn returns a record's copy in a space as it is before the replacement, or nil.
func (w *withdrawal) stateIn(space record.Space, id record.ID) (*record.State, error) {
	raw, err := get(w.txn, recordKey(famState, space, id))
	if err != nil || raw == nil {
		return nil, err
	}
	return record.DecodeState(raw)
}

// signedEdit returns the edit of a commit, and the run that proves it: the edit itself and the headers of its batch up to the signature.
// Either is nil if the log does not have it.
func (w *withdrawal) signedEdit(commit uint64) (first *record.Edit, run []record.Sealed, err error) {
	space := w.importing.frontier.Space
	for range limit.BatchEdits {
		raw, err := get(w.txn, numberKey(famCommit, space, commit))
		if err != nil || raw == nil {
			return first, nil, err
		}
		var c Commit
		if err := record.Decode(raw, &c); err != nil {
			return nil, nil, err
		}
		if first != nil {
			c.Sealed.Payload = nil
		} else if first, err = record.Open(c.Sealed); err != nil || len(first.Mutations) == 0 {
			return nil, nil, nil // it was erased itself
		}
		if run = append(run, c.Sealed); len(c.Sealed.Signature) > 0 {
			return first, run, nil
		}
		next := first.ID
		next.Sequence += uint64(len(run))
		number, err := get(w.txn, editKey(famEdit, space, next))
		if err != nil || len(number) != 8 {
			return first, nil, err
		}
		commit = binary.BigEndian.Uint64(number)
	}
	return first, nil, nil
}
