package store

import (
	"fmt"
	"slices"

	"holdfast/backend/engine/record"
)

// scrubJournal rewrites the journal without the edits of restricted spaces that this device has left. Trimming alone would keep them for
// as long as an earlier or neighbouring edit stays tentative, which on an inactive person's desktop is for ever.
func (s *Store) scrubJournal() error {
	left := map[spaceIncarnation]uint64{}
	s.mu.RLock()
	for _, g := range s.journal.segments {
		for at := range g.newest {
			if _, isHeld := s.frontiers[at.space]; at.space.IsRestricted() && !s.closed && !isHeld {
				left[at] = s.decidedSequence(at)
			}
		}
	}
	s.mu.RUnlock()
	isLeft := func(h *record.Header) bool { return h.ID.Sequence <= left[spaceIncarnation{h.Space, h.ID.Incarnation}] }
	for _, sequence := range left {
		if sequence > 0 {
			return s.journal.rewriteWithout(isLeft)
		}
	}
	return nil
}

// rewriteWithout copies all edits but the dropped ones to a new segment, and then deletes the earlier segments. After a crash in between
// some edits appear twice, which Open tolerates.
func (j *journal) rewriteWithout(drop func(*record.Header) bool) error {
	if err := j.close(); err != nil {
		return err
	}
	old := slices.Clone(j.segments)
	var kept []save
	for _, g := range old {
		c, err := j.readSegment(g.number)
		if err != nil {
			return err
		}
		if c.broken || c.intactBytes < g.bytes {
			return fmt.Errorf("%s is damaged", j.path(g.number)) // the next Open reports and repairs it
		}
		for _, whole := range c.saves {
			var rest save
			for i := range whole.headers {
				if !drop(&whole.headers[i]) {
					rest.edits, rest.headers = append(rest.edits, whole.edits[i]), append(rest.headers, whole.headers[i])
				}
			}
			kept = append(kept, rest)
		}
	}
	if err := j.append(kept, nil); err != nil {
		return err
	}
	for _, g := range old {
		if err := j.files.Remove(j.path(g.number)); err != nil {
			return err
		}
		j.segments = j.segments[1:]
	}
	return j.files.SyncFolder(j.folder)
}
