package store

import (
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// PutBack says that this replica was put back to an earlier copy of itself: others know of later work of this device than it does.
type PutBack struct {
	Noticed clock.Stamp `cbor:"1,keyasint"` // when that was seen
	Stood   clock.Stamp `cbor:"2,keyasint"` // the newest that the copy knew
}

// putBackName is the named value that keeps it.
const putBackName = "store/put_back"

// PutBack gives when this replica was last found to be an earlier copy of itself; zero for never. Faults: those of reading.
func (s *Store) PutBack() (PutBack, error) {
	var p PutBack
	raw, err := s.Meta(putBackName)
	if err != nil || len(raw) == 0 {
		return p, err
	}
	return p, record.Decode(raw, &p)
}

// sameSave is how far apart the edits of one save are at most. A power cut can take the last save from the journal when others have it already: that is no
// earlier copy.
const sameSave = time.Second

// lacked takes note of an edit of this device that others had and this replica had not. Where the database was damaged, or a space is taken up again, old work
// comes back, which tells nothing. The caller holds writing, and commits the set.
func (s *Store) lacked(set *writeSet, at clock.Stamp) {
	if s.opened == 0 || at <= s.opened || s.mended || s.putBack {
		return
	}
	if s.firstLacked == 0 {
		s.firstLacked = at
	}
	if at.Time().Sub(s.firstLacked.Time()).Abs() <= sameSave {
		return
	}
	s.putBack = true
	s.cfg.Log.Warn("This device's data is an earlier copy: others know of later work of it. What was shared comes back.", "copy", s.opened.Time())
	if err := set.putEncoded(metaKey(putBackName), PutBack{Noticed: clock.At(s.cfg.Wall()), Stood: s.opened}); err != nil {
		s.cfg.Log.Error("That this is an earlier copy could not be noted.", "code", fault.CodeOf(err))
	}
}

// lackedOf takes note of the edits of this device that a state taken over as a whole holds, and this replica had not. r reads that state. Where nothing of the
// space stood here, the device comes to it, or comes back to it. The caller holds writing, and commits the set.
func (s *Store) lackedOf(r *reader, set *writeSet, space record.Space) error {
	if s.Frontier(space).Commit == 0 {
		return nil
	}
	beyond := map[record.Incarnation]uint64{} // how far each is held here of which that state has more
	err := scan(r.txn, append(spaceKey(famSequence, space), s.device[:]...), func(key, value []byte) error {
		_, rest, _ := splitSpace(key)
		id, _ := splitEdit(rest)
		taken, _ := decodeSequence(value)
		if held := s.HeldSequence(space, id.Incarnation); taken.Sequence > held {
			beyond[id.Incarnation] = held
		}
		return nil
	})
	if err != nil || len(beyond) == 0 {
		return r.db.readFault(err, "store.lackedOf")
	}
	// When they were made stands in the history of the records: the log may not reach back so far.
	err = scan(r.txn, spaceKey(famHistory, space), func(_, value []byte) error {
		changes, err := record.DecodeChanges(value)
		for i := range changes {
			if held, lacked := beyond[changes[i].Edit.Incarnation]; lacked && changes[i].Edit.Sequence > held {
				s.lacked(set, changes[i].At)
			}
		}
		return err
	})
	return r.db.readFault(err, "store.lackedOf")
}
