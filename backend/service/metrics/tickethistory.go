package metrics

import (
	"cmp"
	"math"
	"slices"
	"time"

	"holdfast/backend/service/sla"
)

// Transition is a status change that ends the work on a ticket or reopens it.
type Transition struct {
	At time.Time
	To Happening // Resolved, Cancelled or Reopened
}

// TicketHistory is the part of a ticket's history that metrics use. Each list is in chronological order.
type Life struct {
	Created   time.Time
	Turns     []Transition
	HandOvers []time.Time
	Responses []time.Time
	Called    bool // the ticket came from a conversation, which is not in Responses because its time is unknown
	Alert     bool
	Imported  bool
	Clocks    []sla.Clock
}

// LastTransition returns the latest transition. Its To is Reopened for as long as the ticket is open.
func (l *Life) Ended() Transition {
	if len(l.Turns) == 0 {
		return Transition{l.Created, Reopened}
	}
	return l.Turns[len(l.Turns)-1]
}

// AddTransition records a transition, unless the ticket is already open or ended as the transition would leave it. Its time is never
// before that of the previous transition.
func (l *Life) Turn(to Happening, at time.Time) {
	if last := l.Ended(); (to == Reopened) != (last.To == Reopened) {
		l.Turns = append(l.Turns, Transition{slices.MaxFunc([]time.Time{at, last.At}, time.Time.Compare), to})
	}
}

// AddPointsTo adds the data points of this history to a fact.
func (l *Life) Tell(f *Fact) {
	f.Note(Created, l.Created, 0)
	open := Point{What: Open, At: l.Created.UnixMilli(), Weight: l.Created.UnixMilli()}
	for _, transition := range l.Turns {
		if f.Note(transition.To, transition.At, 0); transition.To == Reopened {
			open.At = transition.At.UnixMilli()
			continue
		}
		open.Value = transition.At.UnixMilli()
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
	l.addFirstContactPoint(f)
	l.addSLAPoints(f)
}

// reopenWindow is how long a ticket must stay resolved to count as resolved at first contact.
const reopenWindow = 7 * 24 * time.Hour

func (l *Life) addFirstContactPoint(f *Fact) {
	if l.Alert || len(l.Turns) == 0 || l.Turns[0].To != Resolved || l.Ended().To == Cancelled {
		return
	}
	resolved := l.Turns[0].At
	until := func(all []time.Time) int64 {
		count, _ := slices.BinarySearchFunc(all, resolved.Add(time.Millisecond), time.Time.Compare)
		return int64(count)
	}
	stayedResolved := len(l.Turns) == 1 || l.Turns[1].At.Sub(resolved) > reopenWindow
	f.Note(FirstContact, resolved, Whether(stayedResolved && until(l.HandOvers) == 0 && until(l.Responses)+Whether(l.Called) <= 1))
}

// addSLAPoints adds the outcome of each SLA clock, and the times to response and resolution in business hours.
func (l *Life) addSLAPoints(f *Fact) {
	var worked []time.Duration
	for _, c := range l.Clocks {
		switch responded := len(l.Responses) > 0; {
		case c.Metric == sla.FirstResponse && responded:
			f.Note(RespondedInHours, l.Responses[0], c.Elapsed.Milliseconds())
		case c.Metric == sla.FirstResponse && l.Imported && c.Condition == sla.Met:
			continue // the source system did not record when the response was given
		case c.Metric == sla.Resolution:
			worked = append(worked, c.Elapsed)
		}
		p := Point{What: SLAOutcome, Clock: cmp.Or(c.Party, string(c.Metric))}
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
