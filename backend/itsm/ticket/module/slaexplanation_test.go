package module_test

import (
	"regexp"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

func resolutionClock(t *testing.T, p *apptest.App, id record.ID) ticketservice.SLAClock {
	t.Helper()
	for _, clock := range apptest.Get[ticketservice.TicketView](t, p, "/tickets/"+id.String()).Clocks {
		if clock.Name == "resolution" {
			return clock
		}
	}
	t.Fatal("the ticket has no resolution clock")
	return ticketservice.SLAClock{}
}

func TestABriefHoldIsExplainedAsBriefAndACancelledTicketIsNotMet(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	id, late := p.ReportIncident(t), p.ReportIncident(t)
	longPause := regexp.MustCompile(`Paused.*\d+ (h|days?)\b`)
	p.CommitMutations(t, id, apptest.StatusMutation("new", "on_hold", record.Pair{Field: "hold_reason", Value: record.Text("Parts")}))
	p.Clock.Advance(5 * time.Second)
	if clock := resolutionClock(t, p, id); clock.State != "paused" || longPause.MatchString(clock.Explain.String()) {
		t.Errorf("on hold: %+v", clock)
	}
	p.CommitMutations(
		t, id, apptest.StatusMutation("on_hold", "cancelled", record.Pair{Field: "cancel_reason", Value: record.Text("Not needed")}),
	)
	p.Clock.Advance(40 * 24 * time.Hour)
	for _, clock := range apptest.Get[ticketservice.TicketView](t, p, "/tickets/"+id.String()).Clocks {
		if clock.State != "cancelled" || longPause.MatchString(clock.Explain.String()) {
			t.Errorf("cancelled: %+v", clock)
		}
	}
	p.CommitMutations(t, late, apptest.StatusMutation("new", "in_progress"))
	resolveInProgress(t, p, late)
	if clock := resolutionClock(t, p, late); clock.State != "breached" {
		t.Errorf("resolved after 40 days: %+v", clock)
	}
}

func TestAWeekendDoesNotUseUpATarget(t *testing.T) {
	friday := time.Date(2026, 11, 6, 15, 0, 0, 0, time.UTC)
	p := apptest.New(t, apptest.FrozenAt(friday))
	clock, sunday := resolutionClock(t, p, p.ReportIncident(t)), friday.AddDate(0, 0, 2)
	if n := len(clock.Counted); n == 0 || !clock.Counted[n-1].To.Equal(*clock.Due) || clock.Due.Before(sunday) {
		t.Fatalf("the clock is %+v", clock)
	}
	for _, span := range clock.Counted {
		if span.From.Before(sunday) && span.To.After(sunday) {
			t.Errorf("%v counts", span)
		}
	}
}
