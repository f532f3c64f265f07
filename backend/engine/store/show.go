package store

import (
	"errors"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// eachAlone reports whether saves may be shown, and with that be offered to peers and decided, while the journal still syncs them. A save of one edit is whole
// wherever it gets to before the power goes. Of a larger one a part might get through, and an edit that is offered again would be offered twice.
func eachAlone(saves []*appendRequest) bool {
	for _, r := range saves {
		if len(r.edits) != 1 || r.reissue != nil {
			return false
		}
	}
	return true
}

// show makes edits that stand in the journal visible, and owes the database its copies; true when those should be written now.
func (s *Store) show(saved []*appendRequest) (copyNow bool) {
	s.writing.Lock()
	defer s.writing.Unlock()
	var c change
	for _, r := range saved {
		c.arrived = append(c.arrived, r.edits...)
		c.holdsBack = s.holdBack(r.edits) || c.holdsBack
	}
	s.follow(&c)
	for _, r := range saved {
		for i, e := range r.edits {
			s.oweEdit(e)
			if r.reissue != nil {
				s.settleOne(e.Space, r.reissue[i].lost, e.ID)
				copyNow = true
			}
		}
	}
	return copyNow || s.owed.bytes >= owedBytesMax
}

// follow makes memory follow a change that writes nothing, and announces it. The caller holds writing.
func (s *Store) follow(c *change) {
	s.mu.Lock()
	s.remember(c)
	s.mu.Unlock()
	s.announce(c)
}

// refuse answers saves that the journal did not take. What was shown is hidden again, but peers may hold it, or the group may have decided it: its ids are used
// up.
func (s *Store) refuse(saves []*appendRequest, shown bool, err error) {
	uncertain := shown || errors.Is(err, errUncertain)
	err = folderFault(err, "store.Append", s.journal.folder)
	if uncertain {
		s.own = map[record.Space]ownTail{}
		err = fault.Wrap(err, fault.CodeOf(err), "store.Append", fault.SentenceOf(err)+" Before you save this again, look whether it is there after all.")
	}
	if shown {
		s.hide(saves)
	}
	for _, r := range saves {
		r.done <- appendResult{err: err}
	}
}

// hide takes back what show did, but for edits that are decided by now.
func (s *Store) hide(saves []*appendRequest) {
	s.writing.Lock()
	defer s.writing.Unlock()
	var c change
	var copied writeSet
	for _, r := range saves {
		for _, e := range r.edits {
			held := s.pending.find(e.Space, e.ID)
			if held == nil {
				continue
			}
			c.gone = append(c.gone, held)
			if key := editKey(famTentative, e.Space, e.ID); !s.owed.has(key) {
				copied.remove(key)
			}
		}
	}
	s.follow(&c)
	if err := s.db.write(&copied); err != nil {
		s.cfg.Log.Warn("A change that could not be saved may be there again after the next start.", "error", err)
	}
}

// copySaved writes the database's copies of saved edits.
func (s *Store) copySaved() {
	s.writing.Lock()
	defer s.writing.Unlock()
	if err := s.payOwed(); err != nil {
		s.cfg.Log.Warn("Saved changes are in the journal only, until the database can be written again.", "error", err)
	}
}
