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
	FirstAction      time.Time // when an agent first took the ticket, changed its status or acknowledged its page; zero if none has
	FromConversation bool      // the ticket came from a conversation, which is not in Responses because its time is unknown
	Alert            bool
	Imported         bool
	LacksSteps       bool // it was imported without its reassignments and status changes
	Clocks           []sla.Clock
}

// LastTransition returns the latest transition. A ticket without any is treated as reopened at its creation, so To is Reopened whenever
// the ticket is open.
func (h *TicketHistory) LastTransition() Transition {
	if len(h.Transitions) == 0 {
		return Transition{h.Created, Reopened}
	}
	return h.Transitions[len(h.Transitions)-1]
}

// AddTransition records that the ticket was resolved, cancelled or reopened. It ignores reopening an open ticket and ending one that
// has ended. A time before that of the previous transition is raised to it.
func (h *TicketHistory) AddTransition(to Event, at time.Time) {
	if last := h.LastTransition(); (to == Reopened) != (last.To == Reopened) {
		h.Transitions = append(h.Transitions, Transition{slices.MaxFunc([]time.Time{at, last.At}, time.Time.Compare), to})
	}
}

// AddPointsTo adds the data points of this history to a fact.
func (h *TicketHistory) AddPointsTo(f *Fact) {
	f.AddValue(Created, h.Created, 0)
	open := Point{Event: Open, At: h.Created.UnixMilli(), Weight: h.Created.UnixMilli()}
	for _, transition := range h.Transitions {
		if f.AddValue(transition.To, transition.At, 0); transition.To == Reopened {
			open.At = transition.At.UnixMilli()
			continue
		}
		open.Value = transition.At.UnixMilli()
		f.Add(open)
	}
	switch end := h.LastTransition(); end.To {
	case Reopened:
		open.Value = math.MaxInt64
		f.Add(open)
	case Resolved:
		f.AddValue(Solved, end.At, end.At.Sub(h.Created).Milliseconds())
	}
	for _, at := range h.Reassignments {
		f.AddValue(Reassigned, at, 0)
	}
	if len(h.Responses) > 0 {
		f.AddValue(Responded, h.Responses[0], max(h.Responses[0].Sub(h.Created).Milliseconds(), 0))
	}
	h.addAcknowledgedPoint(f)
	h.addFirstContactPoint(f)
	h.addSLAPoints(f)
}

// addAcknowledgedPoint adds the time until the first response or the first other action, whichever came first.
func (h *TicketHistory) addAcknowledgedPoint(f *Fact) {
	at := h.FirstAction
	if len(h.Responses) > 0 && (at.IsZero() || h.Responses[0].Before(at)) {
		at = h.Responses[0]
	}
	if !at.IsZero() {
		f.AddValue(Acknowledged, at, max(at.Sub(h.Created).Milliseconds(), 0))
	}
}

// reopenWindow is how long a ticket must stay resolved to count as resolved at first contact.
const reopenWindow = 7 * 24 * time.Hour

// addFirstContactPoint adds whether the first resolution was one at first contact: no reassignment, at most one response, and no
// reopening within reopenWindow. Alerts, cancelled tickets, tickets that were never resolved and those of which neither steps nor
// responses are known get no point.
func (h *TicketHistory) addFirstContactPoint(f *Fact) {
	if h.LacksSteps && len(h.Responses) == 0 {
		return
	}
	if h.Alert || len(h.Transitions) == 0 || h.Transitions[0].To != Resolved || h.LastTransition().To == Cancelled {
		return
	}
	resolved := h.Transitions[0].At
	until := func(all []time.Time) int64 {
		count, _ := slices.BinarySearchFunc(all, resolved.Add(time.Millisecond), time.Time.Compare)
		return int64(count)
	}
	stayedResolved := len(h.Transitions) == 1 || h.Transitions[1].At.Sub(resolved) > reopenWindow
	f.AddValue(
		FirstContact, resolved,
		BoolValue(stayedResolved && until(h.Reassignments) == 0 && until(h.Responses)+BoolValue(h.FromConversation) <= 1),
	)
}

// addSLAPoints adds a met or breached outcome for each SLA clock, and the times to response and resolution in business hours. A running
// clock of an open ticket counts as breached at its future deadline. A clock that ended only because the ticket was cancelled gets no met
// outcome, and an imported first response of unknown time gets none at all.
func (h *TicketHistory) addSLAPoints(f *Fact) {
	var worked []time.Duration
	var firstBreach *Point
	for _, c := range h.Clocks {
		switch responded := len(h.Responses) > 0; {
		case c.Metric == sla.FirstResponse && responded:
			f.AddValue(RespondedInHours, h.Responses[0], c.Elapsed.Milliseconds())
		case c.Metric == sla.FirstResponse && h.Imported && c.Status == sla.Met:
			continue // the source system did not record when the response was given
		case c.Metric == sla.Resolution:
			worked = append(worked, c.Elapsed)
		}
		p := Point{Event: SLAOutcome, Label: cmp.Or(c.Party, string(c.Metric))}
		switch {
		case len(c.Breaches) > 0:
			p.At = c.Breaches[0].At.UnixMilli()
		case c.Status == sla.Running && h.LastTransition().To == Reopened:
			p.At = c.Deadline.Due.UnixMilli()
		case c.Status == sla.Met && (h.LastTransition().To != Cancelled || c.MetAt.Before(h.LastTransition().At)):
			p.At, p.Value = c.MetAt.UnixMilli(), 1
		default:
			continue
		}
		if f.Add(p); p.Value == 0 && (firstBreach == nil || p.At < firstBreach.At) {
			firstBreach = &Point{Event: Breached, At: p.At, Label: p.Label}
		}
	}
	if firstBreach != nil {
		f.Add(*firstBreach)
	}
	if end := h.LastTransition(); end.To == Resolved && len(worked) > 0 {
		var sum time.Duration
		for _, cycle := range worked {
			sum += cycle
		}
		f.AddValue(SolvedInHours, end.At, sum.Milliseconds())
	}
}
