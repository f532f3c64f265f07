package sla_test

import (
	"testing"
	"time"

	"holdfast/backend/service/sla"
)

func TestAPauseIsCountedOnlyUpToNowOrTheStopOfItsClock(t *testing.T) {
	cal := calendars(t)["A"]
	created, held := at(t, cal, "2026-03-09 09:00"), at(t, cal, "2026-03-09 10:00")
	later := held.Add(5 * time.Second)
	nextWeek := held.AddDate(0, 0, 7)
	for _, resolution := range []string{"4 hours", "5 working days", "5 working days, end of day"} {
		start := []sla.Event{
			{At: created, Type: sla.Created, Targets: targetSet(t, cal, "2 hours", "", resolution)}, {At: held, Type: sla.Held},
		}
		for name, c := range map[string]struct {
			then    []sla.Event
			now, to time.Time
		}{
			"still on hold": {now: later},
			"resumed":       {[]sla.Event{{At: later, Type: sla.Resumed}}, later, later},
			"resolved":      {[]sla.Event{{At: later, Type: sla.Done}}, nextWeek, later},
			"cancelled":     {[]sla.Event{{At: later, Type: sla.Withdrawn}}, nextWeek, later},
		} {
			for metric, clock := range clocks(t, append(c.then, start...), c.now) {
				pauses := clock.Deadline.Explanation.Pauses
				if len(pauses) != 1 || pauses[0].Open != 5*time.Second || !pauses[0].Span.To.Equal(c.to) {
					t.Errorf("%s, %s, %s: %s", resolution, name, metric, clock.Deadline.Explanation)
				}
			}
		}
	}
}

func TestCancellingMeetsNoTargetAndKeepsEarlierResults(t *testing.T) {
	cal := calendars(t)["A"]
	event := func(wall string, what sla.EventType) sla.Event {
		return sla.Event{At: at(t, cal, "2026-03-09 "+wall), Type: what}
	}
	created := event("09:00", sla.Created)
	created.Targets = targetSet(t, cal, "1 hour", "", "4 hours")
	for name, c := range map[string]struct {
		events               []sla.Event
		response, resolution sla.ClockStatus
		breaches             int
	}{
		"at once":        {[]sla.Event{event("09:10", sla.Withdrawn)}, sla.Cancelled, sla.Cancelled, 0},
		"answered after": {[]sla.Event{event("09:10", sla.Withdrawn), event("09:20", sla.Answered)}, sla.Cancelled, sla.Cancelled, 0},
		"answered first": {[]sla.Event{event("09:05", sla.Answered), event("09:10", sla.Withdrawn)}, sla.Met, sla.Cancelled, 0},
		"too late":       {[]sla.Event{event("14:00", sla.Withdrawn)}, sla.Cancelled, sla.Cancelled, 1},
		"reopened":       {[]sla.Event{event("09:10", sla.Withdrawn), event("14:50", sla.Reopened)}, sla.Running, sla.Running, 0},
	} {
		got := clocks(t, append(c.events, created), at(t, cal, "2026-03-09 15:00"))
		response, resolution := got[sla.FirstResponse], got[sla.Resolution]
		if response.Status != c.response || resolution.Status != c.resolution || len(resolution.Breaches) != c.breaches {
			t.Errorf("%s: response %s, resolution %s with %d breaches", name, response.Status, resolution.Status, len(resolution.Breaches))
		}
	}
}
