package service

import (
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
)

// MergeAudience returns the ids of those tickets, among a merge target and the tickets merged into it, for which include is true. It
// returns none for a ticket without merges.
func MergeAudience(s *desk.RecordCache, target *record.State, include func(*record.State) bool) (tickets []record.ID) {
	family := WithMerged(s, target)
	for _, member := range family {
		if len(family) > 1 && include(member) {
			tickets = append(tickets, member.ID)
		}
	}
	return tickets
}

// WithMerged returns a ticket followed by the tickets that were merged into it, directly or through others.
func WithMerged(s *desk.RecordCache, state *record.State) []*record.State {
	return append([]*record.State{state}, MergedTickets(s, state)...)
}

// IsRequester reports whether a person is the requester of a ticket, or of one that was merged into it.
func IsRequester(s *desk.RecordCache, state *record.State, person record.ID) bool {
	return person != (record.ID{}) &&
		slices.ContainsFunc(WithMerged(s, state), func(member *record.State) bool { return member.Ref(trait.FieldCaller) == person })
}

// MergeTarget is a ticket in which the work on a merged one continues.
type MergeTarget struct {
	Ticket *record.State
	Since  clock.Stamp
}

// MergeTargets returns the ticket that one was merged into, followed by those that the target was merged into or moved to in turn.
func MergeTargets(s *desk.RecordCache, merged *record.State) (targets []MergeTarget) {
	var since clock.Stamp
	for state := merged; len(targets) < maxHops; {
		next := s.Get(s.Desk().MergedIntoBy(s.Reader(), state))
		if next != nil {
			since = max(since, state.Origin(ticket.FieldMergedInto).When())
		} else if state != merged && sitemove.MovedTo(state) != "" {
			var err error
			_, next, err = sitemove.Destination(s.Reader(), state)
			s.Fail(err)
		}
		if state = next; state == nil {
			break
		}
		targets = append(targets, MergeTarget{state, since})
	}
	return targets
}

// MergedTickets returns the tickets that were merged into target, including those merged before it moved here from another site. A read
// error is recorded in s.
func MergedTickets(s *desk.RecordCache, target *record.State) (merged []*record.State) {
	for hops := 0; target != nil && hops < maxHops; hops++ {
		more, err := MergedFrom(s.Desk(), target)
		s.Fail(err)
		for _, member := range more {
			if member = s.Get(member.ID); member != nil {
				merged = append(merged, member)
			}
		}
		earlier, _ := sitemove.MovedFrom(target)
		target = s.Get(earlier)
	}
	return merged
}

// JoinedByMerge reports whether a person who is no agent is involved in a ticket only through another one that was merged into it.
// What they write there is for the agents: their name is often their address, and the ticket's own requester must not learn it.
func JoinedByMerge(s *desk.RecordCache, target *record.State, person record.ID) bool {
	return !IsParticipant(target, person) &&
		slices.ContainsFunc(MergedTickets(s, target), func(merged *record.State) bool { return IsParticipant(merged, person) }) &&
		!s.Desk().IsAgent(person)
}

// IsParticipant reports whether a person is a ticket's requester or one of its watchers.
func IsParticipant(state *record.State, person record.ID) bool {
	return person != (record.ID{}) && (state.Ref(trait.FieldCaller) == person || slices.Contains(state.Refs(trait.FieldWatchers), person))
}

// maxHops limits the merges and moves that are followed.
const maxHops = 100

// CurrentTicket follows merges and site moves to the ticket in which the work continues. It returns nil for nil. The records are loaded
// into s, which also keeps any read error.
func CurrentTicket(s *desk.RecordCache, state *record.State) *record.State {
	for hops := 0; state != nil && hops < maxHops; hops++ {
		next := s.Get(s.Desk().MergedInto(state))
		if sitemove.MovedTo(state) != "" {
			var err error
			_, next, err = sitemove.Destination(s.Reader(), state)
			s.Fail(err)
		}
		if next == nil {
			break
		}
		state = next
	}
	return state
}
