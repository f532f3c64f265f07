package store

import (
	"bytes"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/engine/record"
)

// importMarker is the row that exists while a space is being imported.
type importMarker struct {
	// Frontier is zero if there is no import to resume. Its Space is empty in a records-first import, so that an import in key order
	// does not resume it.
	Frontier record.Frontier `cbor:"1,keyasint"`
	// Staged means that the rows are stored under staging keys while readers still see the old state.
	Staged bool `cbor:"2,keyasint,omitempty"`
	// Shown means that readers see the space's records although the rest has not arrived yet.
	Shown bool `cbor:"3,keyasint,omitempty"`
	// While changes of a Renewal are pending, Frontier is zero, so that no other snapshot continues the import.
	Renewal renewalProgress `cbor:"4,keyasint,omitzero"`
}

// SpaceImport receives a SpaceSnapshot. It is not safe for concurrent use.
type SpaceImport struct {
	store           *Store
	frontier        record.Frontier
	order           transferOrder
	staged          bool
	shown           bool   // subscribers have been notified of the records
	laterGeneration bool   // the state is of a later generation, so local commits that it lacks are withdrawn
	common          uint64 // with laterGeneration: the last commit that both histories share
	lastKey         []byte
	records         uint64 // records received so far
	digest          record.Hash
	renewal         *Renewal
	progress        renewalProgress
}

// ImportSpace starts importing a space's committed state. It resumes an interrupted import of the same frontier and otherwise starts
// over. Only one import per space may run at a time.
// If the space has no commits yet, readers see nothing and Apply rejects its entries until Finish. Otherwise the frontier must be later
// in the same generation, or the fault is a conflict; the existing state is then read and updated as usual until Finish replaces it.
func (s *Store) ImportSpace(ctx context.Context, frontier record.Frontier) (*SpaceImport, error) {
	return s.beginImport(ctx, &SpaceImport{store: s, frontier: frontier, order: byKey})
}

// ImportRecordsFirst is ImportSpace for a snapshot that sends the records first. If the space has no commits yet, readers see the
// records as soon as all have arrived and the digest matches; history and log follow. Visible records stay until another transfer has
// completed.
func (s *Store) ImportRecordsFirst(ctx context.Context, frontier record.Frontier) (*SpaceImport, error) {
	return s.beginImport(ctx, &SpaceImport{store: s, frontier: frontier, order: recordsFirst})
}

// ImportRenewed is ImportSpace or ImportRecordsFirst, as the renewal says. It also resumes an import of the snapshot's earlier state, which
// then needs the Unamended changes.
func (s *Store) ImportRenewed(ctx context.Context, frontier record.Frontier, r *Renewal) (*SpaceImport, error) {
	return s.beginImport(ctx, &SpaceImport{store: s, frontier: frontier, order: r.order(), renewal: r})
}

// beginImport resumes an interrupted import of the same snapshot, or else deletes its rows and writes a new marker. The rows are staged
// if readers already see the space. It fails with a conflict if the new state may not replace the local one.
func (s *Store) beginImport(ctx context.Context, i *SpaceImport) (*SpaceImport, error) {
	s.writing.Lock()
	defer s.writing.Unlock()
	if err := s.repairIfBroken(); err != nil {
		return nil, err
	}
	previous, err := s.readImportMarker(i.frontier.Space)
	if err != nil {
		return nil, err
	}
	continues, err := i.continues(ctx, previous)
	if err != nil {
		return nil, err
	}
	local := s.Frontier(i.frontier.Space)
	i.staged = local.Commit > 0 || i.laterGeneration || previous.Shown && (previous.Staged || !continues)
	if i.staged && !i.canReplace(local) {
		return nil, errAlreadyCommitted(i.frontier.Space)
	}
	if continues && previous.Staged == i.staged {
		s.mu.RLock()
		i.shown = s.shown[i.frontier.Space] // if false, revealRecords notifies subscribers, who may have started from older cached data
		s.mu.RUnlock()
		err = i.recoverProgress(ctx)
	} else {
		err = i.drop(ctx)
	}
	if err != nil {
		return nil, err
	}
	if len(i.lastKey) == 0 {
		i.progress.Applied = i.progress.Changes
	}
	marker := i.marker()
	marker.Staged, marker.Shown = i.staged, previous.Shown
	var c storeUpdate
	if err := c.set.putEncoded(spaceKey(famImport, i.frontier.Space), marker); err != nil {
		return nil, err
	}
	if !i.staged {
		s.mu.Lock()
		s.imports[i.frontier.Space] = true
		s.mu.Unlock()
	}
	return i, s.commit(&c)
}

// marker returns the row that identifies this import on disk so that it can be resumed, without the Staged and Shown flags. An import
// that receives the records first is distinguished by an empty Frontier.Space.
func (i *SpaceImport) marker() importMarker {
	m := importMarker{Frontier: i.frontier, Renewal: i.progress}
	if i.progress.isPending() {
		m.Frontier = record.Frontier{}
	} else if i.order != byKey {
		m.Frontier.Space = ""
	}
	return m
}

