package program

import (
	"regexp"
	"testing"
	"time"

	"holdfast/backend/engine/record"
	ticketapi "holdfast/backend/itsm/ticket/httpapi"
)

func resolutionClock(t *testing.T, p *Program, id record.ID) ticketapi.Clock {
	t.Helper()
	for _, clock := range shownBy[ticketapi.TicketView](t, p, "/tickets/"+id.String()).Clocks {
		if clock.Name == "resolution" {
			return clock
		}
	}
	t.Fatal("the ticket has no resolution clock")
	return ticketapi.Clock{}
}

func TestABriefHoldIsExplainedAsBriefAndACancelledTicketIsNotMet(t *testing.T) {
	t.Parallel()
	p, now := dated(t)
	id, late := report(t, p), report(t, p)
	longPause := regexp.MustCompile(`Paused.*\d+h\d+m`)
	edited(t, p, id, goTo("new", "on_hold", record.Pair{Field: "hold_reason", Value: record.Text("Parts")}))
	now.now.Add(5 * time.Second.Milliseconds())
	if clock := resolutionClock(t, p, id); clock.State != "paused" || longPause.MatchString(clock.Explain) {
		t.Errorf("on hold: %+v", clock)
	}
	edited(t, p, id, goTo("on_hold", "cancelled", record.Pair{Field: "cancel_reason", Value: record.Text("Not needed")}))
	now.now.Add(40 * 24 * time.Hour.Milliseconds())
	for _, clock := range shownBy[ticketapi.TicketView](t, p, "/tickets/"+id.String()).Clocks {
		if clock.State != "cancelled" || longPause.MatchString(clock.Explain) {
			t.Errorf("cancelled: %+v", clock)
		}
	}
	edited(t, p, late, goTo("new", "in_progress"))
	resolveIt(t, p, late)
	if clock := resolutionClock(t, p, late); clock.State != "breached" {
		t.Errorf("resolved after 40 days: %+v", clock)
	}
}
