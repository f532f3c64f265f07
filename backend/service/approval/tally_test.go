package approval_test

import (
	"testing"

	"github.com/google/uuid"
	"pgregory.net/rapid"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/approval"
)

func person(i int) record.ID { return record.ID{15: byte(i + 1)} }

func newRound(n int, quorum approval.Quorum) *approval.Round {
	group := approval.Group{Quorum: quorum}
	for i := range n {
		group.Seats = append(group.Seats, person(i))
	}
	return &approval.Round{ID: uuid.Max, Requester: person(200), Groups: []approval.Group{group}}
}

// castVotes returns one vote per minute, starting with the first person. y approves and n rejects.
func castVotes(round *approval.Round, votes string) []approval.Vote {
	var all []approval.Vote
	for i, word := range votes {
		all = append(all, approval.Vote{Round: round.ID, Seat: person(i), By: person(i), Yes: word == 'y', At: clock.Stamp(1000 + i)})
	}
	return all
}

func TestQuorumNeeded(t *testing.T) {
	for _, c := range []struct {
		quorum string
		n      int
		needed int
	}{
		{"", 4, 1}, {"any", 4, 1}, {"all", 4, 4}, {"2", 5, 2}, {"3", 2, 2},
		{"50 %", 5, 3}, {"35%", 7, 3}, {"67 %", 3, 3}, {"50%", 4, 2}, {"100 %", 3, 3}, {"1 %", 10, 1},
	} {
		quorum, err := approval.ParseQuorum(c.quorum)
		if err != nil {
			t.Fatal(err)
		}
		if got := quorum.Needed(c.n); got != c.needed {
			t.Errorf("%q of %d needs %d, want %d", c.quorum, c.n, got, c.needed)
		}
	}
	for _, wrong := range []string{"0", "0 %", "101 %", "-1", "most"} {
		if quorum, err := approval.ParseQuorum(wrong); err == nil {
			t.Errorf("%q is taken as %q", wrong, quorum)
		}
	}
}

func TestTallyOutcomes(t *testing.T) {
	for _, c := range []struct {
		name   string
		n      int
		quorum approval.Quorum
		votes  string
		want   approval.Outcome
		open   int
	}{
		{"one no of ten that all have to agree", 10, "100 %", "n", approval.Refused, 0},
		{"two of three, and all are needed", 3, "100 %", "yy", approval.Waiting, 1},
		{"half of four: nobody else is asked any more", 4, "50 %", "yy", approval.Approved, 0},
		{"half of five is not two", 5, "50 %", "yy", approval.Waiting, 3},
		{"a third of seven is not two", 7, "35 %", "yy", approval.Waiting, 5},
		{"two thirds of three are all", 3, "67 %", "yy", approval.Waiting, 1},
		{"any one", 3, approval.Any, "ny", approval.Approved, 0},
		{"any one, and all refuse", 3, approval.Any, "nnn", approval.Refused, 0},
		{"two, and too few are left", 3, "2", "nn", approval.Refused, 0},
	} {
		round := newRound(c.n, c.quorum)
		result := approval.Tally(round, castVotes(round, c.votes))
		if result.Outcome != c.want || len(result.PendingSeats()) != c.open {
			t.Errorf("%s: %s, %d still asked, want %s, %d", c.name, result.Outcome, len(result.PendingSeats()), c.want, c.open)
		}
	}
}

func TestAVoteCountsByItsOwnTime(t *testing.T) {
	round := newRound(3, "2")
	votes := castVotes(round, "yy")
	late := approval.Vote{Round: round.ID, Seat: person(2), By: person(2), At: 2000}
	if result := approval.Tally(round, append(votes, late)); result.Outcome != approval.Approved || len(result.Late) != 1 {
		t.Errorf("a vote after the end makes it %s, with %d late", result.Outcome, len(result.Late))
	}
	late.At = 900 // cast offline before the others, and synced later
	result := approval.Tally(round, append(votes, late))
	if result.Outcome != approval.Approved || len(result.Late) != 0 || len(result.Counted) != 3 {
		t.Errorf("a vote before the end makes it %s, with %d late, %d counted", result.Outcome, len(result.Late), len(result.Counted))
	}
}

