package store

import (
	"cmp"
	"context"
	"encoding/binary"
	"fmt"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// ReplaceSpace starts importing a space's state from a later generation, after a cluster recovery abandoned the local history. Like
// ImportSpace it can resume, and readers see the old state until Finish. It fails with a conflict if the frontier's generation is not
// later.
// Finish withdraws the local commits that the new state lacks: their edits become tentative again under the same ids. The record
// numbers that they assigned, and all assigned after commit common, are kept in WithdrawnNumbers. Both histories supposedly agree up to
// common, but that is false if the recovered device was restored from an old copy, so no edit is dropped on that basis.
// The erasures and restrictions that the new state may lack are kept in WithdrawnErasures.
func (s *Store) ReplaceSpace(ctx context.Context, frontier record.Frontier, common uint64) (*SpaceImport, error) {
	return s.beginImport(ctx, &SpaceImport{store: s, frontier: frontier, staged: true, laterGeneration: true, common: common})
}

// WithdrawSpace makes all committed edits of a space tentative again, after a cluster recovery that did not include the space. If the
// log is incomplete, edits would be lost, so it fails with Trimmed and changes nothing.
func (s *Store) WithdrawSpace(ctx context.Context, space record.Space) error {
	local := s.Frontier(space)
	isComplete, err := s.hasCompleteLog(local)
	if err != nil {
		return err
	}
	if !isComplete {
		return fault.New(
			Trimmed,
			"store.WithdrawSpace",
			i18n.T(
				"store.cannotWithdraw",
				"The cluster was recovered without the committed edits of “{{.space}}”, and this device no longer has the complete log of them. They stay on this device unchanged. Recover the cluster on a device that has this data.",
				"space", space,
			),
		)
	}
	i, err := s.ReplaceSpace(ctx, record.Frontier{Space: space, Generation: local.Generation + 1}, 0)
	if err != nil {
		return err
	}
	return i.Finish(ctx)
}

// hasCompleteLog reports whether the log has all of a space's commits up to the frontier. The erased edits of records that were transferred
// to another space do not count as missing, because those records come back with their transfers.
func (s *Store) hasCompleteLog(frontier record.Frontier) (bool, error) {
	if start, err := s.LogStart(frontier.Space); err != nil || start <= 1 || frontier.Commit == 0 {
		return err == nil, err
	}
	var usable uint64
	err := s.db.view("store.WithdrawSpace", func(txn *readTxn) error {
		return scan(txn, spaceKey(famCommit, frontier.Space), func(_, value []byte) error {
			var c Commit
			var o record.Outcome
			if err := cmp.Or(record.Decode(value, &c), record.Decode(c.Outcome, &o)); err != nil {
				return err
			}
			if o.Redacts != nil {
				if edit, err := record.Open(c.Sealed); err != nil || !edit.IsVacating() {
					return errStop
				}
			}
			usable++
			return nil
		})
	})
	return usable == frontier.Commit, err
}

// withdrawal preserves the local commits that the replacing state lacks.
type withdrawal struct {
	importing *SpaceImport
	out       *rowCopier
	txn       *readTxn
	// incarnations that continue differently in the new state; their later edits depend on one that lost its id
	forked map[record.Incarnation]bool
	erased map[record.Incarnation]bool // incarnations whose later edits depend on one that was erased
	// each incarnation's latest withdrawn edits, while the signature at the end of their batch is still to come
	unsigned map[record.Incarnation][]Quarantined
	// the numbered records by the edit that created them; nil until it is needed
	numbered map[record.EditID][]numberedRecord
	// the records that have history rows of each commit; nil until it is needed
	recordsByCommit map[uint64][]record.ID
}

// numberedRecord is what a withdrawal needs to know of a record whose creation was erased.
type numberedRecord struct {
	id            record.ID
	kind, number  string
	wasRestricted bool
}

// withdraw passes every local commit of the space to carryOverCommit, so that the edits which the imported state lacks are written to
// out as tentative or quarantined.
func (i *SpaceImport) withdraw(ctx context.Context, out *rowCopier) error {
	const op = "store.ReplaceSpace"
	space := i.frontier.Space
	return i.store.db.view(op, func(txn *readTxn) error {
		w := &withdrawal{
			importing: i, out: out, txn: txn, forked: map[record.Incarnation]bool{}, erased: map[record.Incarnation]bool{},
			unsigned: map[record.Incarnation][]Quarantined{},
		}
		each := func(key, value []byte) error {
			if err := ctx.Err(); err != nil {
				return fault.Wrap(err, fault.Unavailable, op, snapshotCancelled)
			}
			var c Commit
			if err := record.Decode(value, &c); err != nil {
				return err
			}
			return w.carryOverCommit(&c)
		}
		// After a snapshot import, an own commit may be in the log as well. Only the log shows that it, or an earlier one, was erased.
		unlessInLog := func(key, value []byte) error {
			if number, err := get(txn, append([]byte{famEdit}, key[1:]...)); err != nil || number != nil {
				return err
			}
			return each(key, value)
		}
		if err := scan(txn, spaceKey(famOwn, space), unlessInLog); err != nil {
			return err
		}
		if err := scan(txn, spaceKey(famCommit, space), each); err != nil {
			return err
		}
		for incarnation := range w.unsigned { // the rest of their batches was never committed
			if err := w.keepBatch(incarnation); err != nil {
				return err
			}
		}
		return w.saveErasures()
	})
}

// carryOverCommit preserves a local commit while the state from a cluster recovery replaces its space. If that state lacks the edit, the
// edit becomes tentative again, or is quarantined if it has forked. Otherwise a copy is kept only if this device wrote the edit.
// Record numbers that the commit assigned are saved if the recovery may have changed them.
func (w *withdrawal) carryOverCommit(c *Commit) error {
	var o record.Outcome
	if err := record.Decode(c.Outcome, &o); err != nil {
		return err
	}
	s, space := w.importing.store, w.importing.frontier.Space
	kept, forked, err := w.findInNewState(&o, &c.Sealed)
	if err != nil {
		return err
	}
	if o.Commit > w.importing.common || !kept {
		if err := cmp.Or(w.saveAssignedNumbers(&o), w.saveErasedNumbers(c, o.Edit)); err != nil {
			return err
		}
	}
	switch {
	case kept:
		if o.Edit.Device != s.device {
			return nil
		}
		return w.put(editKey(famOwn, space, o.Edit), c)
	case c.Redacted: // it could never be decided again, so its successors need new ids like those of a fork
		w.erased[o.Edit.Incarnation] = true
		return cmp.Or(w.quarantineBatch(o.Edit.Incarnation), w.reserveNumber(o.Edit, &c.Sealed), w.reissueRemains(&o, &c.Sealed))
	case forked || w.forked[o.Edit.Incarnation] || w.erased[o.Edit.Incarnation]:
		w.forked[o.Edit.Incarnation] = w.forked[o.Edit.Incarnation] || forked
		q := Quarantined{
			Edit: o.Edit, Sealed: c.Sealed, Space: space, Reissue: o.Edit.Device == s.device, FollowsErasure: !w.forked[o.Edit.Incarnation],
		}
		return w.put(quarantineKey(space, o.Edit, o.Hash), q)
	}
	incarnation := o.Edit.Incarnation
	w.unsigned[incarnation] = append(w.unsigned[incarnation], Quarantined{
		Edit: o.Edit, Sealed: c.Sealed, Space: space, Reissue: o.Edit.Device == s.device, FollowsErasure: true,
	})
	if len(c.Sealed.Signature) == 0 {
		return nil
	}
	return w.keepBatch(incarnation)
}

// keepBatch makes the edits that wait in w.unsigned tentative again.
func (w *withdrawal) keepBatch(incarnation record.Incarnation) error {
	for _, q := range w.unsigned[incarnation] {
		if err := w.put(editKey(famTentative, q.Space, q.Edit), q.Sealed); err != nil {
			return err
		}
	}
	delete(w.unsigned, incarnation)
	return nil
}

// quarantineBatch quarantines the edits that wait in w.unsigned, because a later edit of their batch was erased. Without the batch's
// signature no node would accept them, and they would stay tentative forever.
func (w *withdrawal) quarantineBatch(incarnation record.Incarnation) error {
	for _, q := range w.unsigned[incarnation] {
		if err := w.put(quarantineKey(q.Space, q.Edit, q.Sealed.Hash()), q); err != nil {
			return err
		}
	}
	delete(w.unsigned, incarnation)
	return nil
}

// reserveNumber has a reservation reissued in the place of an erased edit of this device that created a record which was restricted later.
// The record and those that this device created after it then get their numbers in the same order as before.
func (w *withdrawal) reserveNumber(id record.EditID, erased *record.Sealed) error {
	space := w.importing.frontier.Space
	if id.Device != w.importing.store.device || space.IsRestricted() {
		return nil
	}
	if err := w.findNumbered(); err != nil {
		return err
	}
	for _, created := range w.numbered[id] {
		if !created.wasRestricted {
			continue
		}
		var header record.Header
		if err := record.Decode(erased.Header, &header); err != nil {
			return err
		}
		draft := record.ReservationDraft(space, header.Author, created.id, created.kind)
		header.Action = draft.Action
		sealed, err := record.Seal(header, record.Payload{Salt: make([]byte, saltBytes), Mutations: draft.Mutations})
		if err != nil {
			return err
		}
		q := Quarantined{Edit: id, Sealed: sealed, Space: space, Reissue: true, FollowsErasure: true}
		if err := w.put(quarantineKey(space, id, sealed.Hash()), q); err != nil {
			return err
		}
	}
	return nil
}

// findNumbered fills w.numbered from the state that is being replaced, unless it has done so.
func (w *withdrawal) findNumbered() error {
	if w.numbered != nil {
		return nil
	}
	w.numbered = map[record.EditID][]numberedRecord{}
	return scan(w.txn, spaceKey(famState, w.importing.frontier.Space), func(_, value []byte) error {
		state, err := record.DecodeState(value)
		if err == nil && state.Text(record.FieldNumber) != "" {
			created := numberedRecord{state.ID, state.Kind, state.Text(record.FieldNumber), state.MayHaveCopies()}
			w.numbered[state.Created.Edit] = append(w.numbered[state.Created.Edit], created)
		}
		return err
	})
}

// saveAssignedNumbers stores the record numbers that a commit assigned, because the new state may hold the same records under other
// numbers.
func (w *withdrawal) saveAssignedNumbers(o *record.Outcome) error {
	for i := range o.Writes {
		if write := &o.Writes[i]; write.Field == record.FieldNumber && write.State != nil && len(write.State.Values) > 0 {
			if err := w.saveNumber(write.Record, write.State.Values[0].Value.AsText()); err != nil {
				return err
			}
		}
	}
	return nil
}

// saveErasedNumbers stores the numbers of the records that an erased commit created, because its writes are gone.
func (w *withdrawal) saveErasedNumbers(c *Commit, edit record.EditID) error {
	if !c.Redacted {
		return nil
	}
	err := w.findNumbered()
	for _, created := range w.numbered[edit] {
		err = cmp.Or(err, w.saveNumber(created.id, created.number))
	}
	return err
}

// saveNumber adds an entry to WithdrawnNumbers.
func (w *withdrawal) saveNumber(id record.ID, number string) error {
	replacement := fmt.Appendf(nil, "%s/%d", w.importing.frontier.Space, w.importing.frontier.Generation)
	return w.out.put(metaKey(withdrawnName+id.String()+"/"+number), replacement)
}

// put encodes value as CBOR and queues it as a row of the new database.
func (w *withdrawal) put(key []byte, value any) error {
	raw, err := record.Encode(value)
	if err != nil {
		return err
	}
	return w.out.put(key, raw)
}

// findInNewState reports whether the new state contains an edit (kept), or different content under its id or its predecessor's (forked).
// If the new state has later edits of the incarnation but its log no longer reaches back to this one, the edit is assumed to be kept.
func (w *withdrawal) findInNewState(o *record.Outcome, sealed *record.Sealed) (kept, forked bool, err error) {
	space := w.importing.frontier.Space
	raw, err := get(w.txn, stagedKey(incarnationKey(famSequence, space, o.Edit.Incarnation)))
	if err != nil {
		return false, false, err
	}
	next, found := decodeSequence(raw)
	if !found || next.Sequence < o.Edit.Sequence {
		var h record.Header
		err := record.Decode(sealed.Header, &h)
		return false, found && next.Sequence+1 == o.Edit.Sequence && h.Previous != next.Hash, err
	}
	if next.Sequence == o.Edit.Sequence {
		return next.Hash == o.Hash, next.Hash != o.Hash, nil
	}
	number, err := get(w.txn, stagedKey(editKey(famEdit, space, o.Edit)))
	if err != nil || len(number) != 8 {
		return true, false, err
	}
	row, err := get(w.txn, stagedKey(numberKey(famCommit, space, binary.BigEndian.Uint64(number))))
	if err != nil || row == nil {
		return true, false, err
	}
	var c Commit
	if err := record.Decode(row, &c); err != nil {
		return false, false, err
	}
	same := c.Sealed.Hash() == o.Hash
	return same, !same, nil
}
