package sla

import (
	"cmp"
	"slices"
	"time"
)

// Metric names a clock.
type Metric string

// The clocks. None hides another.
const (
	FirstResponse Metric = "first_response" // from creation to the first public answer
	NextUpdate    Metric = "next_update"    // from the oldest unanswered message of the customer to the next public answer
	Resolution    Metric = "resolution"     // from creation to being resolved
	Approval      Metric = "approval"       // from being submitted for approval to the decision
	Agreement     Metric = "agreement"      // from being handed to a team or supplier with an agreement to leaving it
)

// Metrics gives all clocks.
func Metrics() []Metric { return []Metric{FirstResponse, NextUpdate, Resolution, Approval, Agreement} }

// Happening is what an event means to the clocks.
type Happening string

// What may happen. Internal notes and automatic replies are no answers and are not handed in.
const (
	Created    Happening = "created"    // with the promise then in force
	Retargeted Happening = "retargeted" // another priority, service or policy, with its promise
	Held       Happening = "held"
	Resumed    Happening = "resumed"
	Asked      Happening = "asked"     // a message of the customer
	Answered   Happening = "answered"  // a public message or call of an agent
	Done       Happening = "done"      // resolved or closed
	Withdrawn  Happening = "withdrawn" // cancelled: the clocks stop without being met
	Reopened   Happening = "reopened"
	Submitted  Happening = "submitted" // for approval
	Judged     Happening = "judged"    // approved, rejected or withdrawn
	Handed     Happening = "handed"    // to the Party, or to nobody
	Fixed      Happening = "fixed"     // a person set when it is due, or released that
)

// Event is one fact in a ticket's life. The order in which events are handed in changes nothing: they are put in order by At, then Tie.
type Event struct {
	At   time.Time
	Tie  string // orders events of one instant, the same on every replica: the edit's id
	What Happening
	// For Created and Retargeted: what is promised from now on, nil when nothing is, and the policy as history names it.
	Promise  *Promise
	OnChange ChangeRule
	Policy   string
	// Then gives the promise and the policy's name as they were at an instant: clocks that stopped keep the version of then. Nil: they never changed.
	Then func(at time.Time) (*Promise, string)

	// Agreed tells, for Handed, whether an agreement is with the party, which it may know by a former name. Nil: the names are equal.
	Agreed func(*PartyTarget) bool

	Party  string    // for Handed
	Due    time.Time // for Fixed; zero: released
	Reason string    // for Fixed
}

// Condition is how a clock stands.
type Condition string

// The conditions. A clock may be met and have a breach: it was late.
const (
	Running Condition = "running"
	Paused  Condition = "paused"
	Met     Condition = "met"
	// Cancelled is a clock that stopped without its goal: the ticket was cancelled, or was resolved without any response.
	Cancelled Condition = "cancelled"
)

// stopped reports whether the clock has ended, met or not.
func (c Condition) stopped() bool { return c == Met || c == Cancelled }

// Breach is one time that a target ran out. A later, softer target does not take it back.
type Breach struct {
	At     time.Time
	Policy string
	Target Target
}

// Clock is one clock of a ticket. NextUpdate has one for each time that a customer waited; the others have one.
type Clock struct {
	Metric    Metric
	Party     string // for Agreement: with whom, as the agreement names them
	PartyName string // for Agreement: what they are called now
	Condition Condition
	Start     time.Time
	Deadline  Deadline      // under the promise now in force
	MetAt     time.Time     // zero unless Met
	Elapsed   time.Duration // open time used, pauses left out
	Remaining time.Duration // open time left; negative once it is overdue
	Breaches  []Breach
}

// Evaluate gives a ticket's clocks as they stand at now. It looks at nothing but its arguments, so events that arrive late simply
// give another result: a breach that turns out untrue is then no longer in it.
func Evaluate(events []Event, now time.Time) ([]Clock, error) {
	s := newStory(events, now)
	return s.clocks()
}

// Deadlines is Evaluate without the time that was used and is left, which takes longest to reckon.
func Deadlines(events []Event, now time.Time) ([]Clock, error) {
	s := newStory(events, now)
	s.brief = true
	return s.clocks()
}

func (s *story) clocks() ([]Clock, error) {
	var clocks []Clock
	for _, c := range s.cycles {
		clock, promised, err := s.clock(c)
		if err != nil {
			return nil, err
		}
		if promised {
			clocks = append(clocks, clock)
		}
	}
	return clocks, nil
}

// Next gives the running clock that is due first, or false when none runs.
func Next(clocks []Clock) (Clock, bool) {
	running := slices.DeleteFunc(slices.Clone(clocks), func(c Clock) bool { return c.Condition != Running })
	if len(running) == 0 {
		return Clock{}, false
	}
	return slices.MinFunc(running, func(a, b Clock) int { return a.Deadline.Due.Compare(b.Deadline.Due) }), true
}

// NextDue gives when the running clock that is due first runs out, as Next tells it of what Evaluate gives; zero when none runs. It reckons nothing else: a
// list asks it of every ticket.
func NextDue(events []Event, now time.Time) (time.Time, error) {
	s := newStory(events, now)
	s.brief = true
	var first time.Time
	for _, c := range s.cycles {
		if !c.to.IsZero() || s.resting() {
			continue
		}
		clock, promised, err := s.clock(c)
		if err != nil {
			return time.Time{}, err
		}
		if due := clock.Deadline.Due; promised && (first.IsZero() || due.Before(first)) {
			first = due
		}
	}
	return first, nil
}

// cycle is one run of a clock; to is zero while it goes on.
type cycle struct {
	metric   Metric
	party    party
	from, to time.Time
	unmet    bool // it ended without its goal
}

// party is a team or supplier that has a ticket.
type party struct {
	name   string
	agreed func(*PartyTarget) bool
}

