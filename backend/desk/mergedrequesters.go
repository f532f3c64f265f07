package desk

import (
	"cmp"
	"slices"

	"holdfast/backend/record"
	"holdfast/backend/ticket"
)

// WithMerged returns a ticket followed by the tickets that were merged into it, directly or through others.
func (s *Shelf) WithMerged(state *record.State) []*record.State {
	merged, err := s.desk.Merged(state)
	s.err = cmp.Or(s.err, err)
	return append([]*record.State{state}, merged...)
}

// Requested reports whether a person is the requester of a ticket, or of one that was merged into it.
func (s *Shelf) Requested(state *record.State, person record.ID) bool {
	return person != (record.ID{}) &&
		slices.ContainsFunc(s.WithMerged(state), func(one *record.State) bool { return one.Ref(ticket.FieldCaller) == person })
}
