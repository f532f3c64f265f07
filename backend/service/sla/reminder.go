package sla

import (
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/fault"
)

// Reminder is a step on the way of a clock at which somebody is to take notice: when a share of the time is used up, or some time before or after it is due.
type Reminder struct {
	Metric  Metric
	Percent int           // 1–1000; zero where Offset counts
	Offset  time.Duration // of the due instant; negative: before it
}

// UsualReminders are the steps of a policy that names none of its own.
func UsualReminders() []Reminder {
	var usual []Reminder
	for _, percent := range []int{50, 75, 90, 100} {
		usual = append(usual, Reminder{Metric: Resolution, Percent: percent})
	}
	return usual
}

// String gives the step as ParseReminder reads it.
func (r Reminder) String() string {
	switch {
	case r.Percent > 0:
		return strconv.Itoa(r.Percent) + "%"
	case r.Offset < 0:
		return strconv.Itoa(int(-r.Offset/time.Minute)) + " minutes before"
	}
	return strconv.Itoa(int(r.Offset/time.Minute)) + " minutes after"
}

// ParseReminder reads "75%", "30 minutes before" or "2 hours after".
func ParseReminder(metric Metric, text string) (Reminder, error) {
	wrong := fault.Newf(fault.Invalid, "sla.ParseReminder", "%q is not a step like 75%%, 30 minutes before or 2 hours after.", text)
	if number, isPercent := strings.CutSuffix(strings.ReplaceAll(text, " ", ""), "%"); isPercent {
		percent, err := strconv.Atoi(number)
		if err != nil || percent < 1 || percent > 1000 {
			return Reminder{}, wrong
		}
		return Reminder{Metric: metric, Percent: percent}, nil
	}
	length, before := strings.CutSuffix(strings.TrimSpace(text), " before")
	length, after := strings.CutSuffix(length, " after")
	target, err := ParseTarget(length)
	open, timed := target.openTime()
	if err != nil || !timed || before == after {
		return Reminder{}, wrong
	}
	if before {
		open = -open
	}
	return Reminder{Metric: metric, Offset: open}, nil
}

// Reached is a step that a clock has come to.
type Reached struct {
	Clock    Clock
	Reminder Reminder
	At       time.Time
}

// Reminders gives the steps that running clocks have reached by now, and when the next one comes; zero: none does. Offsets are plain time, as people plan it.
func Reminders(events []Event, now time.Time) (reached []Reached, next time.Time, err error) {
	s := newStory(events, now)
	s.brief = true
	manner := s.manner()
	if len(manner.Steps) == 0 || s.resting() {
		return nil, time.Time{}, nil
	}
	for _, c := range s.cycles {
		if !c.to.IsZero() {
			continue
		}
		clock, promised, err := s.clock(c)
		if err != nil {
			return nil, time.Time{}, err
		}
		for _, step := range manner.Steps {
			if !promised || step.Metric != clock.Metric {
				continue
			}
			at, err := s.stepAt(&clock, step)
			if err != nil {
				return nil, time.Time{}, err
			}
			if !at.After(now) {
				reached = append(reached, Reached{clock, step, at})
			} else if next.IsZero() || at.Before(next) {
				next = at
			}
		}
	}
	return reached, next, nil
}

func (s *story) stepAt(clock *Clock, step Reminder) (time.Time, error) {
	if step.Percent == 0 {
		return clock.Deadline.Due.Add(step.Offset), nil
	}
	if !clock.Deadline.Explanation.FixedDue.IsZero() {
		whole := clock.Deadline.Due.Sub(clock.Start)
		return clock.Start.Add(whole * time.Duration(step.Percent) / 100), nil
	}
	t := s.terms[len(s.terms)-1]
	target, calendar := t.event.Promise.For(clock.Metric, clock.Party)
	start, pauses := s.basis(clock.Start, t)
	reached, err := Step(calendar, start, target, pauses, step.Percent)
	return reached.Due, err
}
