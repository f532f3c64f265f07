package service

import (
	"maps"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
)

// MergeAudience returns the ids of those tickets, among a merge target and the tickets merged into it, for which include is true. It
// returns none for a ticket without merges.
func MergeAudience(s *desk.RecordCache, target *record.State, include func(*record.State) bool) (tickets []record.ID) {
	family := WithMerged(s, target)
	hasParties := hasOtherParties(family[1:])
	for _, member := range family {
		if hasParties && include(member) {
			tickets = append(tickets, member.ID)
		}
	}
	return tickets
}

// HasOtherParties reports whether other tickets were merged into one. The former records of a converted ticket do not count.
func HasOtherParties(s *desk.RecordCache, target *record.State) bool {
	return hasOtherParties(MergedTickets(s, target))
}

func hasOtherParties(merged []*record.State) bool {
	return slices.ContainsFunc(merged, func(member *record.State) bool { return !conversion.IsFormer(member) })
}

// WithCurrentPeople returns the former record of a converted ticket with the requester and watchers that the ticket has now, so that
// somebody who was removed from it is not reached through the merge. It returns any other record unchanged.
func WithCurrentPeople(s *desk.RecordCache, state *record.State) *record.State {
	current := lineage.Current(s.Reader(), state, lineage.Conversion)
	if current == state {
		return state
	}
	former := *state
	former.Fields = maps.Clone(state.Fields)
	for _, field := range []string{trait.FieldCaller, trait.FieldWatchers} {
		former.Fields[field] = current.Fields[field]
	}
	return &former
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
	for state, steps := merged, lineage.TicketMerge; len(targets) < maxHops; steps |= lineage.Move {
		since = max(since, state.Origin(ticket.FieldMergedInto).When())
		if state, _ = lineage.Next(s, state, steps); state == nil { // s keeps the error
			break
		}
		targets = append(targets, MergeTarget{state, since})
	}
	return targets
}

// MergedTickets returns the tickets that were merged into target, oldest first, including those that have yet to follow it from another
// site. A read error is recorded in s.
func MergedTickets(s *desk.RecordCache, target *record.State) (merged []*record.State) {
	if target == nil || !ticket.IsTicket(target.Kind) {
		return nil
	}
	hasLeft := lineage.Continues(s, target, lineage.Move)
	for _, member := range lineage.Family(s, target, lineage.TicketMerge|lineage.Move)[1:] {
		isCopied := lineage.Continues(s, lineage.Current(s, member, lineage.Conversion), lineage.Move)
		if !isCopied || hasLeft && member.Space == target.Space {
			merged = append(merged, WithCurrentPeople(s, member))
		}
	}
	slices.SortFunc(merged, desk.CompareCreations)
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

// CurrentTicket follows merges and site moves to the ticket in which the work continues. It returns nil for nil. A read error is kept in s.
func CurrentTicket(s *desk.RecordCache, state *record.State) *record.State {
	return lineage.Current(s, state, lineage.TicketMerge|lineage.Move)
}
