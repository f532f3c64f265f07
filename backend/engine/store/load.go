package store

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	"path/filepath"
	"slices"
	"time"

	"github.com/dgraph-io/badger/v4"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// validateAndSetDefaults validates the configuration and fills in the optional fields.
func (c *Config) validateAndSetDefaults() error {
	refuse := func(why i18n.Text) error { return fault.New(fault.Invalid, "store.Open", why) }
	switch {
	case c.Dir == "":
		return refuse(i18n.T("store.noFolder", "No data folder is specified."))
	case c.Device == nil:
		return refuse(i18n.T("store.noIdentity", "The device has no identity."))
	case c.Key != nil && len(c.Key) != 16 && len(c.Key) != 24 && len(c.Key) != 32:
		return refuse(i18n.T("store.keyLength", "The encryption key must have 16, 24 or 32 bytes."))
	}
	if c.Wall == nil {
		c.Wall = time.Now
	}
	if c.Random == nil {
		c.Random = rand.Reader
	}
	if c.Log == nil {
		c.Log = slog.New(slog.DiscardHandler)
	}
	if c.Files == nil {
		c.Files = Disk{}
	}
	if c.purgeDelay == nil {
		c.purgeDelay = purgeDelay
	}
	return nil
}

// load rebuilds the in-memory state from the database, discarding cached views and the previous tentative edits.
func (s *Store) load() error {
	s.frontiers = map[record.Space]record.Frontier{}
	s.pending = newPendingSet()
	s.views = map[record.ID]*record.State{}
	s.recent = recentCache{}
	s.spaceHintsMu.Lock() // readers set hints without holding mu
	s.spaceHints = map[record.ID]record.Space{}
	s.spaceHintsMu.Unlock()
	if s.previews == nil {
		s.previews = map[record.ID]*previewedRecord{}
	}
	defer s.prunePreviews()
	s.imports, s.shown = map[record.Space]bool{}, map[record.Space]bool{}
	s.raft = RaftPosition{}
	return s.db.view("store.Open", func(txn *readTxn) error {
		if err := errors.Join(s.loadKnownErasures(txn), s.loadWithdrawnErasures(txn)); err != nil {
			return err
		}
		raw, err := get(txn, []byte{famRaft})
		if err == nil && raw != nil {
			err = record.Decode(raw, &s.raft)
		}
		if err != nil {
			return err
		}
		err = scan(txn, []byte{famFrontier}, func(_, value []byte) error {
			var f record.Frontier
			err := record.Decode(value, &f)
			s.frontiers[f.Space] = f
			return err
		})
		if err != nil {
			return err
		}
		if err := errors.Join(s.loadImports(txn), s.loadRedactions(txn)); err != nil {
			return err
		}
		edits, err := loadTentative(txn)
		s.setTentative(edits)
		return err
	})
}

// loadImports reads the markers of unfinished imports and notes which spaces are being imported and which of those already show their
// records.
func (s *Store) loadImports(txn *readTxn) error {
	return scan(txn, []byte{famImport}, func(key, value []byte) error {
		var marker importMarker
		space, _, ok := splitSpace(key)
		if !ok {
			return nil
		}
		if record.Decode(value, &marker) != nil || !marker.Staged || marker.Shown {
			s.imports[space] = true
		}
		if marker.Shown {
			s.shown[space] = false
		}
		return nil
	})
}

// loadTentative reads the tentative edits, ordered by sequence within each incarnation. It seeks past committed sequences: Badger keeps
// their tombstones until compaction, and there may be millions. A live row for a committed edit can also remain if its deferred write
// came late.
func loadTentative(txn *readTxn) (edits []*record.Edit, err error) {
	var at spaceIncarnation
	var decided uint64
	// include tombstones, so that the iterator stops at them and can seek
	rows := txn.NewIterator(badger.IteratorOptions{Prefix: []byte{famTentative}, AllVersions: true})
	defer rows.Close()
	var last []byte
	for rows.Rewind(); rows.Valid(); {
		item := rows.Item()
		space, rest, ok := splitSpace(item.Key())
		id, found := splitEdit(rest)
		if !ok || !found || bytes.Equal(last, item.Key()) { // an older version
			rows.Next()
			continue
		}
		if current := (spaceIncarnation{space, id.Incarnation}); current != at {
			raw, err := get(txn, incarnationKey(famSequence, space, id.Incarnation))
			if err != nil {
				return nil, err
			}
			committed, _ := decodeSequence(raw)
			at, decided = current, committed.Sequence
		}
		if id.Sequence <= decided {
			id.Sequence = decided + 1
			rows.Seek(editKey(famTentative, space, id))
			continue
		}
		last = item.KeyCopy(last)
		if _, overlaid := findRow(txn.overlay, last); !overlaid && !item.IsDeletedOrExpired() {
			var e *record.Edit
			err := item.Value(func(value []byte) error {
				var err error
				e, err = decodeTentative(value)
				return err
			})
			if err != nil {
				return nil, err
			}
			edits = append(edits, e)
		}
		rows.Next()
	}
	return appendOverlaidTentative(edits, txn)
}

