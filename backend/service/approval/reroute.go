package approval

import (
	"slices"
	"strconv"

	"holdfast/backend/engine/record"
)

// Substitutes supplies Reroute with who has left and who can decide instead.
type Substitutes struct {
	Inactive func(person record.ID) bool
	// For returns the active people who may take over a person's seat in a group, best first.
	For func(group *Group, person record.ID) []record.ID
	// Members returns the active people whom a group names today.
	Members func(group *Group) []record.ID
	// Fallback returns the active people who are asked if a group has too few approvers.
	Fallback func() []record.ID
}

// Reroute returns a round's groups with substitutes in place of the inactive approvers whose votes are awaited, and reports whether there
// were such approvers. Votes already cast still count. If a group can no longer reach its quorum, the quorum is lowered and the missing
// approvals are requested from a separate group of fallback approvers, if there are any. No groups remain if nobody is left to decide.
func Reroute(round *Round, result *Result, s Substitutes) (groups []Group, changed bool) {
	open := result.PendingSeats()
	vacant := func(seat record.ID) bool { return slices.Contains(open, seat) && s.Inactive(seat) }
	for i := range result.Groups {
		status := &result.Groups[i]
		if status.Outcome != Waiting || !slices.ContainsFunc(status.Seats, vacant) {
			groups = append(groups, status.Group)
			continue
		}
		groups, changed = append(groups, refill(round, status, vacant, s)...), true
	}
	if changed && !CanDecide(groups) {
		return nil, true
	}
	return groups, changed
}

// CanDecide reports whether any of the groups has approvers and is binding rather than advisory.
func CanDecide(groups []Group) bool {
	return slices.ContainsFunc(groups, func(group Group) bool { return !group.Advisory && len(group.Seats) > 0 })
}

// refill returns the groups that replace an approver group with inactive members, for whom vacant returns true. Each is replaced by a
// substitute if there is one. If the group still cannot reach its quorum, the missing approvals are requested from s.Fallback in a
// separate group, so that the fallback approvers cannot outvote the others.
func refill(round *Round, status *GroupResult, vacant func(record.ID) bool, s Substitutes) []Group {
	group := status.Group
	group.Seats = slices.DeleteFunc(slices.Clone(group.Seats), vacant)
	unseated := func(candidates []record.ID) []record.ID {
		return slices.DeleteFunc(round.EligibleApprovers(candidates), func(person record.ID) bool {
			return slices.Contains(group.Seats, person)
		})
	}
	for _, seat := range status.Seats {
		if !vacant(seat) {
			continue
		}
		if candidates := unseated(s.For(&status.Group, seat)); len(candidates) > 0 {
			group.Seats = append(group.Seats, candidates[0])
		}
	}
	possible := min(len(group.Seats)-status.No, status.Needed)
	group.Quorum = atLeast(max(possible, 1))
	var added []Group
	if missing := status.Needed - possible; missing > 0 && !group.Advisory {
		if seats := unseated(s.Fallback()); len(seats) > 0 {
			added = []Group{{Label: group.Label, Quorum: atLeast(missing), Seats: seats}}
		}
	}
	if len(group.Seats) == 0 && (!round.Distinct || group.Advisory) || possible == 0 && len(added) > 0 {
		return added
	}
	return append([]Group{group}, added...)
}

// Reseat replaces, in place, the groups for which isOwn is true by restored with the returned approvers, and reports whether it did. It
// does nothing if they all have a seat there, if those groups have decided, or if that would drop a vote.
func (r *Round) Reseat(isOwn func(Group) bool, restored Group, returned []record.ID, votes []Vote) bool {
	result, isWaiting := Tally(r, votes), false
	var seated []record.ID
	for _, status := range result.Groups {
		if isOwn(status.Group) {
			seated, isWaiting = append(seated, status.Seats...), isWaiting || status.Outcome == Waiting
		}
	}
	restored.Seats = r.EligibleApprovers(slices.Concat(restored.Seats, returned))
	isMissing := func(person record.ID) bool { return !slices.Contains(seated, person) }
	isDropped := func(v Vote) bool { return slices.Contains(seated, v.Seat) && !slices.Contains(restored.Seats, v.Seat) }
	if !isWaiting || !slices.ContainsFunc(returned, isMissing) || slices.ContainsFunc(result.Counted, isDropped) {
		return false
	}
	r.Groups = slices.Insert(slices.DeleteFunc(slices.Clone(r.Groups), isOwn), slices.IndexFunc(r.Groups, isOwn), restored)
	return true
}

// atLeast returns the quorum of n approvals.
func atLeast(n int) Quorum { return Quorum(strconv.Itoa(n)) }

// Amended returns a new approval round with the given id that continues r with other approver groups. The votes cast in r still count.
func (r *Round) Amended(id record.ID, groups []Group) Round {
	amended := *r
	amended.ID, amended.Sequence, amended.Groups, amended.Continues = id, r.Sequence+1, groups, append(slices.Clip(r.Continues), r.ID)
	return amended
}

// CountsVotesOf reports whether the votes cast in the round with this id count in r.
func (r *Round) CountsVotesOf(id record.ID) bool {
	return id == r.ID || slices.Contains(r.Continues, id)
}

// Reassigned returns a round's groups with one person's seats given to another. It returns false if the other person already sits in
// one of those groups, where one vote would count twice.
func (r *Round) Reassigned(from, to record.ID) ([]Group, bool) {
	groups := slices.Clone(r.Groups)
	for i := range groups {
		at := slices.Index(groups[i].Seats, from)
		if at < 0 {
			continue
		}
		if slices.Contains(groups[i].Seats, to) {
			return nil, false
		}
		groups[i].Seats = slices.Clone(groups[i].Seats)
		groups[i].Seats[at] = to
	}
	return groups, true
}

// Reassignment returns the first approver of round r who is replaced in the next round, and their replacement, or zero ids if there is
// none. If next adds an approver, from is zero and to is that person.
func (r *Round) Reassignment(next *Round) (from, to record.ID) {
	if added := len(r.Groups); added < len(next.Groups) && len(next.Groups[added].Seats) > 0 {
		return record.ID{}, next.Groups[added].Seats[0]
	}
	for i := range min(len(r.Groups), len(next.Groups)) {
		before, after := r.Groups[i].Seats, next.Groups[i].Seats
		if len(after) > len(before) {
			return record.ID{}, after[len(before)]
		}
		for j := range min(len(before), len(after)) {
			if before[j] != after[j] {
				return before[j], after[j]
			}
		}
	}
	return record.ID{}, record.ID{}
}
