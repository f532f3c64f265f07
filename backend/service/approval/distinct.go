package approval

import (
	"slices"

	"holdfast/backend/engine/record"
)

// NeedsSeveralPeople reports whether the round has several binding groups, each of which needs an approver of its own.
func (r *Round) NeedsSeveralPeople() bool { return r.Distinct && len(bindingIndexes(r.Groups)) > 1 }

func bindingIndexes(groups []Group) (indexes []int) {
	for i := range groups {
		if !groups[i].Advisory {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// unmatched gives as many groups as possible a different one of their people, and returns the groups that are left without.
func unmatched(groups []int, peopleOf func(group int) []record.ID) (left []int) {
	groupOf := map[record.ID]int{}
	var match func(group int, tried map[record.ID]bool) bool
	match = func(group int, tried map[record.ID]bool) bool {
		for _, person := range peopleOf(group) {
			if tried[person] {
				continue
			}
			tried[person] = true
			if other, isTaken := groupOf[person]; !isTaken || match(other, tried) {
				groupOf[person] = group
				return true
			}
		}
		return false
	}
	for _, group := range groups {
		if !match(group, map[record.ID]bool{}) {
			left = append(left, group)
		}
	}
	return left
}

// Understaffed returns the indexes of the groups that would lack an approver of their own even if everybody approved.
func (r *Round) Understaffed(groups []Group) []int {
	if !r.Distinct || !CanDecide(groups) {
		return nil
	}
	return unmatched(bindingIndexes(groups), func(i int) []record.ID { return groups[i].Seats })
}

// WithSeats returns a copy of groups in which one has further approvers. Unless it was empty, it needs as many approvals as before.
func WithSeats(groups []Group, at int, people ...record.ID) []Group {
	groups = slices.Clone(groups)
	group := &groups[at]
	if len(group.Seats) > 0 {
		group.Quorum = atLeast(group.Quorum.Needed(len(group.Seats)))
	}
	for _, person := range people {
		if !slices.Contains(group.Seats, person) {
			group.Seats = append(slices.Clip(group.Seats), person)
		}
	}
	return groups
}

// Staffed adds approvers to groups wherever that gives one more group an approver of its own, and reports whether it added any. The
// people whom a group names today come before the fallback approvers.
func (r *Round) Staffed(groups []Group, s Substitutes) (staffed []Group, changed bool) {
	for _, candidates := range []func(*Group) []record.ID{s.Members, func(*Group) []record.ID { return s.Fallback() }} {
		for _, at := range slices.Backward(bindingIndexes(groups)) {
			lacking := len(r.Understaffed(groups))
			if lacking == 0 {
				return groups, changed
			}
			if larger := WithSeats(groups, at, r.EligibleApprovers(candidates(&groups[at]))...); len(r.Understaffed(larger)) < lacking {
				groups, changed = larger, true
			}
		}
	}
	return groups, changed
}

// approvers returns a function that lists who cast a group's approvals. A deputy or a chair is one person, whomever they voted for.
func (r *Round) approvers(votes []Vote) func(group int) []record.ID {
	return func(group int) (people []record.ID) {
		for _, vote := range votes {
			if vote.Yes && slices.Contains(r.Groups[group].Seats, vote.Seat) {
				people = append(people, vote.By)
			}
		}
		return people
	}
}

// MayApproveOverdue reports whether a person who approves after the deadline would stand in for one group at most.
func (r *Round) MayApproveOverdue(person record.ID, votes []Vote) bool {
	others := slices.DeleteFunc(Tally(r, votes).Counted, func(v Vote) bool { return v.By == person || v.Seat == person })
	return !r.Distinct || len(unmatched(bindingIndexes(r.Groups), r.approvers(others))) <= 1
}

// requireDistinctApprovers changes, in place, a result in which groups rest on the same person. They wait for somebody else, or the round
// is refused if all the others have rejected.
func (r *Round) requireDistinctApprovers(result *Result) {
	if !r.NeedsSeveralPeople() || result.Outcome == Refused {
		return
	}
	binding, understaffed, approvers := bindingIndexes(r.Groups), r.Understaffed(r.Groups), r.approvers(result.Counted)
	seatsWithout := func(group int, vote func(Vote) bool) []record.ID {
		return slices.DeleteFunc(slices.Clone(r.Groups[group].Seats), func(seat record.ID) bool {
			return slices.ContainsFunc(result.Counted, func(v Vote) bool { return v.Seat == seat && vote(v) })
		})
	}
	hopeless := unmatched(binding, func(i int) []record.ID { return seatsWithout(i, func(v Vote) bool { return !v.Yes }) })
	if len(hopeless) > len(understaffed) {
		result.Outcome = Refused
		return
	}
	approved := slices.DeleteFunc(binding, func(i int) bool { return result.Groups[i].Outcome != Approved })
	lacking := len(unmatched(approved, approvers))
	if lacking > 0 {
		result.Outcome = Waiting
	}
	for at, i := range approved {
		isShared := len(unmatched(slices.Delete(slices.Clone(approved), at, at+1), approvers)) < lacking
		hasOthers := len(seatsWithout(i, func(v Vote) bool { return !v.isProxyApproval() })) > 0
		if group := &result.Groups[i]; isShared && (hasOthers || slices.Contains(understaffed, i)) {
			group.Needed = max(group.Needed, 1)
			group.Yes, group.Outcome, group.SharesApprover = group.Needed-1, Waiting, group.Yes > 0
		}
	}
}

// isProxyApproval reports whether somebody approved for another person, who can still replace the vote with their own.
func (v *Vote) isProxyApproval() bool { return v.Yes && v.By != v.Seat }