// appendOverlaidTentative appends to edits the tentative edits in the transaction's overlay: the rows of an interrupted large write, which
// a read-only database holds only in memory.
func appendOverlaidTentative(edits []*record.Edit, txn *readTxn) ([]*record.Edit, error) {
	for _, row := range txn.overlayRows([]byte{famTentative}, []byte{famTentative}) {
		if row.Value == nil {
			continue
		}
		e, err := decodeTentative(row.Value)
		if err != nil {
			return nil, err
		}
		edits = append(edits, e)
	}
	return edits, nil
}

// decodeTentative decodes the edit stored in a tentative row.
func decodeTentative(value []byte) (*record.Edit, error) {
	var sealed record.Sealed
	if err := record.Decode(value, &sealed); err != nil {
		return nil, err
	}
	return record.Open(sealed)
}

// setTentative replaces the tentative set with edits, which must be distinct and which it sorts in place. Edits that follow a gap in their
// incarnation cannot be sent to anyone, so they are left out until the missing ones return; the gap is logged and reported as damage.
func (s *Store) setTentative(edits []*record.Edit) {
	slices.SortFunc(edits, func(a, b *record.Edit) int {
		return cmp.Or(cmp.Compare(a.Space, b.Space), a.ID.Compare(b.ID))
	})
	s.pending = newPendingSet()
	missing := i18n.T(
		"store.journalGap",
		"Some of this device's edits are missing from its journal. They will be recovered from other devices that have them.",
	)
	for _, e := range edits {
		tail := s.pending.tails[spaceIncarnation{e.Space, e.ID.Incarnation}]
		if n := len(tail); n > 0 && (tail[n-1].ID.Sequence+1 != e.ID.Sequence || tail[n-1].Sealed.Hash() != e.Previous) {
			if !slices.ContainsFunc(s.health.damage, func(damage i18n.Text) bool { return damage.ID() == missing.ID() }) {
				s.health.damage = append(s.health.damage, missing)
			}
			s.cfg.Log.Error("there is a gap before a tentative edit", "edit", e.ID.String())
			continue
		}
		s.pending.add(e)
	}
}

// replayJournal opens the journal and adds the edits that the database lacks, for example because Badger does not sync on Windows or a
// damaged database was replaced. It then resumes this device's incarnations from the clean marker and starts the clock.
func (s *Store) replayJournal(ctx context.Context, clean cleanMarker) error {
	seal, err := journalCipher(s.cfg.Key)
	if err != nil {
		return err
	}
	var replayed []*record.Edit
	seen := map[record.Hash]bool{}           // the edits of a rescued segment may appear twice
	lost := map[spaceEditID]lostEdit{}       // keyed by the id under which the lost edit was reissued
	decided := map[spaceIncarnation]uint64{} // cache of decidedSequence
	each := func(e journalEdit, h *record.Header) error {
		if err := ctx.Err(); err != nil {
			return err
		}
		if e.Lost != nil {
			lost[spaceEditID{h.Space, h.ID}] = *e.Lost
		}
		at := spaceIncarnation{h.Space, h.ID.Incarnation}
		if _, known := decided[at]; !known {
			decided[at] = s.decidedSequence(at)
		}
		if decided[at] >= h.ID.Sequence || s.pending.find(h.Space, h.ID) != nil {
			return nil
		}
		edit, err := record.Open(e.Sealed)
		if err == nil && !seen[edit.Sealed.Hash()] {
			seen[edit.Sealed.Hash()] = true
			replayed = append(replayed, edit)
		}
		return err
	}
	folder := filepath.Join(s.cfg.Dir, journalName)
	if s.cfg.ReadOnly {
		s.journal, err = readJournal(s.cfg.Files, folder, seal, each)
	} else {
		s.journal, err = openJournal(s.cfg.Files, folder, seal, s.cfg.Random, clean.JournalBytes, each)
	}
	if err != nil {
		return folderFault(err, "store.Open", folder)
	}
	s.health.damage = append(slices.Clone(s.health.openRepairs), s.journal.damage...)
	s.health.journalBytes.Store(s.journal.totalBytes())
	if replayed, err = s.excludeLostEdits(replayed, lost); err != nil {
		return err
	}
	if err := s.adoptJournalEdits(replayed, lost); err != nil {
		return err
	}
	s.ownTails = clean.Own
	s.dropStaleOwnTails()
	s.startClock()
	return nil
}

