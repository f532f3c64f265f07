package approval

import (
	"slices"

	"holdfast/backend/engine/record"
)

// withImplementerOf sets the implementer of a round, which may be nil, from its record, and returns the round.
func (r *Round) withImplementerOf(state *record.State) *Round {
	if r != nil && r.ImplementerField != "" {
		r.Implementer = state.Ref(r.ImplementerField)
	}
	return r
}

// IsImplementer reports whether separation of duties applies to the round and a person is the record's implementer.
func (r *Round) IsImplementer(person record.ID) bool {
	return person != (record.ID{}) && person == r.Implementer
}

// HasApprovalBesides reports whether votes include an approval in the round that was cast neither by a person nor in their name. An
// advisory vote is no approval. A vote without a seat records a decision that was taken in place of the approvers.
func (r *Round) HasApprovalBesides(person record.ID, votes []Vote) bool {
	return slices.ContainsFunc(votes, func(v Vote) bool {
		binding := func(g Group) bool { return !g.Advisory && slices.Contains(g.Seats, v.Seat) }
		return v.Yes && r.CountsVotesOf(v.Round) && v.By != person && v.Seat != person &&
			(!r.HasSeat(v.Seat) || slices.ContainsFunc(r.Groups, binding))
	})
}

// withoutImplementersProxies removes from votes, in place, those that the implementer cast for others, unless somebody else has approved.
// Such votes exist if a deputy became the implementer later. Their approvers are then asked again.
func (r *Round) withoutImplementersProxies(votes []Vote) []Vote {
	if r.Implementer == (record.ID{}) || r.HasApprovalBesides(r.Implementer, votes) {
		return votes
	}
	return slices.DeleteFunc(votes, func(v Vote) bool { return v.Yes && v.By == r.Implementer && v.Seat != r.Implementer })
}

// requireIndependentApproval changes, in place, an approved result that rests on the implementer's approval alone. The result then waits
// for another approver, also if there is none yet, or is refused if all the others have rejected.
func (r *Round) requireIndependentApproval(result *Result) {
	if r.Implementer == (record.ID{}) || r.HasApprovalBesides(r.Implementer, result.Counted) {
		return
	}
	mayStillApprove := func(seat record.ID) bool {
		return seat != r.Implementer && !slices.ContainsFunc(result.Counted, func(v Vote) bool { return v.Seat == seat && !v.Yes })
	}
	result.Outcome = Refused
	if r.AsksOnlyImplementer(r.Groups) {
		result.Outcome = Waiting
	}
	for i := range result.Groups {
		if group := &result.Groups[i]; !group.Advisory && slices.ContainsFunc(group.Seats, mayStillApprove) {
			group.Needed, group.Outcome, result.Outcome = group.Yes+1, Waiting, Waiting
		}
	}
}

// AsksOnlyImplementer reports whether groups have binding approvers, and the implementer is the only one.
func (r *Round) AsksOnlyImplementer(groups []Group) bool {
	isOther := func(seat record.ID) bool { return seat != r.Implementer }
	return r.Implementer != (record.ID{}) && CanDecide(groups) &&
		!slices.ContainsFunc(groups, func(g Group) bool { return !g.Advisory && slices.ContainsFunc(g.Seats, isOther) })
}

// WithIndependentApprovers returns groups unchanged unless they ask only the implementer. The binding groups are then replaced by one of
// the fallback approvers, or all groups by none if there is no such person.
func (r *Round) WithIndependentApprovers(groups []Group, fallback func() []record.ID) []Group {
	if !r.AsksOnlyImplementer(groups) {
		return groups
	}
	seats := slices.DeleteFunc(r.EligibleApprovers(fallback()), r.IsImplementer)
	if len(seats) == 0 {
		return nil
	}
	isBinding := func(g Group) bool { return !g.Advisory }
	replacement := Group{Label: groups[slices.IndexFunc(groups, isBinding)].Label, Quorum: Any, Seats: seats}
	return append([]Group{replacement}, slices.DeleteFunc(slices.Clone(groups), isBinding)...)
}
