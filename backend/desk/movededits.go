package desk

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
)

// FollowMove returns a moved ticket as it is at its new site, and a copy of a parked edit that applies there. It returns its arguments
// if the ticket was not moved or this device cannot read it there, and for another move or a vote.
func (d *Desk) FollowMove(old *record.State, parked *record.Edit) (*record.State, *record.Edit, error) {
	staysBehind := func(m record.Mutation) bool { return m.Field == sitemove.FieldMovedTo || m.Field == trait.FieldVotes }
	if sitemove.MovedTo(old) == "" || slices.ContainsFunc(parked.Mutations, staysBehind) {
		return old, parked, nil
	}
	_, here, err := sitemove.Destination(d.Views(), old)
	if here == nil || here.IsPlaceholder() || !KeepsRestriction(old, here) {
		return old, parked, err
	}
	followed := *parked
	followed.Mutations = nil
	for _, m := range parked.Mutations {
		if m.Record == old.ID {
			if HasAllEntries(old, []record.Mutation{m}) || d.isOvertakenStart(here, &m) { // the leader copies the entries
				continue
			}
			m.Record, m.Seen = here.ID, seenAfterMove(old, here, &m)
		}
		followed.Mutations = append(followed.Mutations, m)
	}
	return d.FollowMove(here, &followed)
}

// SettlesFollowedEdit reports whether e marks a parked edit as applied at a ticket's new site, by the first edit of e's action.
func SettlesFollowedEdit(e *record.Edit) bool {
	return e.IsEffect() && e.Action != "settle" && len(e.Mutations) > 0 && e.Mutations[0].Op == record.OpSettle
}

// isOvertakenStart reports whether m only began work, but would now undo a decision.
func (d *Desk) isOvertakenStart(state *record.State, m *record.Mutation) bool {
	rules, current := d.statusRules(state), state.Text(m.Field)
	return m.Op == record.OpTransition && rules.machine != nil && rules.isStart(m.From, m.Value.AsText()) &&
		!rules.differOnlyByStarts(m.From, current)
}

// seenAfterMove translates what the author of m saw. The arrival stands for the values that the ticket left with, so a value that was
// set at the new site is not overwritten.
func seenAfterMove(old, here *record.State, m *record.Mutation) []record.EditID {
	if (m.Op == record.OpSet || m.Op == record.OpText) && slices.Contains(m.Seen, old.Origin(m.Field).Edit) {
		return []record.EditID{here.Created.Edit}
	}
	return nil
}
