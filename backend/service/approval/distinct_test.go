package approval_test

import (
	"strings"
	"testing"

	"holdfast/backend/core/clock"
	"holdfast/backend/service/approval"
)

func TestEachGroupNeedsAPersonOfItsOwn(t *testing.T) {
	for _, c := range []struct {
		groups  string // a letter for each seat
		votes   string // the voter, + or -, and the seat
		want    approval.Outcome
		pending int
	}{
		{"a a", "a+a", approval.Waiting, 0},
		{"a ", "a+a", approval.Waiting, 0},
		{"ab a", "a+a", approval.Waiting, 1},
		{"ab ac", "a+a", approval.Waiting, 2},
		{"ab a", "a+a b+b", approval.Approved, 0},
		{"ab ab", "a+a b-b", approval.Refused, 0},
		{"a b", "a+a a+b", approval.Waiting, 1},
		{"a b", "m+a m+b", approval.Waiting, 2},
		{"a b", "m+a m+b b+b", approval.Approved, 0},
		{"abc abc abc", "a+a b+b", approval.Waiting, 1},
	} {
		round := &approval.Round{Distinct: true}
		for seats := range strings.SplitSeq(c.groups, " ") {
			var group approval.Group
			for _, seat := range seats {
				group.Seats = append(group.Seats, person(int(seat)))
			}
			round.Groups = append(round.Groups, group)
		}
		var votes []approval.Vote
		for i, vote := range strings.Fields(c.votes) {
			votes = append(votes, approval.Vote{
				By: person(int(vote[0])), Yes: vote[1] == '+', Seat: person(int(vote[2])), At: clock.Stamp(i),
			})
		}
		if got := approval.Tally(approval.DecodeRound(round.ID, round.Encode()), votes); got.Outcome != c.want ||
			len(got.PendingSeats()) != c.pending {
			t.Errorf("%+v: %s with %d pending", c, got.Outcome, len(got.PendingSeats()))
		}
	}
}
