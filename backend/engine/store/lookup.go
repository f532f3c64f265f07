package store

import (
	"bytes"
	"cmp"
	"context"
	"encoding/hex"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// ParkedEdit is an edit that the leader rejected or could not evaluate, and that nobody has resolved yet.
type ParkedEdit struct {
	Edit    *record.Edit
	Outcome *record.Outcome
}

// PendingEdit returns a tentative edit by id.
func (s *Store) PendingEdit(id record.EditID) (*record.Edit, bool) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	for key := range s.pending.ordered {
		if e := s.pending.find(key, id); e != nil {
			return e, true
		}
	}
	return nil, false
}

// Outcome returns the leader's decision on an edit, or false if there is none yet or it cannot be read. After the log is trimmed, only
// the outcomes of parked edits and of this device's own edits remain.
func (s *Store) Outcome(edit record.EditID) (*record.Outcome, bool) {
	c, err := s.findCommit(edit)
	if err != nil || c == nil {
		return nil, false
	}
	o := &record.Outcome{}
	if record.Decode(c.Outcome, o) != nil {
		return nil, false
	}
	return o, true
}

// Edit returns a tentative or committed edit by id, or nil, nil if this device does not have it. Of the commits trimmed from the log,
// only parked edits and this device's own remain.
func (s *Store) Edit(id record.EditID) (*record.Edit, error) {
	if e, found := s.PendingEdit(id); found {
		return e, nil
	}
	c, err := s.findCommit(id)
	if err != nil || c == nil {
		return nil, err
	}
	return record.Open(c.Sealed)
}

// DecidedAt returns when the leader committed or parked an edit, or zero if that is not known here.
func (s *Store) DecidedAt(id record.EditID) (clock.Stamp, error) {
	c, err := s.findCommit(id)
	if err != nil || c == nil {
		return 0, err
	}
	return c.Time, nil
}

// findCommit looks for an edit's commit in all spaces.
func (s *Store) findCommit(id record.EditID) (*Commit, error) {
	s.mu.RLock()
	spaces := s.spacesLocked(record.ID{})
	r, err := s.readerLocked()
	s.mu.RUnlock()
	if err != nil {
		return nil, err
	}
	defer r.close()
	for _, space := range spaces {
		if c, err := r.commitOf(space, id); err != nil || c != nil {
			return c, err
		}
	}
	return nil, nil
}

// Parked returns a page of up to limit.PageRowsMax unresolved parked and poison edits, and the cursor of the next page. The cursor is
// "" for the first page and after the last.
func (s *Store) Parked(ctx context.Context, cursor string) ([]ParkedEdit, string, error) {
	const op = "store.Parked"
	from, err := hex.DecodeString(cursor)
	if err != nil {
		return nil, "", fault.New(
			fault.Invalid, op, i18n.T("store.invalidCursor", "The cursor does not belong to this list. Start from the first page."),
		)
	}
	s.mu.RLock()
	spaces := s.spacesLocked(record.ID{})
	r, err := s.readerLocked()
	s.mu.RUnlock()
	if err != nil {
		return nil, "", err
	}
	defer r.close()
	var page []ParkedEdit
	next := ""
	err = scanFrom(r.txn, []byte{famParked}, append([]byte{famParked}, from...), func(key, value []byte) error {
		if len(page) == limit.PageRowsMax {
			next = hex.EncodeToString(key[1:])
			return errStop
		}
		if space, _, _ := splitSpace(key); !slices.Contains(spaces, space) {
			return nil // skip spaces that are only partly imported
		}
		p, err := decodeParkedEdit(value)
		page = append(page, p)
		return err
	})
	return page, next, r.db.readFault(err, op)
}

// decodeParkedEdit decodes a parked row into its edit and outcome. For an unreadable edit it returns only the header and the sealed
// bytes.
func decodeParkedEdit(row []byte) (ParkedEdit, error) {
	var c parkedRow
	p := ParkedEdit{Outcome: &record.Outcome{}}
	if err := record.Decode(row, &c); err != nil {
		return p, err
	}
	if err := record.Decode(c.Outcome, p.Outcome); err != nil {
		return p, err
	}
	edit, err := record.Open(c.Sealed)
	if err != nil { // a poison edit may be unreadable, but its header still identifies it
		edit = &record.Edit{Sealed: c.Sealed}
		err = record.Decode(c.Sealed.Header, &edit.Header)
	}
	if c.Remains != nil {
		edit.Payload = *c.Remains
	}
	p.Edit = edit
	return p, err
}

// CreationRejected reports whether the leader rejected a record's creation: the record does not exist, but it has history rows for the
// parked edit.
func (s *Store) CreationRejected(space record.Space, id record.ID) (bool, error) {
	committed, err := s.CommittedIn(space, id)
	// the rows of a space that is being imported are not conclusive
	if err != nil || committed != nil || s.Frontier(space).Commit == 0 {
		return false, err
	}
	r, err := s.reader()
	if err != nil {
		return false, err
	}
	defer r.close()
	hasHistory := false
	err = scanKeys(r.txn, recordKey(famHistory, space, id), func([]byte) error {
		hasHistory = true
		return errStop
	})
	return hasHistory, r.db.readFault(err, "store.Refused")
}

