package desk

import (
	"slices"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// KeepsRestriction reports whether content may be copied from one record to another without gaining readers: the source is unrestricted,
// or both are restricted to the same team.
func KeepsRestriction(from, to *record.State) bool {
	return from.RestrictedTo() == record.ID{} || from.RestrictedTo() == to.RestrictedTo()
}

// CascadeTargets returns those of the targets to which a person's edit of the record from may be passed on: the person may read them, and
// they keep its restriction.
func (d Restrictions) CascadeTargets(person record.ID, from *record.State, targets []*record.State) []*record.State {
	return slices.DeleteFunc(slices.Clone(targets), func(to *record.State) bool {
		return !KeepsRestriction(from, to) || !identity.MayRead(d.records.Views(), person, to)
	})
}
