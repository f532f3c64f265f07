package desk

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// WithMerged returns a ticket followed by the tickets that were merged into it, directly or through others.
func (s *Shelf) WithMerged(state *record.State) []*record.State {
	return append([]*record.State{state}, s.MergedTickets(state)...)
}

// Requested reports whether a person is the requester of a ticket, or of one that was merged into it.
func (s *Shelf) Requested(state *record.State, person record.ID) bool {
	return person != (record.ID{}) &&
		slices.ContainsFunc(s.WithMerged(state), func(one *record.State) bool { return one.Ref(trait.FieldCaller) == person })
}