// Conflicted returns the ids of all records whose committed state holds an open conflict or a duplicate, by space and id.
func (s *Store) Conflicted(ctx context.Context) ([]record.ID, error) {
	s.mu.RLock()
	spaces := s.spacesLocked(record.ID{})
	r, err := s.readerLocked()
	s.mu.RUnlock()
	if err != nil {
		return nil, err
	}
	defer r.close()
	var ids []record.ID
	for _, space := range spaces {
		err := scanKeys(r.txn, spaceKey(famConflict, space), func(key []byte) error {
			ids = append(ids, record.ID(key[len(key)-16:]))
			return ctx.Err()
		})
		if err != nil {
			return nil, r.db.readFault(err, "store.Conflicted")
		}
	}
	return ids, nil
}

// History returns a record's changes, committed ones in commit order, then tentative ones. The committed ones come from its current copy,
// and there are none if that is a placeholder.
func (s *Store) History(ctx context.Context, id record.ID) ([]record.Change, error) {
	s.mu.RLock()
	spaces, tentative, preview, withdrawn := s.spacesLocked(id), s.pending.records[id], s.previews[id], s.withdrawn
	r, err := s.readerLocked()
	s.mu.RUnlock()
	if err != nil {
		return nil, err
	}
	defer r.close()
	committed, err := s.findCommitted(r, spaces, id)
	if err == nil {
		committed, err = preview.remainingCopy(r, spaces, committed)
	}
	if err != nil {
		return nil, err
	}
	switch {
	case committed == nil: // only a refused creation has rows
	case committed.IsPlaceholder():
		spaces = nil
	default:
		spaces = []record.Space{committed.Space}
	}
	var all []record.Change
	for _, space := range spaces {
		rows, err := r.history(space, id)
		if err != nil {
			return nil, err
		}
		all = append(all, rows...)
	}
	all = preview.withoutErased(append(all, tentativeChanges(id, committed, tentative)...))
	if len(withdrawn[id]) > 0 {
		all = withdrawn.hideInHistory(fold(id, committed, tentative), all)
	}
	return all, nil
}

// EachOverwritten calls yield for every committed history row that replaced an earlier value, in one pass over the database. It stops
// at the first error.
func (s *Store) EachOverwritten(ctx context.Context, yield func(record.ID, *record.Change) error) error {
	s.mu.RLock()
	spaces := s.spacesLocked(record.ID{})
	r, err := s.readerLocked()
	s.mu.RUnlock()
	if err != nil {
		return err
	}
	defer r.close()
	for _, space := range spaces {
		prefix := spaceKey(famHistory, space)
		err := scan(r.txn, prefix, func(key, value []byte) error {
			rows, err := record.DecodeChanges(value)
			for i := 0; i < len(rows) && err == nil; i++ {
				if len(rows[i].From) > 0 {
					err = yield(record.ID(key[len(prefix):]), &rows[i])
				}
			}
			return cmp.Or(err, ctx.Err())
		})
		if err != nil {
			return r.db.readFault(err, "store.EachOverwritten")
		}
	}
	return nil
}

// tentativeChanges computes the history rows that tentative edits add to the record id, applying each on top of the previous ones. state
// is the record before the first of them, or nil if it does not exist yet.
func tentativeChanges(id record.ID, state *record.State, tentative []*record.Edit) []record.Change {
	var all []record.Change
	for _, e := range tentative {
		all = append(all, e.ChangesOn(id, state)...)
		state = record.Fold(id, state, []*record.Edit{e})
	}
	return all
}

// Meta returns a local metadata value, or nil if there is none.
func (s *Store) Meta(name string) ([]byte, error) {
	r, err := s.reader()
	if err != nil {
		return nil, err
	}
	defer r.close()
	return r.get("store.Meta", metaKey(name))
}

// metaBytesMax is the maximum size of a metadata value.
const metaBytesMax = 64 << 10

// SetMeta durably stores a local metadata value of up to 64 KiB under a name of up to limit.NameBytesMax bytes. A nil value deletes it.
func (s *Store) SetMeta(ctx context.Context, name string, value []byte) error {
	if len(name) == 0 || len(name) > limit.NameBytesMax || len(value) > metaBytesMax {
		return fault.New(fault.Invalid, "store.SetMeta", i18n.T("store.settingTooLong", "The name or the value of a setting is too long."))
	}
	s.writing.Lock()
	defer s.writing.Unlock()
	return s.writeMeta(name, value)
}

// writeMeta durably stores a metadata value, or deletes it if value is nil. The caller holds writing.
func (s *Store) writeMeta(name string, value []byte) error {
	var c storeUpdate
	if value == nil {
		c.set.remove(metaKey(name))
	} else {
		c.set.put(metaKey(name), value)
	}
	if err := s.commit(&c); err != nil {
		return err
	}
	return s.syncDatabase()
}

// MetaNames returns the sorted metadata names that start with prefix.
func (s *Store) MetaNames(prefix string) ([]string, error) {
	r, err := s.reader()
	if err != nil {
		return nil, err
	}
	defer r.close()
	var names []string
	err = scanKeys(r.txn, metaKey(prefix), func(key []byte) error {
		names = append(names, string(bytes.Clone(key[1:])))
		return nil
	})
	slices.Sort(names)
	return names, r.db.readFault(err, "store.MetaNames")
}
