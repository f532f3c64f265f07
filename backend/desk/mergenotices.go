package desk

import (
	"cmp"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/ticket"
)

// MergeTarget is a ticket in which the work on a merged one continues.
type MergeTarget struct {
	Ticket *record.State
	Since  clock.Stamp
}

// MergeTargets returns the ticket that one was merged into, followed by those that the target was merged into or moved to in turn.
func (s *Shelf) MergeTargets(merged *record.State) (targets []MergeTarget) {
	var since clock.Stamp
	for state := merged; len(targets) < hopsMax; {
		next := s.One(s.desk.standsIn(s.from, state))
		if next != nil {
			since = max(since, state.Origin(ticket.FieldMergedInto).When())
		} else if state != merged && sitemove.MovedTo(state) != "" {
			var err error
			_, next, err = sitemove.Landing(s.from, state)
			s.err = cmp.Or(s.err, err)
		}
		if state = next; state == nil {
			break
		}
		targets = append(targets, MergeTarget{state, since})
	}
	return targets
}

// MergedTickets returns the tickets that were merged into one, including those merged before it moved here from another site.
func (s *Shelf) MergedTickets(target *record.State) (merged []*record.State) {
	for hops := 0; target != nil && hops < hopsMax; hops++ {
		more, err := s.desk.Merged(target)
		s.err = cmp.Or(s.err, err)
		for _, one := range more {
			if one = s.One(one.ID); one != nil {
				merged = append(merged, one)
			}
		}
		earlier, _ := sitemove.MovedFrom(target)
		target = s.One(earlier)
	}
	return merged
}

// JoinedByMerge reports whether a person who is no agent is involved in a ticket only through another one that was merged into it.
// What they write there is for the agents: their name is often their address, and the ticket's own requester must not learn it.
func (s *Shelf) JoinedByMerge(target *record.State, person record.ID) bool {
	return !TakesPart(target, person) &&
		slices.ContainsFunc(s.MergedTickets(target), func(merged *record.State) bool { return TakesPart(merged, person) }) &&
		!s.desk.IsAgent(person)
}

// Notices returns the notices for the people of a record, including those from the tickets that it was merged into.
func (s *Shelf) Notices(state *record.State) []notification.Notice {
	private := map[record.ID]bool{}
	all := slices.DeleteFunc(notification.On(state, s.desk.PhaseOf(state)), func(n notification.Notice) bool {
		if _, known := private[n.Author]; !known {
			private[n.Author] = s.JoinedByMerge(state, n.Author)
		}
		return (private[n.Author] || !ticket.Admits(n.Audience, state.ID)) && !s.desk.IsAgent(n.Person)
	})
	for _, target := range s.MergeTargets(state) {
		all = append(all, notification.Through(state, target.Ticket, s.desk.PhaseOf(target.Ticket), target.Since)...)
	}
	return all
}
