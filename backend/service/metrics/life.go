package metrics

import (
	"cmp"
	"math"
	"slices"
	"time"

	"holdfast/backend/service/sla"
)

// Turn is a step at which the work on a ticket ends, or begins again.
type Turn struct {
	At time.Time
	To Happening // Resolved, Cancelled or Reopened
}

// Life is what happened to a ticket, each list in order.
type Life struct {
	Created   time.Time
	Turns     []Turn
	HandOvers []time.Time
	Responses []time.Time
	Called    bool // it came by a talk that is not among the responses, because nobody knows its time
	Alert     bool
	Imported  bool
	Clocks    []sla.Clock
}

// Ended gives how the work has ended; Reopened while it has not.
func (l *Life) Ended() Turn {
	if len(l.Turns) == 0 {
		return Turn{l.Created, Reopened}
	}
	return l.Turns[len(l.Turns)-1]
}

// Turn notes a step, unless it changes nothing. None lies before the one that it follows.
func (l *Life) Turn(to Happening, at time.Time) {
	if last := l.Ended(); (to == Reopened) != (last.To == Reopened) {
		l.Turns = append(l.Turns, Turn{slices.MaxFunc([]time.Time{at, last.At}, time.Time.Compare), to})
	}
}

// Tell gives a fact the points of this life.
func (l *Life) Tell(f *Fact) {
	f.Note(Created, l.Created, 0)
	open := Point{What: Open, At: l.Created.UnixMilli(), Weight: l.Created.UnixMilli()}
	for _, turn := range l.Turns {
		if f.Note(turn.To, turn.At, 0); turn.To == Reopened {
			open.At = turn.At.UnixMilli()
			continue
		}
		open.Value = turn.At.UnixMilli()
		f.Add(open)
	}
	switch end := l.Ended(); end.To {
	case Reopened:
		open.Value = math.MaxInt64
		f.Add(open)
	case Resolved:
		f.Note(Solved, end.At, end.At.Sub(l.Created).Milliseconds())
	}
	for _, at := range l.HandOvers {
		f.Note(Reassigned, at, 0)
	}
	if len(l.Responses) > 0 {
		f.Note(Responded, l.Responses[0], max(l.Responses[0].Sub(l.Created).Milliseconds(), 0))
	}
	l.tellFirstContact(f)
	l.tellClocks(f)
}

const reopenTime = 7 * 24 * time.Hour

func (l *Life) tellFirstContact(f *Fact) {
	if l.Alert || len(l.Turns) == 0 || l.Turns[0].To != Resolved || l.Ended().To == Cancelled {
		return
	}
	resolved := l.Turns[0].At
	until := func(all []time.Time) int64 {
		count, _ := slices.BinarySearchFunc(all, resolved.Add(time.Millisecond), time.Time.Compare)
		return int64(count)
	}
	held := len(l.Turns) == 1 || l.Turns[1].At.Sub(resolved) > reopenTime
	f.Note(FirstContact, resolved, Whether(held && until(l.HandOvers) == 0 && until(l.Responses)+Whether(l.Called) <= 1))
}

func (l *Life) tellClocks(f *Fact) {
	var worked []time.Duration
	for _, c := range l.Clocks {
		switch responded := len(l.Responses) > 0; {
		case c.Metric == sla.FirstResponse && responded:
			f.Note(RespondedInHours, l.Responses[0], c.Elapsed.Milliseconds())
		case c.Metric == sla.FirstResponse && l.Imported && c.Condition == sla.Met:
			continue // the other tool did not say when
		case c.Metric == sla.Resolution:
			worked = append(worked, c.Elapsed)
		}
		p := Point{What: Promised, Clock: cmp.Or(c.Party, string(c.Metric))}
		switch {
		case len(c.Breaches) > 0:
			p.At = c.Breaches[0].At.UnixMilli()
		case c.Condition == sla.Running && l.Ended().To == Reopened:
			p.At = c.Deadline.Due.UnixMilli()
		case c.Condition == sla.Met && (l.Ended().To != Cancelled || c.MetAt.Before(l.Ended().At)):
			p.At, p.Value = c.MetAt.UnixMilli(), 1
		default:
			continue
		}
		f.Add(p)
	}
	if end := l.Ended(); end.To == Resolved && len(worked) > 0 {
		var sum time.Duration
		for _, cycle := range worked {
			sum += cycle
		}
		f.Note(SolvedInHours, end.At, sum.Milliseconds())
	}
}
