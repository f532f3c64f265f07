package store

import (
	"time"

	"holdfast/backend/engine/record"
)

// heldBack are new records of large saves that nobody was told of yet. The group decides on most of them within a moment, and whoever follows the store then
// looks at them once, not twice. It is guarded by Store.writing.
type heldBack struct {
	newer, older map[record.ID]struct{}
	awake        bool // a goroutine will look after them
}

const (
	massEdits = 64                     // from so many edits on a save is a large one
	heldTime  = 500 * time.Millisecond // what is not decided for so long, or twice that, is told all the same
)

// holdBack notes what a save makes if that is told later, and reports whether it is.
func (s *Store) holdBack(edits []*record.Edit) bool {
	if len(edits) < massEdits || s.cfg.ByHand {
		for _, e := range edits {
			s.held.told(touched(e))
		}
		return false
	}
	if s.held.newer == nil {
		s.held.newer = map[record.ID]struct{}{}
	}
	for _, e := range edits {
		if len(e.Mutations) > 0 && e.Mutations[0].Op == record.OpCreate {
			s.held.newer[e.Mutations[0].Record] = struct{}{}
		}
	}
	if !s.held.awake {
		s.held.awake = true
		s.stopped.Go(s.tellHeld)
	}
	return true
}

// has reports whether nobody was told of a record.
func (h *heldBack) has(id record.ID) bool {
	_, newer := h.newer[id]
	_, older := h.older[id]
	return newer || older
}

// told takes out what is told now.
func (h *heldBack) told(ids []record.ID) {
	if len(h.newer)+len(h.older) == 0 {
		return
	}
	for _, id := range ids {
		delete(h.newer, id)
		delete(h.older, id)
	}
}

// tellHeld tells of what stays undecided, until nothing is held back any more.
func (s *Store) tellHeld() {
	tick := time.NewTicker(heldTime)
	defer tick.Stop()
	for {
		select {
		case <-s.stop:
			return
		case <-tick.C:
		}
		s.writing.Lock()
		if late := s.held.older; len(late) > 0 {
			c := change{records: make([]record.ID, 0, len(late))}
			for id := range late {
				c.records = append(c.records, id)
			}
			s.announce(&c)
		}
		s.held.older, s.held.newer = s.held.newer, nil
		s.held.awake = len(s.held.older) > 0
		awake := s.held.awake
		s.writing.Unlock()
		if !awake {
			return
		}
	}
}