func TestVotesThatDoNotCount(t *testing.T) {
	round := newRound(2, approval.Any)
	for name, vote := range map[string]approval.Vote{
		"of a former round":      {Round: uuid.Nil, Seat: person(0), By: person(0), Yes: true},
		"of whoever asked":       {Round: round.ID, Seat: person(0), By: round.Requester, Yes: true},
		"of somebody else's":     {Round: round.ID, Seat: person(7), By: person(7), Yes: true},
		"of the requester's own": {Round: round.ID, Seat: round.Requester, By: round.Requester, Yes: true},
	} {
		if result := approval.Tally(round, []approval.Vote{vote}); result.Outcome != approval.Waiting {
			t.Errorf("a vote %s makes it %s", name, result.Outcome)
		}
	}
}

func TestDeputyVoteCountsUntilTheApproverVotes(t *testing.T) {
	round := newRound(2, approval.All)
	deputy := approval.Vote{Round: round.ID, Seat: person(0), By: person(9), Yes: true, At: 5}
	own := approval.Vote{Round: round.ID, Seat: person(0), By: person(0), Yes: false, At: 4}
	if result := approval.Tally(round, []approval.Vote{deputy}); result.Groups[0].Yes != 1 {
		t.Error("the deputy's vote does not count")
	}
	if result := approval.Tally(round, []approval.Vote{deputy, own}); result.Outcome != approval.Refused {
		t.Errorf("after the person's own no it is %s", result.Outcome)
	}
}

func TestEveryBindingGroupMustApprove(t *testing.T) {
	round := newRound(2, approval.Any)
	round.Groups = append(round.Groups,
		approval.Group{Quorum: approval.Any, Seats: []record.ID{person(5)}},
		approval.Group{Quorum: approval.Any, Advisory: true, Seats: []record.ID{person(6)}})
	advised := approval.Vote{Round: round.ID, Seat: person(6), By: person(6)}
	first := approval.Vote{Round: round.ID, Seat: person(0), By: person(0), Yes: true}
	second := approval.Vote{Round: round.ID, Seat: person(5), By: person(5), Yes: true}
	if result := approval.Tally(round, []approval.Vote{advised, first}); result.Outcome != approval.Waiting {
		t.Errorf("one of two groups makes it %s", result.Outcome)
	}
	if result := approval.Tally(round, []approval.Vote{advised, first, second}); result.Outcome != approval.Approved {
		t.Errorf("both make it %s although only advice was against it", result.Outcome)
	}
}

// Votes that were cast offline may arrive in any order with the same result.
func TestTallyIsIndependentOfArrivalOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		quorum := rapid.SampledFrom([]approval.Quorum{approval.Any, approval.All, "2", "50 %", "67 %"}).Draw(t, "quorum")
		round := newRound(rapid.IntRange(1, 7).Draw(t, "n"), quorum)
		var votes []approval.Vote
		for i := range round.Groups[0].Seats {
			if rapid.Bool().Draw(t, "votes") {
				votes = append(votes, approval.Vote{
					Round: round.ID, Seat: person(i), By: person(i), Yes: rapid.Bool().Draw(t, "yes"),
					At: clock.Stamp(rapid.IntRange(1, 5).Draw(t, "at")), Tie: person(i).String(),
				})
			}
		}
		once, again := approval.Tally(round, votes), approval.Tally(round, rapid.Permutation(votes).Draw(t, "arrival"))
		if once.Outcome != again.Outcome || once.At != again.At || len(once.Late) != len(again.Late) {
			t.Fatalf("%+v, and in another order %+v", once, again)
		}
		if needed := quorum.Needed(len(round.Groups[0].Seats)); once.Outcome == approval.Approved && once.Groups[0].Yes < needed {
			t.Fatalf("approved with %d of %d", once.Groups[0].Yes, needed)
		}
	})
}
