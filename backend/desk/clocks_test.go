package desk_test

import (
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/sla"
)

func TestClocksOfTicketsThatCameFinishedStand(t *testing.T) {
	b := promising(t)
	for _, status := range []string{"resolved", "closed"} {
		reported := b.now.Add(-400 * 24 * time.Hour)
		id := b.imported(status, reported)
		clocks := ticketservice.Clocks(b.Desk, b.committed[id], b.now)
		if len(clocks) != 2 {
			t.Fatalf("%s: there are %d clocks", status, len(clocks))
		}
		for _, clock := range clocks {
			if clock.Condition != sla.Met || len(clock.Breaches) > 0 || !clock.MetAt.Equal(reported) {
				t.Errorf("%s: %s is %s since %v with %d breaches", status, clock.Metric, clock.Condition, clock.MetAt, len(clock.Breaches))
			}
		}
	}
	open := b.imported("in_progress", b.now.Add(-time.Minute))
	for _, clock := range ticketservice.Clocks(b.Desk, b.committed[open], b.now) {
		if clock.Condition != sla.Running {
			t.Errorf("of an open ticket %s is %s", clock.Metric, clock.Condition)
		}
	}
}

// The list of the other tool came while the ticket was open, and again when it was done there.
func TestClocksOfATicketThatALaterImportFinishesStand(t *testing.T) {
	b := promising(t)
	id := b.imported("in_progress", b.now.Add(-30*time.Minute))
	done := b.now.Add(-10 * time.Minute)
	b.as("a", func() {
		_, err := b.Append(t.Context(), record.Draft{Space: record.SiteSpace("LYO"), Author: ana, Action: desk.ActionImport, Mutations: []record.Mutation{{
			Op: record.OpTransition, Record: id, Field: "status", From: "in_progress", Value: record.Text("resolved"), On: clock.At(done), Seen: b.committed[id].SeenIn("status"),
		}}})
		if err != nil {
			t.Fatal(err)
		}
	})
	b.expect(record.Applied, "")
	for _, clock := range ticketservice.Clocks(b.Desk, b.committed[id], b.now) {
		if clock.Condition != sla.Met || !clock.MetAt.Equal(done) {
			t.Errorf("%s is %s since %v, want met at %v", clock.Metric, clock.Condition, clock.MetAt, done)
		}
	}
}
