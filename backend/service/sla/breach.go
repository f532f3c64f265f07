package sla

import (
	"slices"
	"time"
)

// clock reckons one cycle under every promise that was in force in it. It reports false when nothing is promised at its end.
func (s *story) clock(c cycle) (Clock, bool, error) {
	clock := Clock{Metric: c.metric, PartyName: c.party.name, Condition: Running, Start: c.from}
	end := s.now
	switch {
	case c.unmet:
		end, clock.Condition = c.to, Cancelled
	case !c.to.IsZero():
		end, clock.Condition, clock.MetAt = c.to, Met, c.to
	}
	fixed := c.metric == Resolution && !s.fixed.Due.IsZero() && s.fixed.At.Before(end)
	promised := false
	for i, t := range s.terms {
		until := end
		if i+1 < len(s.terms) && s.terms[i+1].from.Before(end) {
			until = s.terms[i+1].from
		}
		if t.from.After(end) || (i+1 < len(s.terms) && !s.terms[i+1].from.After(c.from)) {
			continue
		}
		if !c.to.IsZero() {
			t = t.asOf(c.to)
		}
		if promised = t.promises(&clock, c.party); !promised {
			continue
		}
		if fixed {
			until = earlier(until, s.fixed.At)
		}
		if err := s.underTerm(&clock, t, until, end); err != nil {
			return Clock{}, false, err
		}
	}
	if fixed && promised {
		s.fix(&clock, end)
	}
	return clock, promised || len(clock.Breaches) > 0, nil
}

// asOf gives the term as the policy was written at an instant.
func (t term) asOf(at time.Time) term {
	if t.event.Then != nil {
		t.event.Promise, t.event.Policy = t.event.Then(at)
	}
	return t
}

// promises reports whether the term has a target for a clock. It gives the clock of an agreement the name of its party.
func (t term) promises(clock *Clock, with party) bool {
	if t.event.Promise == nil {
		return false
	}
	if clock.Metric == Agreement {
		name, agreed := with.nameIn(t.event.Promise)
		if !agreed {
			return false
		}
		clock.Party = name
	}
	target, _ := t.event.Promise.For(clock.Metric, clock.Party)
	return !target.IsZero()
}

// underTerm reckons the clock under one promise, in force until an instant, and notes a breach that falls into that time.
func (s *story) underTerm(clock *Clock, t term, until, end time.Time) error {
	target, calendar := t.event.Promise.For(clock.Metric, clock.Party)
	start, pauses := s.basis(clock.Start, t)
	pauses = s.during(pauses, clock, end)
	deadline, err := Due(calendar, start, target, pauses)
	if err != nil {
		return err
	}
	deadline.Explanation.Policy = t.event.Policy
	clock.Deadline = deadline
	if !deadline.Paused && until.After(deadline.Due) && !until.Before(t.from) {
		clock.Breaches = append(clock.Breaches, Breach{later(deadline.Due, later(t.from, clock.Start)), t.event.Policy, target})
	}
	if !clock.Condition.stopped() {
		clock.Condition = Running
		if s.resting() {
			clock.Condition = Paused
		}
	}
	if s.brief {
		return nil
	}
	clock.Deadline.Explanation.measurePauses(calendar, end, clock.Condition.stopped())
	clock.Elapsed = Elapsed(calendar, start, end, pauses)
	return s.remaining(clock, calendar, start, target, pauses, end)
}

// fix puts the instant that a person set in the place of the one that was reckoned. What was broken before stays so.
func (s *story) fix(clock *Clock, end time.Time) {
	why := &clock.Deadline.Explanation
	clock.Deadline.Due, clock.Deadline.Paused = s.fixed.Due.In(why.Start.Location()), false
	why.FixedDue, why.FixedReason = clock.Deadline.Due, s.fixed.Reason
	broken := slices.ContainsFunc(clock.Breaches, func(b Breach) bool { return b.Target == why.Target })
	if end.After(s.fixed.Due) && !broken {
		clock.Breaches = append(clock.Breaches, Breach{later(s.fixed.Due, s.fixed.At), why.Policy, why.Target})
	}
	if !s.brief {
		clock.Remaining = s.fixed.Due.Sub(end)
	}
}

func (s *story) resting() bool { return !s.paused.IsZero() }

// basis gives what a promise reckons from: its own start and the pauses that count as pauses.
func (s *story) basis(start time.Time, t term) (time.Time, []Span) {
	if t.initial || !start.Before(t.from) {
		return start, s.pauses
	}
	switch t.event.OnChange {
	case Restart:
		return t.from, s.pauses
	case RetroactiveIgnoringPauses:
		return start, tidy(t.from, s.pauses)
	}
	return start, s.pauses
}

// during leaves out pauses that began when the clock had already stopped: being resolved is what stops it.
func (s *story) during(pauses []Span, clock *Clock, end time.Time) []Span {
	if !clock.Condition.stopped() {
		return pauses
	}
	var kept []Span
	for _, p := range pauses {
		if p.From.Before(end) {
			kept = append(kept, p)
		}
	}
	return kept
}

// remaining fills the open time left at end; for a pause that goes on, as if it ended there.
func (s *story) remaining(clock *Clock, c *Calendar, start time.Time, target Target, pauses []Span, end time.Time) error {
	due, ended := clock.Deadline.Due, pauses
	if slices.ContainsFunc(pauses, func(p Span) bool { return p.To.IsZero() }) {
		ended = slices.Clone(pauses)
		for i := range ended {
			if ended[i].To.IsZero() {
				ended[i].To = end
			}
		}
		d, err := Due(c, start, target, ended)
		if err != nil {
			return err
		}
		due = d.Due
	}
	clock.Remaining = c.OpenBetween(end, due)
	if clock.Remaining == 0 {
		clock.Remaining = -Elapsed(c, due, end, ended)
	}
	return nil
}
