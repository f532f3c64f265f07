package approval

import (
	"cmp"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
)

// Group are people of whom some have to agree.
type Group struct {
	Label    string
	Quorum   Quorum
	Advisory bool // it is asked for its opinion; the others decide
	Seats    []record.ID
}

// Round is one time of asking. What is judged and changes is asked for anew, in a new round.
type Round struct {
	ID        record.ID
	Turn      int64       // counts the rounds of a record
	Until     clock.Stamp // from then on others may decide in their place; zero: never
	Requester record.ID   // whom it is for: nobody approves their own
	Filer     record.ID   // who asked for it in their name, and has no vote either; zero: they did so themselves
	Groups    []Group
	Continues []record.ID // earlier rounds whose votes still count, because only the approvers changed
}

// Vote is what somebody said.
type Vote struct {
	Round   record.ID
	Seat    record.ID // whose voice it is
	By      record.ID // who gave it: the same person, or whoever stands in for them
	Yes     bool
	Reason  string
	At      clock.Stamp // when it was given, wherever that was
	Meeting record.ID   // in which it was given; zero: in none
	Tie     string      // the order of votes of one instant
}

// Outcome is what votes come to.
type Outcome string

// The outcomes.
const (
	Waiting  Outcome = "waiting"
	Approved Outcome = "approved"
	Refused  Outcome = "refused"
)

// Standing is how it stands with one group.
type Standing struct {
	Group
	Needed  int
	Yes     int
	No      int
	Outcome Outcome
}

// Result is how a round stands.
type Result struct {
	Outcome Outcome
	At      clock.Stamp // of the vote that decided; zero while it waits
	Groups  []Standing
	Counted []Vote // one for each seat that has spoken
	Late    []Vote // given after the round was decided: they are kept, and count for nothing
}

// Tally counts the votes of a round by the time at which each was given, whenever it arrived. Those of other rounds are no matter.
func Tally(round *Round, votes []Vote) Result {
	votes = slices.DeleteFunc(slices.Clone(votes), func(v Vote) bool {
		return !round.Counts(v.Round) || round.Own(v.By) || round.Own(v.Seat) || !round.Asks(v.Seat)
	})
	slices.SortFunc(votes, func(a, b Vote) int { return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Tie, b.Tie)) })
	result := count(round, nil)
	for _, vote := range votes {
		if result.Outcome != Waiting {
			result.Late = append(result.Late, vote)
			continue
		}
		result = count(round, with(result.Counted, vote))
		if result.Outcome != Waiting {
			result.At = vote.At
		}
	}
	return result
}

// with puts a vote in the place of an earlier one of the same seat. Whoever stands in for somebody is not heard after them.
func with(counted []Vote, vote Vote) []Vote {
	at := slices.IndexFunc(counted, func(v Vote) bool { return v.Seat == vote.Seat })
	if at < 0 {
		return append(slices.Clip(counted), vote)
	}
	if vote.By != vote.Seat && counted[at].By == vote.Seat {
		return counted
	}
	counted = slices.Clone(counted)
	counted[at] = vote
	return counted
}

func count(round *Round, counted []Vote) Result {
	result := Result{Counted: counted}
	var binding []Outcome
	for _, group := range round.Groups {
		standing := Standing{Group: group, Needed: group.Quorum.Needed(len(group.Seats))}
		for _, vote := range counted {
			switch {
			case !slices.Contains(group.Seats, vote.Seat):
			case vote.Yes:
				standing.Yes++
			default:
				standing.No++
			}
		}
		waiting := len(group.Seats) - standing.Yes - standing.No
		switch {
		case standing.Yes >= standing.Needed:
			standing.Outcome = Approved
		case standing.Yes+waiting < standing.Needed:
			standing.Outcome = Refused
		default:
			standing.Outcome = Waiting
		}
		if !group.Advisory {
			binding = append(binding, standing.Outcome)
		}
		result.Groups = append(result.Groups, standing)
	}
	switch {
	case slices.Contains(binding, Refused):
		result.Outcome = Refused
	case len(binding) == 0 || slices.Contains(binding, Waiting):
		result.Outcome = Waiting
	default:
		result.Outcome = Approved
	}
	return result
}

// Own reports whether what is decided on is a person's own wish: it is for them, or they asked for it in somebody's name.
func (r *Round) Own(person record.ID) bool {
	return person != (record.ID{}) && (person == r.Requester || person == r.Filer)
}

// Asks reports whether a person has a voice in the round.
func (r *Round) Asks(person record.ID) bool {
	return slices.ContainsFunc(r.Groups, func(g Group) bool { return slices.Contains(g.Seats, person) })
}

// Open gives those whose votes a round still waits for: nobody once it is decided.
func (r *Result) Open() []record.ID {
	var open []record.ID
	if r.Outcome != Waiting {
		return nil
	}
	for _, group := range r.Groups {
		if group.Outcome != Waiting {
			continue
		}
		for _, seat := range group.Seats {
			spoken := slices.ContainsFunc(r.Counted, func(v Vote) bool { return v.Seat == seat })
			if !spoken && !slices.Contains(open, seat) {
				open = append(open, seat)
			}
		}
	}
	return open
}

// Seats gives those who are asked of all who could be: each once, and nobody about their own.
func (r *Round) Seats(people []record.ID) []record.ID {
	var seats []record.ID
	for _, person := range people {
		if !r.Own(person) && person != (record.ID{}) && !slices.Contains(seats, person) {
			seats = append(seats, person)
		}
	}
	return seats
}
