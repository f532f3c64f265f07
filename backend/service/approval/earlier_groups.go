package approval

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// EarlierGroup is a binding group that one of a record's rounds has asked.
type EarlierGroup struct {
	Group
	Rejecters []record.ID // the approvers who voted against
}

// EarlierGroups returns the binding groups of all rounds so far. A round that only replaced approvers adds those that rejected.
func EarlierGroups(state *record.State) (groups []EarlierGroup) {
	votes := VotesOn(state)
	for _, item := range state.Fields[trait.FieldApprovals].Items {
		round := DecodeRound(item.ID, item.Value)
		for _, group := range round.Groups {
			earlier := EarlierGroup{Group: group}
			for _, vote := range votes {
				if !vote.Yes && vote.Round == round.ID && slices.Contains(group.Seats, vote.Seat) {
					earlier.Rejecters = append(earlier.Rejecters, vote.Seat)
				}
			}
			if !group.Advisory && (len(round.Continues) == 0 || len(earlier.Rejecters) > 0) {
				groups = append(groups, earlier)
			}
		}
	}
	return groups
}

// IsAsStrictAs reports whether a quorum needs at least as many approvals as another, whatever the size of the group.
func (q Quorum) IsAsStrictAs(other Quorum) bool {
	for size := range 100 {
		if q.Needed(size) < other.Needed(size) {
			return false
		}
	}
	return true
}

// DependsOnRecord reports whether the record's own fields say who is in the group.
func (r *GroupRule) DependsOnRecord() bool {
	return r.Owner || r.AssetOwner || r.Colleagues || r.Manager
}

// covers reports whether the approval of a group makes that of another unnecessary: it asks the same people, and no fewer of them.
func (r *GroupRule) covers(other GroupRule) bool {
	return (!r.Advisory || other.Advisory) && r.Owner == other.Owner && r.AssetOwner == other.AssetOwner &&
		r.Colleagues == other.Colleagues && r.Manager == other.Manager && r.Role == other.Role && r.Team == other.Team &&
		slices.Equal(r.People, other.People) && slices.Equal(r.Seats, other.Seats) && r.Quorum.IsAsStrictAs(other.Quorum)
}

// Rules returns the groups of a policy, which may be nil.
func (p *Policy) Rules() []GroupRule {
	if p == nil {
		return nil
	}
	return p.Groups
}

// Covers reports whether a policy, which may be nil, already asks for everything that a group does.
func (p *Policy) Covers(group GroupRule) bool {
	return slices.ContainsFunc(p.Rules(), func(own GroupRule) bool { return own.covers(group) })
}

// Keeping returns the policy, which may be nil and is not modified, with a group in place of those that the group makes unnecessary.
func (p *Policy) Keeping(group GroupRule) *Policy {
	if p.Covers(group) {
		return p
	}
	kept := Policy{EscalationDays: addedEscalationDays}
	if p != nil {
		kept = *p
	}
	kept.Groups = append(slices.DeleteFunc(slices.Clone(kept.Groups), group.covers), group)
	return &kept
}
