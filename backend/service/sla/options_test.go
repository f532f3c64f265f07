package sla_test

import (
	"slices"
	"testing"
	"time"

	"holdfast/backend/service/sla"
)

// scenario builds a ticket's events in calendar A.
type scenario struct {
	t      testing.TB
	cal    *sla.Calendar
	events []sla.Event
}

func newScenario(t testing.TB, when string, p *sla.TargetSet) *scenario {
	cal := calendars(t)["A"]
	p.Calendar = cal
	s := &scenario{t: t, cal: cal}
	return s.then(when, sla.Event{Type: sla.Created, Targets: p, Policy: "P3"})
}

func (s *scenario) then(when string, e sla.Event) *scenario {
	e.At = at(s.t, s.cal, when)
	s.events = append(s.events, e)
	return s
}

// all returns the clocks of one metric as of a time.
func (s *scenario) all(m sla.Metric, when string) []sla.Clock {
	s.t.Helper()
	list, err := sla.Evaluate(s.events, at(s.t, s.cal, when))
	if err != nil {
		s.t.Fatal(err)
	}
	return slices.DeleteFunc(list, func(c sla.Clock) bool { return c.Metric != m })
}

func (s *scenario) only(m sla.Metric, when string) sla.Clock {
	s.t.Helper()
	found := s.all(m, when)
	if len(found) != 1 {
		s.t.Fatalf("there are %d clocks of %s", len(found), m)
	}
	return found[0]
}

func (s *scenario) wantDue(what string, c sla.Clock, want string) {
	s.t.Helper()
	sameInstant(s.t, what, c.Deadline.Due, at(s.t, s.cal, want))
}

func hours(n int) sla.Target { return sla.Target{Amount: n, Unit: sla.Hours} }

func TestKeepInformedRestartsNextUpdateOnEachAnswer(t *testing.T) {
	for _, informed := range []bool{false, true} {
		s := newScenario(t, "2026-03-09 09:00", &sla.TargetSet{NextUpdate: hours(4), Options: sla.ClockOptions{KeepInformed: informed}})
		s.then("2026-03-09 10:00", sla.Event{Type: sla.Answered}).then("2026-03-09 11:00", sla.Event{Type: sla.Answered})
		clocks := s.all(sla.NextUpdate, "2026-03-09 12:00")
		if !informed {
			if len(clocks) != 0 {
				t.Errorf("nobody asked, and %d updates are promised", len(clocks))
			}
			continue
		}
		if len(clocks) != 2 || clocks[0].Status != sla.Met {
			t.Fatalf("clocks %+v", clocks)
		}
		s.wantDue("the next update", clocks[1], "2026-03-09 15:00")
		s.then("2026-03-09 11:30", sla.Event{Type: sla.CustomerWrote})
		s.wantDue("a question later on does not move it", s.all(sla.NextUpdate, "2026-03-09 12:00")[1], "2026-03-09 15:00")
	}
}

func TestRestartOnReopen(t *testing.T) {
	s := newScenario(t, "2026-03-09 09:00", &sla.TargetSet{Resolution: hours(8), Options: sla.ClockOptions{RestartOnReopen: true}})
	s.then("2026-03-09 11:00", sla.Event{Type: sla.Done}).then("2026-03-10 09:00", sla.Event{Type: sla.Reopened})
	clocks := s.all(sla.Resolution, "2026-03-10 10:00")
	if len(clocks) != 2 || clocks[0].Status != sla.Met || clocks[1].Remaining != 7*time.Hour {
		t.Fatalf("clocks %+v", clocks)
	}
	s.wantDue("the new cycle", clocks[1], "2026-03-10 17:00")
}

func TestApprovalHasAClockOfItsOwn(t *testing.T) {
	s := newScenario(t, "2026-03-09 09:00", &sla.TargetSet{Resolution: hours(24), Approval: hours(2)})
	s.then("2026-03-09 10:00", sla.Event{Type: sla.Submitted})
	waiting, err := sla.Evaluate(s.events, at(t, s.cal, "2026-03-09 11:00"))
	if err != nil {
		t.Fatal(err)
	}
	if next, found := sla.Next(waiting); !found || next.Metric != sla.Approval {
		t.Errorf("next is due %s", next.Metric)
	}
	s.then("2026-03-09 11:30", sla.Event{Type: sla.Decided})
	judged := s.only(sla.Approval, "2026-03-09 17:00")
	s.wantDue("the decision", judged, "2026-03-09 12:00")
	if judged.Status != sla.Met || judged.Elapsed != 90*time.Minute || len(judged.Breaches) > 0 {
		t.Errorf("decided: %+v", judged)
	}
	s.wantDue("the resolution is not touched", s.only(sla.Resolution, "2026-03-09 17:00"), "2026-03-11 13:00")
}

