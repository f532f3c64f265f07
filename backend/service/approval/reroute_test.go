package approval_test

import (
	"reflect"
	"slices"
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/backend/service/approval"
)

func TestReroutingKeepsTheNumberOfApprovals(t *testing.T) {
	left, a, b, manager, requester := record.ID{1}, record.ID{2}, record.ID{3}, record.ID{4}, record.ID{5}
	group := func(quorum approval.Quorum, seats ...record.ID) approval.Group {
		return approval.Group{Quorum: quorum, Seats: seats}
	}
	type groups = []approval.Group
	for name, c := range map[string]struct {
		asked              approval.Group
		votes              []approval.Vote
		deputies, fallback []record.ID
		want               groups
	}{
		"the others suffice": {asked: group("any", left, a), fallback: []record.ID{manager}, want: groups{group("1", a)}},
		"a share":            {asked: group("50 %", left, a, b), want: groups{group("2", a, b)}},
		"a deputy":           {asked: group("all", left, a), deputies: []record.ID{requester, a, b}, want: groups{group("2", a, b)}},
		"the fallback": {
			asked: group("all", left, a), fallback: []record.ID{a, b, manager}, want: groups{group("1", a), group("1", b, manager)},
		},
		"after a refusal": {
			asked: group("any", left, a), votes: []approval.Vote{{Seat: a, By: a}},
			fallback: []record.ID{manager}, want: groups{group("1", manager)},
		},
		"she has voted": {
			asked: group("all", left, a), votes: []approval.Vote{{Seat: left, By: left, Yes: true}}, want: groups{group("all", left, a)},
		},
		"nobody is left": {asked: group("any", left), fallback: []record.ID{requester}},
	} {
		round := &approval.Round{Requester: requester, Groups: groups{c.asked}}
		result := approval.Tally(round, c.votes)
		got, _ := approval.Reroute(round, &result, approval.Substitutes{
			Inactive: func(person record.ID) bool { return person == left },
			For:      func(*approval.Group, record.ID) []record.ID { return slices.Clone(c.deputies) },
			Fallback: func() []record.ID { return c.fallback },
		})
		if !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}
