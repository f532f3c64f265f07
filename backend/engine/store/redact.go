package store

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"maps"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// redactionRow is what a replica permanently stores about one redaction.
type redactionRow struct {
	Last  uint64        `cbor:"1,keyasint"` // the last commit whose content was erased
	Blobs []record.Hash `cbor:"2,keyasint,omitempty"`
	// Vacated says that Blobs have only left the space; see record.Redaction.IsVacating.
	Vacated bool `cbor:"3,keyasint,omitempty"`

	commit   uint64          // of the redaction itself; stored in the key
	retained retainedErasure // not stored
}

// redactionID identifies a redaction. last tells apart those that different generations committed under the same number.
type redactionID struct {
	space        record.Space
	commit, last uint64
}

// redactions is the in-memory summary of all redaction rows.
type redactions struct {
	stored  []redactionID // in the spaces that have commits
	dropped int           // see droppedRedactionsName
	// the last erased commit; peers that are behind it need a snapshot, because it can no longer be applied
	last  map[record.Space]uint64
	blobs map[record.Hash]bool
	// files that transfers have taken out of a space
	vacated []record.Hash
}

// redactedCommitsMax limits the commits of one redaction, because its outcome carries their chain hashes.
const redactedCommitsMax = 2000

// loadRedactions reads all permanent erasures into s.redactions, and tells the blob store which blobs they erased. The caller holds mu.
func (s *Store) loadRedactions(txn *readTxn) error {
	all := redactions{last: map[record.Space]uint64{}, blobs: map[record.Hash]bool{}}
	err := scan(txn, []byte{famRedacted}, func(key, value []byte) error {
		space, number, ok := splitSpace(key)
		var row redactionRow
		if err := record.Decode(value, &row); err != nil || !ok || len(number) != 8 {
			return err
		}
		row.commit = binary.BigEndian.Uint64(number)
		row.Vacated = row.Vacated || len(row.Blobs) > 0 && isVacatingCommit(txn, key)
		all.add(space, &row)
		return nil
	})
	// An unfinished first import may still be discarded, so its redactions count only once it has finished.
	all.stored = slices.DeleteFunc(all.stored, func(id redactionID) bool { return s.frontiers[id.space].Commit == 0 })
	dropped, droppedErr := get(txn, metaKey(droppedRedactionsName))
	if len(dropped) == 8 {
		all.dropped = int(binary.BigEndian.Uint64(dropped))
	}
	for _, erasures := range s.withdrawn {
		for _, w := range erasures {
			for _, blob := range w.Blobs {
				all.blobs[blob] = true
			}
		}
	}
	s.redactions = all
	s.blobs.setRedacted(all.blobs)
	return cmp.Or(err, droppedErr)
}

// droppedRedactionsName is the metadata key that holds the number of redactions whose rows are gone, because their space was left or
// replaced. countOverlookedRows also raises it.
const droppedRedactionsName = "store/redactions-dropped"

// saveDroppedRedactions counts the redactions that the new database fresh lacks as dropped, so that Redactions does not decrease. The
// caller holds writing.
func (s *Store) saveDroppedRedactions(fresh *database) error {
	s.mu.RLock()
	stored, dropped := s.redactions.stored, s.redactions.dropped
	s.mu.RUnlock()
	err := fresh.view("store.saveDroppedRedactions", func(txn *readTxn) error {
		for _, id := range stored {
			raw, err := get(txn, numberKey(famRedacted, id.space, id.commit))
			if err != nil {
				return err
			}
			var row redactionRow
			if raw == nil || record.Decode(raw, &row) != nil || row.Last != id.last {
				dropped++
			}
		}
		return nil
	})
	if err != nil || dropped == 0 {
		return err
	}
	return fresh.transact([]Row{{metaKey(droppedRedactionsName), binary.BigEndian.AppendUint64(nil, uint64(dropped))}})
}

// reloadRedactions reloads the redactions after a space was imported and schedules a purge. The caller holds writing.
func (s *Store) reloadRedactions() error {
	s.mu.Lock()
	err := s.db.view("store.learnRedactions", s.loadRedactions)
	s.mu.Unlock()
	s.schedulePurge()
	return err
}

// add counts one redaction and records its last erased commit and its erased blobs.
func (r *redactions) add(space record.Space, row *redactionRow) {
	r.stored = append(r.stored, redactionID{space, row.commit, row.Last})
	r.last[space] = max(r.last[space], row.Last)
	if row.Vacated {
		r.vacated = append(r.vacated, row.Blobs...)
		return
	}
	for _, blob := range row.Blobs {
		r.blobs[blob] = true
	}
}

// count returns the number of redactions received so far; see Store.Redactions.
func (r *redactions) count() int { return len(r.stored) + r.dropped }

// Redactions returns the number of redactions that this store has received, so that caches of records know when to discard their content.
// It does not decrease when a space is left or replaced, so an unchanged number means that nothing was erased in between.
func (s *Store) Redactions() int {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.redactions.count()
}

