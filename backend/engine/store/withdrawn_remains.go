package store

import (
	"encoding/binary"

	"holdfast/backend/engine/record"
)

// reissueRemains has what is left of an erased edit of this device reissued in its place. Otherwise erasing one field of a new record
// would lose the whole record in a recovery, and every edit that waits for it.
func (w *withdrawal) reissueRemains(o *record.Outcome, erased *record.Sealed) error {
	space := w.importing.frontier.Space
	if o.Edit.Device != w.importing.store.device || o.Result == record.Parked || o.Result == record.Poison {
		return nil
	}
	var header record.Header
	if err := record.Decode(erased.Header, &header); err != nil {
		return err
	}
	if err := w.indexHistory(); err != nil {
		return err
	}
	payload := record.Payload{Salt: make([]byte, saltBytes)}
	for _, id := range w.recordsByCommit[o.Commit] {
		state, err := w.stateIn(space, id)
		if err != nil {
			return err
		}
		if state == nil || state.IsPlaceholder() || state.IsInTransit() || state.WasTransferred() {
			continue // it comes back with its transfer
		}
		raw, err := get(w.txn, historyKey(space, id, o.Commit))
		if err != nil {
			return err
		}
		rows, err := record.DecodeChanges(raw)
		if err != nil {
			return err
		}
		payload.Mutations = append(payload.Mutations, record.SurvivingMutations(state, &header, rows)...)
	}
	if len(payload.Mutations) == 0 {
		return nil
	}
	payload.Blobs = record.FilesOf(payload.Mutations)
	sealed, err := record.Seal(header, payload)
	if err != nil { // with the leader's additions it is too large, which must not stop the recovery of everything else
		w.importing.store.cfg.Log.Error("an erased edit could not be rebuilt", "edit", o.Edit.String(), "error", err)
		return nil
	}
	q := Quarantined{Edit: o.Edit, Sealed: sealed, Space: space, Reissue: true, FollowsErasure: true}
	return w.put(quarantineKey(space, o.Edit, sealed.Hash()), q)
}

// indexHistory fills w.recordsByCommit from the state that is being replaced, unless it has done so.
func (w *withdrawal) indexHistory() error {
	if w.recordsByCommit != nil {
		return nil
	}
	w.recordsByCommit = map[uint64][]record.ID{}
	prefix := spaceKey(famHistory, w.importing.frontier.Space)
	return scanKeys(w.txn, prefix, func(key []byte) error {
		commit := binary.BigEndian.Uint64(key[len(key)-8:])
		w.recordsByCommit[commit] = append(w.recordsByCommit[commit], record.ID(key[len(prefix):]))
		return nil
	})
}
