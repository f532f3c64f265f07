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
	To Event // Resolved, Cancelled or Reopened
}

// TicketHistory is the part of a ticket's history that metrics use. Each list is in chronological order.
type TicketHistory struct {
	Created          time.Time
	Transitions      []Transition
	Reassignments    []time.Time
	Responses        []time.Time
	FromConversation bool // the ticket came from a conversation, which is not in Responses because its time is unknown
	Alert            bool
	Imported         bool
	Clocks           []sla.Clock
}

// LastTransition returns the latest transition. Its To is Reopened for as long as the ticket is open.
func (l *TicketHistory) LastTransition() Transition {
	if len(l.Transitions) == 0 {
		return Transition{l.Created, Reopened}
	}
	return l.Transitions[len(l.Transitions)-1]
}

// AddTransition records a transition, unless the ticket is already open or ended as the transition would leave it. Its time is never
// before that of the previous transition.
func (l *TicketHistory) AddTransition(to Event, at time.Time) {
	if last := l.LastTransition(); (to == Reopened) != (last.To == Reopened) {
		l.Transitions = append(l.Transitions, Transition{slices.MaxFunc([]time.Time{at, last.At}, time.Time.Compare), to})
	}
}

// AddPointsTo adds the data points of this history to a fact.
func (l *TicketHistory) AddPointsTo(f *Fact) {
	f.AddValue(Created, l.Created, 0)
	open := Point{Event: Open, At: l.Created.UnixMilli(), Weight: l.Created.UnixMilli()}
	for _, transition := range l.Transitions {
		if f.AddValue(transition.To, transition.At, 0); transition.To == Reopened {
			open.At = transition.At.UnixMilli()
			continue
		}
		open.Value = transition.At.UnixMilli()
		f.Add(open)
	}
	switch end := l.LastTransition(); end.To {
	case Reopened:
		open.Value = math.MaxInt64
		f.Add(open)
	case Resolved:
		f.AddValue(Solved, end.At, end.At.Sub(l.Created).Milliseconds())
	}
	for _, at := range l.Reassignments {
		f.AddValue(Reassigned, at, 0)
	}
	if len(l.Responses) > 0 {
		f.AddValue(Responded, l.Responses[0], max(l.Responses[0].Sub(l.Created).Milliseconds(), 0))
	}
	l.addFirstContactPoint(f)
	l.addSLAPoints(f)
}

// reopenWindow is how long a ticket must stay resolved to count as resolved at first contact.
const reopenWindow = 7 * 24 * time.Hour

// addFirstContactPoint adds whether the first resolution was one at first contact: no reassignment, at most one response, and no
// reopening within reopenWindow. Alerts, cancelled tickets and tickets that were never resolved get no point.
func (l *TicketHistory) addFirstContactPoint(f *Fact) {
	if l.Alert || len(l.Transitions) == 0 || l.Transitions[0].To != Resolved || l.LastTransition().To == Cancelled {
		return
	}
	resolved := l.Transitions[0].At
	until := func(all []time.Time) int64 {
		count, _ := slices.BinarySearchFunc(all, resolved.Add(time.Millisecond), time.Time.Compare)
		return int64(count)
	}
	stayedResolved := len(l.Transitions) == 1 || l.Transitions[1].At.Sub(resolved) > reopenWindow
	f.AddValue(
		FirstContact, resolved,
		BoolValue(stayedResolved && until(l.Reassignments) == 0 && until(l.Responses)+BoolValue(l.FromConversation) <= 1),
	)
}

// addSLAPoints adds the outcome of each SLA clock, and the times to response and resolution in business hours.
func (l *TicketHistory) addSLAPoints(f *Fact) {
	var worked []time.Duration
	for _, c := range l.Clocks {
		switch responded := len(l.Responses) > 0; {
		case c.Metric == sla.FirstResponse && responded:
			f.AddValue(RespondedInHours, l.Responses[0], c.Elapsed.Milliseconds())
		case c.Metric == sla.FirstResponse && l.Imported && c.Status == sla.Met:
			continue // the source system did not record when the response was given
		case c.Metric == sla.Resolution:
			worked = append(worked, c.Elapsed)
		}
		p := Point{Event: SLAOutcome, Label: cmp.Or(c.Party, string(c.Metric))}
		switch {
		case len(c.Breaches) > 0:
			p.At = c.Breaches[0].At.UnixMilli()
		case c.Status == sla.Running && l.LastTransition().To == Reopened:
			p.At = c.Deadline.Due.UnixMilli()
		case c.Status == sla.Met && (l.LastTransition().To != Cancelled || c.MetAt.Before(l.LastTransition().At)):
			p.At, p.Value = c.MetAt.UnixMilli(), 1
		default:
			continue
		}
		f.Add(p)
	}
	if end := l.LastTransition(); end.To == Resolved && len(worked) > 0 {
		var sum time.Duration
		for _, cycle := range worked {
			sum += cycle
		}
		f.AddValue(SolvedInHours, end.At, sum.Milliseconds())
	}
}