// PlanRedaction fills r.Commits with the commits that contain the data to erase and, as far as the log allows, the chain hashes
// before and after each, caching checkpoints on the way. It fails with fault.Invalid if there are too many commits for one redaction. The
// leader calls it on the committed state.
func (s *Store) PlanRedaction(ctx context.Context, space record.Space, r *record.Redaction) error {
	const op = "store.Redactable"
	at, err := s.reader()
	if err != nil {
		return err
	}
	defer at.close()
	found := map[uint64]*record.RedactedCommit{}
	r.Commits = nil
	err = at.scanHistory(space, r.Record, func(commit uint64, rows []record.Change) error {
		contains, err := at.containsRedactedData(space, commit, rows, r)
		if err == nil && !contains && r.WholeRecord && len(found) < redactedCommitsMax/2 {
			contains, err = at.isSettledContent(space, commit)
		}
		if contains {
			found[commit] = &record.RedactedCommit{Number: commit}
		}
		return err
	})
	if err == nil {
		err = at.addParkedCommits(space, r, found)
	}
	if err == nil && len(found) > redactedCommitsMax {
		return fault.New(
			fault.Invalid, op,
			i18n.T(
				"store.tooManyToErase", "This value was edited more than {{.max}} times, which is too often to erase it in one step.",
				"max", redactedCommitsMax,
			),
		)
	}
	if err == nil && len(found) > 0 {
		err = at.fillChainHashes(ctx, space, found, &s.chainCheckpoints)
	}
	for _, c := range found {
		r.Commits = append(r.Commits, *c)
	}
	slices.SortFunc(r.Commits, func(a, b record.RedactedCommit) int { return int(a.Number) - int(b.Number) })
	return at.db.readFault(err, op)
}

// scanHistory calls visit with a record's history rows, one commit at a time.
func (r *reader) scanHistory(space record.Space, id record.ID, visit func(commit uint64, rows []record.Change) error) error {
	return scan(r.txn, recordKey(famHistory, space, id), func(key, value []byte) error {
		rows, err := record.DecodeChanges(value)
		if err != nil {
			return err
		}
		return visit(binary.BigEndian.Uint64(key[len(key)-8:]), rows)
	})
}

// containsRedactedData reports whether a commit contains data that the redaction erases, in its history rows or, unless the commit was
// trimmed, in its edit. It returns false for a commit that an earlier redaction replaced with a stub.
func (r *reader) containsRedactedData(space record.Space, commit uint64, rows []record.Change, of *record.Redaction) (bool, error) {
	raw, err := r.get("store.Redactable", numberKey(famCommit, space, commit))
	if err != nil {
		return false, err
	}
	_, inHistory := of.EraseFromHistory(rows, func(id record.EditID) bool { return id == of.Edit })
	if raw == nil {
		return inHistory, nil
	}
	var c Commit
	if err := record.Decode(raw, &c); err != nil {
		return false, err
	}
	if c.Redacted {
		return false, nil
	}
	edit, err := record.Open(c.Sealed)
	return err == nil && of.Affects(edit) || inHistory, nil
}

// redact removes the data that an outcome erases from this replica's rows. Purge later removes the old versions from the disk.
func (a *applier) redact(e *record.Edit, o *record.Outcome) (err error) {
	r, space := o.Redacts, a.entry.Space
	affectedEdits := map[record.EditID]bool{r.Edit: true}
	row := redactionRow{Blobs: r.Blobs, Vacated: r.IsVacating(), commit: o.Commit}
	if e.IsVacating() {
		if row.retained, err = a.findRetainable(r); err != nil {
			return err
		}
	}
	for i := range r.Commits {
		row.Last = max(row.Last, r.Commits[i].Number)
		if err := a.replaceWithStub(&r.Commits[i], r.Record, affectedEdits); err != nil {
			return err
		}
	}
	erased, others, err := a.reader.entriesAround(space, r)
	if err != nil {
		return a.reader.db.readFault(err, "store.Apply")
	}
	var kept map[record.EditID]bool
	if !e.IsVacating() { // the parked edits of a record that leaves the space have been delivered to its new one
		if kept, err = a.keepParkedRemains(r, affectedEdits, erased.AsNamed()[record.EntryText].AsText()); err != nil {
			return a.reader.db.readFault(err, "store.Apply")
		}
	}
	for id := range affectedEdits {
		if !kept[id] {
			if err := a.dropParked(id); err != nil {
				return a.reader.db.readFault(err, "store.Apply")
			}
		}
		a.update.set.remove(editKey(famOwn, space, id))
	}
	err = a.reader.scanHistory(space, r.Record, func(commit uint64, rows []record.Change) error {
		if clean, touched := r.EraseFromHistory(rows, func(id record.EditID) bool { return affectedEdits[id] }); touched {
			for i, was := range rows { // one edit may have brought many entries, as the arrival of a moved record does
				if slices.ContainsFunc(others, func(item record.Item) bool { return item.Edit == was.Edit && item.Value.Equal(was.To) }) {
					clean[i] = was
				}
			}
			a.update.set.put(historyKey(space, r.Record, commit), record.EncodeChanges(clean))
		}
		return nil
	})
	if err != nil {
		return a.reader.db.readFault(err, "store.Apply")
	}
	for _, blob := range r.Blobs {
		a.update.set.remove(append(spaceKey(famBlob, space), blob[:]...))
	}
	if err := a.dropRedactedQuarantine(r); err != nil {
		return err
	}
	a.update.records = append(a.update.records, r.Record)
	a.update.redacted = &row
	return a.update.set.putEncoded(numberKey(famRedacted, space, o.Commit), &row)
}

