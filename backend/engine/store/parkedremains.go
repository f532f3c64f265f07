package store

import (
	"bytes"
	"slices"

	"holdfast/backend/engine/record"
)

// parkedRow is a row of famParked. After an erasure it is a stub, and Remains holds what is left of the edit for people to settle. Remains
// is not signed, and so is never sent as an edit.
type parkedRow struct {
	Commit
	Remains *record.Payload `cbor:"20,keyasint,omitempty"`
}

// addParkedCommits adds to found the parked edits that hold data which a redaction erases. Their commits may be trimmed or stubs.
func (r *reader) addParkedCommits(space record.Space, of *record.Redaction, found map[uint64]*record.RedactedCommit) error {
	return scan(r.txn, spaceKey(famParked, space), func(_, value []byte) error {
		parked, err := decodeParkedEdit(value)
		if err == nil && of.WholeRecord && parked.Outcome.Reason != nil && parked.Outcome.Reason.Code == record.ReasonLifted {
			delete(found, parked.Outcome.Commit) // it was not delivered, so this is its only copy
		} else if err == nil && of.Affects(parked.Edit) {
			found[parked.Outcome.Commit] = &record.RedactedCommit{Number: parked.Outcome.Commit}
		}
		return err
	})
}

// keepParkedRemains adds to the pending update what an erasure leaves of parked edits, and returns the ids of those edits. text is
// that of the erased list entry, if any.
func (a *applier) keepParkedRemains(r *record.Redaction, affected map[record.EditID]bool, text string) (map[record.EditID]bool, error) {
	kept := map[record.EditID]bool{}
	return kept, scan(a.reader.txn, spaceKey(famParked, a.entry.Space), func(key, value []byte) error {
		parked, err := decodeParkedEdit(value)
		if err != nil {
			return err
		}
		edit := parked.Edit
		if !affected[edit.ID] && !edit.Redacted() || len(edit.Mutations) == 0 || edit.IsRestrictionStep() {
			return nil
		}
		row := parkedRow{Remains: r.Remains(&edit.Payload, text)}
		if err := record.Decode(value, &row.Commit); err != nil {
			return err
		}
		if row.Outcome, err = record.Encode(parked.Outcome.Stub()); err != nil {
			return err
		}
		row.Sealed.Payload, row.Redacted, kept[edit.ID] = nil, true, true
		return a.update.set.putEncoded(bytes.Clone(key), &row)
	})
}

// dropParked adds the removal of a parked edit to the pending update, if there is one, and lists the records that showed it as changed.
func (a *applier) dropParked(id record.EditID) error {
	key := editKey(famParked, a.entry.Space, id)
	raw, err := get(a.reader.txn, key)
	if raw == nil || err != nil {
		return err
	}
	a.update.set.remove(key)
	if parked, err := decodeParkedEdit(raw); err == nil {
		a.update.records = append(a.update.records, affectedRecords(parked.Edit)...)
	}
	return nil
}

// entriesAround returns the list entry that a redaction is about to erase, if any, and the other entries of that list which differ from it.
func (r *reader) entriesAround(space record.Space, of *record.Redaction) (erased record.Value, others []record.Item, _ error) {
	raw, err := get(r.txn, recordKey(famState, space, of.Record))
	if raw == nil || err != nil {
		return nil, nil, err
	}
	state, err := record.DecodeState(raw)
	if err != nil {
		return nil, nil, err
	}
	items := state.Fields[of.Field].Items
	at := slices.IndexFunc(items, func(item record.Item) bool { return item.ID == of.Item })
	if at < 0 {
		return nil, nil, nil
	}
	erased = items[at].Value
	return erased, slices.DeleteFunc(items, func(item record.Item) bool { return item.Value.Equal(erased) }), nil
}