// excludeLostEdits returns the edits replayed from the journal, without those that a fork displaced: the quarantined ones, and those
// saved again under new ids. lost maps each such new id to the original edit.
func (s *Store) excludeLostEdits(replayed []*record.Edit, lost map[spaceEditID]lostEdit) ([]*record.Edit, error) {
	gone := map[lostEdit]bool{}
	for _, original := range lost {
		gone[original] = true
	}
	var remaining []*record.Edit
	err := s.db.view("store.Open", func(txn *readTxn) error {
		for _, e := range replayed {
			hash := e.Sealed.Hash()
			quarantined, err := get(txn, quarantineKey(e.Space, e.ID, hash))
			if err != nil {
				return err
			}
			if quarantined == nil && !gone[lostEdit{e.ID, hash}] {
				remaining = append(remaining, e)
			}
		}
		return nil
	})
	return remaining, err
}

// spaceEditID is an edit's id with its space.
type spaceEditID struct {
	space record.Space
	record.EditID
}

// adoptJournalEdits adds edits replayed from the journal to memory and to the database as tentative. lost maps the ids of edits that were
// saved again after a fork to their originals, whose quarantine rows receive the new ids.
func (s *Store) adoptJournalEdits(replayed []*record.Edit, lost map[spaceEditID]lostEdit) error {
	s.recordReissues(lost)
	for _, e := range replayed {
		s.deferEditRow(e)
	}
	if len(replayed) > 0 {
		for _, tail := range s.pending.tails {
			replayed = append(replayed, tail...)
		}
		s.setTentative(replayed)
	}
	return s.flushDeferred()
}

// dropStaleOwnTails forgets each incarnation recorded at the last clean shutdown that belongs to another device or whose last edit does
// not match the stored one, so that the next edit in its space starts a new incarnation.
func (s *Store) dropStaleOwnTails() {
	if s.ownTails == nil {
		s.ownTails = map[record.Space]ownTail{}
	}
	for space, tail := range s.ownTails {
		if held, hash := s.lastHeld(space, tail.Incarnation); held != tail.Sequence || hash != tail.Hash ||
			tail.Incarnation.Device != s.device {
			delete(s.ownTails, space)
		}
	}
}

// startClock starts the hybrid clock above every commit and every tentative edit of this device.
func (s *Store) startClock() {
	var floor clock.Stamp
	for _, f := range s.frontiers {
		floor = max(floor, f.Time)
	}
	for key, tail := range s.pending.tails {
		if key.Device != s.device {
			continue
		}
		for _, e := range tail {
			floor = max(floor, e.Time)
		}
	}
	s.newestAtOpen = floor
	s.hybrid.Store(clock.NewHybrid(s.cfg.Wall, floor))
}

// lastHeld returns the sequence and hash of an incarnation's newest tentative or committed edit. The caller holds mu or has exclusive
// access.
func (s *Store) lastHeld(space record.Space, i record.Incarnation) (uint64, record.Hash) {
	if tail := s.pending.tails[spaceIncarnation{space, i}]; len(tail) > 0 {
		last := tail[len(tail)-1]
		return last.ID.Sequence, last.Sealed.Hash()
	}
	c := s.committedSequence(space, i)
	return c.Sequence, c.Hash
}

// lastContiguous returns the sequence number and hash of an incarnation's last stored edit. It ignores tentative edits after a gap, which
// a damaged database can leave, so that peers send the missing edits again.
func (s *Store) lastContiguous(space record.Space, i record.Incarnation) (uint64, record.Hash) {
	c := s.committedSequence(space, i)
	if tail := s.pending.tails[spaceIncarnation{space, i}]; len(tail) > 0 && tail[0].ID.Sequence <= c.Sequence+1 {
		last := tail[len(tail)-1]
		return last.ID.Sequence, last.Sealed.Hash()
	}
	return c.Sequence, c.Hash
}

// committedSequence returns an incarnation's newest committed edit. An unreadable row counts as absent; Verify reports it.
func (s *Store) committedSequence(space record.Space, i record.Incarnation) (c committedSequence) {
	err := s.db.View(func(txn *readTxn) error {
		raw, err := get(txn, incarnationKey(famSequence, space, i))
		c, _ = decodeSequence(raw)
		return err
	})
	if err != nil {
		s.cfg.Log.Error("a database row could not be read", "error", err)
	}
	return c
}