// replaceWithStub adds to the pending update the removal of one commit's content from the log. It adds that commit's edit, and the edits in
// its history rows for the record id, to affectedEdits.
func (a *applier) replaceWithStub(c *record.RedactedCommit, id record.ID, affectedEdits map[record.EditID]bool) error {
	space := a.entry.Space
	raw, err := a.reader.get("store.Apply", historyKey(space, id, c.Number))
	if err != nil {
		return err
	}
	if raw != nil {
		rows, err := record.DecodeChanges(raw)
		if err != nil {
			return err
		}
		for i := range rows {
			affectedEdits[rows[i].Edit] = true
		}
	}
	key := numberKey(famCommit, space, c.Number)
	if raw, err = a.reader.get("store.Apply", key); err != nil || raw == nil {
		return err
	}
	var row Commit
	var outcome record.Outcome
	if err := record.Decode(raw, &row); err != nil {
		return err
	}
	if err := record.Decode(row.Outcome, &outcome); err != nil {
		return err
	}
	if row.Outcome, err = record.Encode(outcome.Stub()); err != nil {
		return err
	}
	row.Sealed.Payload, row.Redacted, row.After = nil, true, c.After
	affectedEdits[outcome.Edit] = true
	return a.update.set.putEncoded(key, &row)
}

// dropRedactedQuarantine deletes the quarantined edits that contain erased data.
func (a *applier) dropRedactedQuarantine(r *record.Redaction) error {
	err := scan(a.reader.txn, spaceKey(famQuarantine, a.entry.Space), func(key, value []byte) error {
		var q Quarantined
		if err := record.Decode(value, &q); err != nil {
			return err
		}
		if edit, err := record.Open(q.Sealed); err == nil && r.Affects(edit) {
			a.update.set.remove(bytes.Clone(key))
		}
		return nil
	})
	return a.reader.db.readFault(err, "store.Apply")
}

// checkRedactionEntries reports whether the entries contain a redaction, and fails if one shares its entry with other outcomes. A
// redaction needs the preceding commits to be in the database already.
func checkRedactionEntries(entries []record.Entry, decoded []decision) (redacts bool, err error) {
	for i := range decoded {
		redacts = redacts || decoded[i].outcome.Redacts != nil
	}
	at := 0
	for i := range entries {
		n := len(entries[i].Outcomes)
		for _, d := range decoded[at : at+n] {
			if d.outcome.Redacts != nil && n > 1 {
				return true, errInvalidEntry("it combines an erasure with other edits")
			}
		}
		at += n
	}
	return redacts, nil
}

// applyOneByOne applies committed entries to the store with a separate write for each, and saves the Raft position at with the last. It
// stops and returns false at the first entry that fails or does not apply; the earlier ones stay applied.
func (s *Store) applyOneByOne(ctx context.Context, entries []record.Entry, at RaftPosition) (bool, error) {
	for i := range entries {
		position := RaftPosition{}
		if i == len(entries)-1 {
			position = at
		}
		if applied, err := s.ApplyRun(ctx, entries[i:i+1], position); err != nil || !applied {
			return false, err
		}
	}
	return true, nil
}

// CommitsWithRedacted returns a space's commits from number from onwards, limited by maxBytes. Unlike Commits, it includes redacted ones.
func (s *Store) CommitsWithRedacted(space record.Space, from uint64, maxBytes int) ([]Commit, error) {
	return s.readCommits(space, from, maxBytes, true)
}

// setRedacted sets the erased blobs, which are no longer requested or accepted.
func (b *Blobs) setRedacted(hashes map[record.Hash]bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.redacted = maps.Clone(hashes)
	for hash := range hashes {
		delete(b.index.missing, hash)
	}
	b.index.revision++
}

// IsRedacted reports whether a blob was erased.
func (b *Blobs) IsRedacted(h record.Hash) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.redacted[h]
}

// errBlobErased returns the error for an attempt to attach a file again that was erased permanently.
func errBlobErased(op string) error {
	return fault.New(fault.Forbidden, op, i18n.T("store.blobErased", "This file was erased permanently, so it cannot be attached again."))
}
