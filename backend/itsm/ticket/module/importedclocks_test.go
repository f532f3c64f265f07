package module_test

import (
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/sla"
)

func TestClocksOfTicketsImportedAsFinishedAreStopped(t *testing.T) {
	h := desktest.WithSLA(t)
	for _, status := range []string{"resolved", "closed"} {
		reported := h.Clock.Add(-400 * 24 * time.Hour)
		id := h.ImportTicket(status, reported)
		clocks := ticketservice.Clocks(h.Desk, h.States[id], h.Clock)
		if len(clocks) != 2 {
			t.Fatalf("%s: there are %d clocks", status, len(clocks))
		}
		for _, clock := range clocks {
			if clock.Status != sla.Met || len(clock.Breaches) > 0 || !clock.MetAt.Equal(reported) {
				t.Errorf("%s: %s is %s since %v with %d breaches", status, clock.Metric, clock.Status, clock.MetAt, len(clock.Breaches))
			}
		}
	}
	open := h.ImportTicket("in_progress", h.Clock.Add(-time.Minute))
	for _, clock := range ticketservice.Clocks(h.Desk, h.States[open], h.Clock) {
		if clock.Status != sla.Running {
			t.Errorf("of an open ticket %s is %s", clock.Metric, clock.Status)
		}
	}
}

// The ticket is imported while it is open, and again after it was finished in the source tool.
func TestClocksStopWhenALaterImportFinishesATicket(t *testing.T) {
	h := desktest.WithSLA(t)
	id := h.ImportTicket("in_progress", h.Clock.Add(-30*time.Minute))
	done := h.Clock.Add(-10 * time.Minute)
	h.OnDevice("a", func() {
		_, err := h.Append(t.Context(), record.Draft{
			Space: record.SiteSpace("LYO"), Author: desktest.Ana, Action: desk.ActionImport,
			Mutations: []record.Mutation{{
				Op: record.OpTransition, Record: id, Field: "status", From: "in_progress", Value: record.Text("resolved"),
				On:   clock.At(done),
				Seen: h.States[id].SeenIn("status"),
			}},
		})
		if err != nil {
			t.Fatal(err)
		}
	})
	h.Expect(record.Applied, "")
	for _, clock := range ticketservice.Clocks(h.Desk, h.States[id], h.Clock) {
		if clock.Status != sla.Met || !clock.MetAt.Equal(done) {
			t.Errorf("%s is %s since %v, want met at %v", clock.Metric, clock.Status, clock.MetAt, done)
		}
	}
}