// readImportMarker returns a space's marker, or the zero value if it is missing or cannot be decoded.
func (s *Store) readImportMarker(space record.Space) (previous importMarker, err error) {
	r, err := s.reader()
	if err != nil {
		return previous, err
	}
	defer r.close()
	raw, err := r.get("store.ImportSpace", spaceKey(famImport, space))
	if err != nil || raw == nil || record.Decode(raw, &previous) != nil {
		return importMarker{}, err
	}
	return previous, nil
}

// drop deletes the rows of an import, starting with its marker. The caller holds writing.
func (i *SpaceImport) drop(ctx context.Context) error {
	if i.staged {
		return i.store.dropStaged(ctx, i.frontier.Space)
	}
	return i.store.dropSpace(ctx, i.frontier.Space)
}

// recoverProgress restores an interrupted import's last key, record count and digest from its rows, which were written in transfer
// order.
func (i *SpaceImport) recoverProgress(ctx context.Context) error {
	r, err := i.store.reader()
	if err != nil {
		return err
	}
	defer r.close()
	i.lastKey, i.records, i.digest = nil, 0, record.Hash{}
	for n := range i.order {
		family := i.order[n]
		err := scan(r.txn, i.storageKey(spaceKey(family, i.frontier.Space)), func(key, value []byte) error {
			if i.staged {
				key = key[1:]
			}
			i.lastKey = append(i.lastKey[:0], key...)
			if family == famState {
				i.records++
				i.digest = i.digest.Plus(record.DigestOf(value))
			}
			return ctx.Err()
		})
		if err != nil {
			return r.db.readFault(err, "store.ImportSpace")
		}
	}
	return nil
}

// storageKey returns the database key that holds an imported row until the import finishes: a temporary staging key if readers still see
// the space's old state, and otherwise key itself.
func (i *SpaceImport) storageKey(key []byte) []byte {
	if i.staged {
		return stagedKey(key)
	}
	return key
}

// After returns the key of the last row received, after which SpaceSnapshot.Next continues. It is nil at the start.
func (i *SpaceImport) After() []byte { return slices.Clone(i.lastKey) }

// Records returns the number of records received, including those from before an interruption.
func (i *SpaceImport) Records() uint64 { return i.records }

// historyChunkDelayMax is the longest that a history chunk waits for running full scans. Lists and search have priority, but the sender
// must not time out.
const historyChunkDelayMax = time.Second

// Add stores the next chunk, and fails with fault.Invalid if its rows are out of order or belong elsewhere. In a records-first import,
// it shows the records to readers once all have arrived.
func (i *SpaceImport) Add(ctx context.Context, c Chunk) error {
	if i.progress.isPending() {
		return errSnapshotOrder()
	}
	if i.shown {
		i.store.fullScans.wait(ctx, historyChunkDelayMax)
	}
	last, digest, records := i.lastKey, i.digest, i.records
	for _, row := range c.Rows {
		if !i.isSpaceRow(row.Key) || !i.order.follows(row.Key, last) || row.Value == nil {
			return errSnapshotOrder()
		}
		last = row.Key
		if row.Key[0] == famState {
			records++
			digest = digest.Plus(record.DigestOf(row.Value))
		}
	}
	s := i.store
	s.writing.Lock()
	defer s.writing.Unlock()
	size := 0
	placed := make([]Row, 0, len(c.Rows))
	for _, row := range c.Rows {
		size += len(row.Key) + len(row.Value)
		placed = append(placed, Row{i.storageKey(row.Key), row.Value})
	}
	if err := s.repairIfBroken(); err != nil {
		return err
	}
	if err := s.diskGuard.check(size); err != nil {
		return err
	}
	for rows := range batches(placed, txnBytesMax) {
		if err := s.db.transact(rows); err != nil {
			return err
		}
	}
	i.lastKey, i.digest, i.records = last, digest, records
	if beyond := c.Done || len(last) > 0 && strings.IndexByte(shownFamilies, last[0]) < 0; beyond {
		return i.revealRecords(ctx)
	}
	return nil
}

// errSnapshotOrder returns the Invalid fault for a row that does not belong where it arrived.
func errSnapshotOrder() error {
	return fault.New(
		fault.Invalid, "store.ImportSpace", i18n.T("store.snapshotOrder", "The snapshot arrived out of order and was rejected."),
	)
}

// revealRecords verifies the records of a records-first import, which have all arrived, and shows them to readers. A wrong digest discards
// the import. It does nothing for a staged import, whose records appear only at Finish. The caller holds writing.
func (i *SpaceImport) revealRecords(ctx context.Context) error {
	if i.order != recordsFirst || i.staged || i.shown {
		return nil
	}
	if i.digest != i.frontier.Digest {
		return i.dropAsCorrupt(ctx)
	}
	marker := i.marker()
	marker.Shown = true
	c := storeUpdate{everything: true, revealed: &i.frontier}
	if err := c.set.putEncoded(spaceKey(famImport, i.frontier.Space), marker); err != nil {
		return err
	}
	i.shown = true
	return i.store.commit(&c)
}