func TestAgreementClockUsesTheTeamsTarget(t *testing.T) {
	s := newScenario(t, "2026-03-09 09:00", &sla.TargetSet{Resolution: hours(24)})
	s.events[0].Targets.Agreements = []sla.PartyTarget{
		{Party: "network", Calendar: s.cal, Target: hours(3)}, {Party: "carrier", Target: hours(10)},
	}
	s.then("2026-03-09 12:00", sla.Event{Type: sla.Assigned, Party: "network"})
	s.then("2026-03-09 16:00", sla.Event{Type: sla.Assigned, Party: "carrier"})
	s.then("2026-03-09 17:00", sla.Event{Type: sla.Assigned, Party: "helpdesk"})
	clocks := s.all(sla.Agreement, "2026-03-09 17:30")
	if len(clocks) != 2 {
		t.Fatalf("%d agreements, want those of the two that have one", len(clocks))
	}
	if c := clocks[0]; c.Party != "network" || c.Status != sla.Met || c.Elapsed != 4*time.Hour || len(c.Breaches) != 1 {
		t.Errorf("the network team, an hour late: %+v", c)
	}
	if c := clocks[1]; c.Party != "carrier" || c.Elapsed != time.Hour || len(c.Breaches) != 0 {
		t.Errorf("the carrier, who works around the clock: %+v", c)
	}
}

func TestDueOverrideAppliesUntilCleared(t *testing.T) {
	s := newScenario(t, "2026-03-09 09:00", &sla.TargetSet{Resolution: hours(4)})
	friday := at(t, s.cal, "2026-03-13 12:00")
	s.then("2026-03-09 10:00", sla.Event{Type: sla.DueOverridden, Due: friday, Reason: "The part comes on Thursday"})
	s.then("2026-03-09 11:00", sla.Event{Type: sla.Retargeted, Targets: &sla.TargetSet{Calendar: s.cal, Resolution: hours(2)}})
	held := s.only(sla.Resolution, "2026-03-10 09:00")
	s.wantDue("set by hand", held, "2026-03-13 12:00")
	if len(held.Breaches) > 0 || held.Deadline.Explanation.FixedReason != "The part comes on Thursday" {
		t.Errorf("held: %+v", held)
	}
	if late := s.only(sla.Resolution, "2026-03-13 12:01"); len(late.Breaches) != 1 || !late.Breaches[0].At.Equal(friday) {
		t.Errorf("late: %+v", late.Breaches)
	}
	s.then("2026-03-10 10:00", sla.Event{Type: sla.DueOverridden})
	s.wantDue("released", s.only(sla.Resolution, "2026-03-10 11:00"), "2026-03-09 11:00")
}

func TestStoppedClocksKeepTheirPolicyVersion(t *testing.T) {
	now := &sla.TargetSet{FirstResponse: hours(1), Resolution: hours(8)}
	s := newScenario(t, "2026-03-09 09:00", now)
	before := &sla.TargetSet{Calendar: s.cal, FirstResponse: hours(4), Resolution: hours(24)}
	published := at(t, s.cal, "2026-03-09 13:00")
	s.events[0].TargetsAt = func(when time.Time) (*sla.TargetSet, string) {
		if when.Before(published) {
			return before, "version 1"
		}
		return now, "version 2"
	}
	s.then("2026-03-09 12:00", sla.Event{Type: sla.Answered})
	answered := s.only(sla.FirstResponse, "2026-03-09 14:00")
	s.wantDue("the answer", answered, "2026-03-09 13:00")
	if answered.Deadline.Explanation.Policy != "version 1" || len(answered.Breaches) > 0 {
		t.Errorf("answered in time by the version of then: %+v", answered)
	}
	s.wantDue("open targets are recomputed", s.only(sla.Resolution, "2026-03-09 14:00"), "2026-03-09 17:00")
}

func TestReminderSteps(t *testing.T) {
	var steps []sla.Reminder
	for _, text := range []string{"50%", "75%", "100%", "30 minutes before", "1 hour after"} {
		step, err := sla.ParseReminder(sla.Resolution, text)
		if err != nil {
			t.Fatal(err)
		}
		steps = append(steps, step)
	}
	s := newScenario(t, "2026-03-09 09:00", &sla.TargetSet{Resolution: hours(8), Options: sla.ClockOptions{Steps: steps}})
	s.then("2026-03-09 11:00", sla.Event{Type: sla.Held}).then("2026-03-10 10:00", sla.Event{Type: sla.Resumed})
	for _, c := range []struct{ now, next, last string }{
		{"2026-03-09 10:00", "2026-03-09 13:00", ""}, // not paused yet: 50% would be reached at 13:00
		{"2026-03-10 11:00", "2026-03-10 12:00", ""},
		{"2026-03-10 14:00", "2026-03-10 15:30", "75%"},
		{"2026-03-10 16:30", "2026-03-10 17:00", "30 minutes before"},
		{"2026-03-10 17:30", "", "60 minutes after"},
	} {
		reached, next, err := sla.Reminders(s.events, at(t, s.cal, c.now))
		if err != nil {
			t.Fatal(err)
		}
		if c.next != "" {
			sameInstant(t, "at "+c.now+" the next step", next, at(t, s.cal, c.next))
		}
		last := ""
		if len(reached) > 0 {
			last = reached[len(reached)-1].Reminder.String()
		}
		if last != c.last || c.next == "" && !next.IsZero() {
			t.Errorf("at %s the last step is %q, want %q", c.now, last, c.last)
		}
	}
	paused, _, err := sla.Reminders(s.events[:2], at(t, s.cal, "2026-03-20 10:00"))
	if err != nil || len(paused) > 0 {
		t.Errorf("reached while on hold: %v, %v", paused, err)
	}
	for _, text := range []string{"", "%", "0%", "-5%", "5000%", "30 minutes", "2 working days before", "soon"} {
		if got, err := sla.ParseReminder(sla.Resolution, text); err == nil {
			t.Errorf("%q was read as %s", text, got)
		}
	}
}