// nameIn gives the name by which a promise knows the party, or false when it has no agreement with it.
func (p party) nameIn(promise *Promise) (string, bool) {
	for i := 0; promise != nil && i < len(promise.Agreements); i++ {
		if one := &promise.Agreements[i]; p.agreed == nil && one.Party == p.name || p.agreed != nil && p.agreed(one) {
			return one.Party, true
		}
	}
	return "", false
}

// term is the time in which one promise was in force.
type term struct {
	from    time.Time
	event   Event
	initial bool
}

// story is a ticket's events sorted out for the clocks.
type story struct {
	now    time.Time
	brief  bool // nothing but deadlines and breaches is asked for
	cycles []cycle
	terms  []term
	pauses []Span

	paused     time.Time // since when, zero when not
	held, done bool
	withdrawn  bool
	doneAt     time.Time
	openCycles map[Metric]int // index into cycles
	party      party          // who has the ticket now, by agreement or not
	fixed      Event          // the last that set when it is due; without Due: none does
}

func newStory(events []Event, now time.Time) *story {
	ordered := slices.Clone(events)
	slices.SortStableFunc(ordered, func(a, b Event) int {
		return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.Tie, b.Tie), cmp.Compare(a.What, b.What))
	})
	s := &story{now: now, openCycles: map[Metric]int{}}
	for _, e := range ordered {
		if !e.At.After(now) {
			s.add(e)
		}
	}
	if !s.paused.IsZero() {
		s.pauses = append(s.pauses, Span{From: s.paused})
	}
	if s.done { // a response that was never given is not owed any longer, unless the ticket is reopened
		s.cancel(FirstResponse, s.doneAt)
	}
	return s
}

func (s *story) add(e Event) {
	switch e.What {
	case Created:
		s.terms = append(s.terms, term{from: e.At, event: e, initial: true})
		s.begin(FirstResponse, e.At)
		s.begin(Resolution, e.At)
	case Retargeted:
		s.terms = append(s.terms, term{from: e.At, event: e})
	case Held:
		s.held = true
	case Resumed:
		s.held = false
	case Asked:
		if !s.withdrawn {
			s.begin(NextUpdate, e.At)
		}
	case Answered:
		s.end(FirstResponse, e.At)
		s.end(NextUpdate, e.At)
		s.keepInformed(e.At)
	case Done:
		s.done, s.doneAt = true, e.At
		for _, m := range []Metric{NextUpdate, Resolution, Approval, Agreement} {
			s.end(m, e.At)
		}
	case Withdrawn:
		s.withdraw(e.At)
	case Reopened:
		s.reopen(e.At)
	case Submitted:
		s.begin(Approval, e.At)
	case Judged:
		s.end(Approval, e.At)
	case Handed:
		s.end(Agreement, e.At)
		s.party = party{e.Party, e.Agreed}
		s.handOver(e.At)
	case Fixed:
		s.fixed = e
	}
	s.pause(e.At)
}

// manner gives how the policy in force wants its clocks to run.
func (s *story) manner() Manner {
	if n := len(s.terms); n > 0 && s.terms[n-1].event.Promise != nil {
		return s.terms[n-1].event.Promise.Manner
	}
	return Manner{}
}

// keepInformed starts the next update anew where customers are told something even if they do not ask.
func (s *story) keepInformed(at time.Time) {
	if s.manner().KeepInformed && !s.done {
		s.begin(NextUpdate, at)
	}
}

func (s *story) handOver(at time.Time) {
	if s.party.name != "" && !s.done {
		s.begin(Agreement, at)
	}
}

// withdraw stops every clock that still runs, without meeting it.
func (s *story) withdraw(at time.Time) {
	s.done, s.doneAt, s.withdrawn = true, at, true
	for _, m := range Metrics() {
		s.cancel(m, at)
	}
}

// reopen lets the resolution go on with the time that was left, or begins it anew.
func (s *story) reopen(at time.Time) {
	s.done, s.withdrawn = false, false
	if i, exists := s.openCycles[FirstResponse]; exists && s.cycles[i].unmet {
		s.again(FirstResponse)
	}
	if s.manner().AnewWhenReopened {
		delete(s.openCycles, Resolution)
		s.begin(Resolution, at)
	} else {
		s.again(Resolution)
	}
	s.keepInformed(at)
	s.handOver(at)
}

// pause opens or closes a pause when being held or done has changed.
func (s *story) pause(at time.Time) {
	resting := s.held || s.done
	switch {
	case resting && s.paused.IsZero():
		s.paused = at
	case !resting && !s.paused.IsZero():
		s.pauses = append(s.pauses, Span{s.paused, at})
		s.paused = time.Time{}
	}
}

// begin starts a clock unless it runs.
func (s *story) begin(m Metric, at time.Time) {
	once := m == FirstResponse || m == Resolution
	if i, exists := s.openCycles[m]; exists && (once || s.cycles[i].to.IsZero()) {
		return
	}
	s.openCycles[m] = len(s.cycles)
	begun := cycle{metric: m, from: at}
	if m == Agreement {
		begun.party = s.party
	}
	s.cycles = append(s.cycles, begun)
}

func (s *story) end(m Metric, at time.Time) {
	if i, exists := s.openCycles[m]; exists && s.cycles[i].to.IsZero() {
		s.cycles[i].to = at
	}
}

func (s *story) cancel(m Metric, at time.Time) {
	if i, exists := s.openCycles[m]; exists && s.cycles[i].to.IsZero() {
		s.cycles[i].to, s.cycles[i].unmet = at, true
	}
}

func (s *story) again(m Metric) {
	if i, exists := s.openCycles[m]; exists {
		s.cycles[i].to, s.cycles[i].unmet = time.Time{}, false
	}
}