// dropAsCorrupt deletes the rows of an import whose digest is wrong and returns a Corrupt fault.
func (i *SpaceImport) dropAsCorrupt(ctx context.Context) error {
	return errors.Join(
		fault.New(
			fault.Corrupt, "store.ImportSpace",
			i18n.T("store.snapshotTransit", "The snapshot was damaged in transit. It was discarded and will be downloaded again."),
		),
		i.drop(ctx),
	)
}

// isSpaceRow reports whether a key is part of the imported space's committed state.
func (i *SpaceImport) isSpaceRow(key []byte) bool {
	space, _, ok := splitSpace(key)
	return ok && space == i.frontier.Space && len(key) <= maxKeyBytes && bytes.IndexByte([]byte(spaceFamilies), key[0]) >= 0
}

// Finish verifies the digest and atomically installs the space at its frontier, replacing the local state if the import was staged. It
// rebases the tentative edits, starts new incarnations and has lost edits of this device reissued. If the digest is wrong, it discards the
// import and returns a corrupt fault.
func (i *SpaceImport) Finish(ctx context.Context) error {
	if i.staged && i.digest == i.frontier.Digest {
		return i.replace(ctx)
	}
	s := i.store
	s.writing.Lock()
	defer s.writing.Unlock()
	if i.digest != i.frontier.Digest {
		return i.dropAsCorrupt(ctx)
	}
	if err := s.repairIfBroken(); err != nil {
		return err
	}
	c := storeUpdate{frontier: &i.frontier}
	c.set.remove(spaceKey(famImport, i.frontier.Space))
	if err := c.set.putEncoded(spaceKey(famFrontier, i.frontier.Space), i.frontier); err != nil {
		return err
	}
	r, err := s.reader()
	if err != nil {
		return err
	}
	defer r.close()
	lost, err := s.rebase(r, &c, i.frontier.Space)
	if err != nil {
		return err
	}
	c.everything, c.importedSpace = !i.shown, i.frontier.Space
	if err := s.commit(&c); err != nil {
		return err
	}
	s.blobs.invalidateIndex() // the index of referenced blobs arrived last
	if err := s.reloadRedactions(); err != nil {
		return err
	}
	s.startNewIncarnations() // the committed state may contain later edits of this device than this copy wrote
	if lost {
		wakeup.Signal(s.reissueSignal)
	}
	wakeup.Signal(s.trimSignal)
	return nil
}

// AbandonImport discards an interrupted first import of a space, so that its commits can be applied one by one. It does nothing for a
// space that already has commits. No import of the space may be running.
func (s *Store) AbandonImport(ctx context.Context, space record.Space) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	s.mu.RLock()
	importing := s.imports[space]
	_, shown := s.shown[space]
	s.mu.RUnlock()
	if !importing {
		return nil
	}
	if err := s.repairIfBroken(); err != nil {
		return err
	}
	if shown {
		if err := s.dropStaged(ctx, space); err != nil {
			return err
		}
	}
	return s.dropSpace(ctx, space)
}

// AbandonImports discards the interrupted first import of every space; see AbandonImport. It is for a device to which no peer can send
// the rest.
func (s *Store) AbandonImports(ctx context.Context) error {
	s.mu.RLock()
	importing := slices.Sorted(maps.Keys(s.imports))
	s.mu.RUnlock()
	for _, space := range importing {
		if err := s.AbandonImport(ctx, space); err != nil {
			return err
		}
	}
	return nil
}

// dropSpace deletes a space's committed rows, starting with its import marker, and ends its import. If readers could see any of its
// records, subscribers are told to read everything again. The caller holds writing.
func (s *Store) dropSpace(ctx context.Context, space record.Space) error {
	rows := []Row{{Key: spaceKey(famImport, space)}}
	err := s.db.view("store.ImportSpace", func(txn *readTxn) error {
		for n := range spaceFamilies {
			err := scanKeys(txn, spaceKey(spaceFamilies[n], space), func(key []byte) error {
				rows = append(rows, Row{Key: bytes.Clone(key)})
				return ctx.Err()
			})
			if err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	for batch := range batches(rows, txnBytesMax) {
		if err := s.db.transact(batch); err != nil {
			return err
		}
	}
	s.mu.Lock()
	delete(s.imports, space)
	_, shown := s.shown[space]
	delete(s.shown, space)
	shown = len(s.dropPreviewsIn(space)) > 0 || shown
	s.mu.Unlock()
	if shown {
		return s.commit(&storeUpdate{everything: true})
	}
	return nil
}
