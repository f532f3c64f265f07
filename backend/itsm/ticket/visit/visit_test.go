package visit_test

import (
	"slices"
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket/visit"
)

func at(hour, minute, second int) time.Time {
	return time.Date(2026, 12, 14, hour, minute, second, 0, time.UTC)
}

func stamp(hour, minute, second int) clock.Stamp { return clock.At(at(hour, minute, second)) }

func TestMinutesIgnoreSeconds(t *testing.T) {
	for _, c := range []struct {
		name         string
		times        visit.Times
		travel, work int64
		misordered   bool
	}{
		{"all three", visit.Times{SetOff: stamp(9, 10, 40), Arrived: stamp(9, 35, 10), Left: stamp(10, 40, 5)}, 25, 65, false},
		{"without a way", visit.Times{Arrived: stamp(9, 0, 0), Left: stamp(9, 45, 59)}, 0, 45, false},
		{"still there", visit.Times{SetOff: stamp(9, 0, 0), Arrived: stamp(9, 30, 0)}, 30, 0, false},
		{"left before arriving", visit.Times{Arrived: stamp(10, 0, 0), Left: stamp(9, 0, 0)}, 0, 0, true},
	} {
		if got := c.times; got.TravelMinutes() != c.travel || got.WorkMinutes() != c.work || got.IsOutOfOrder() != c.misordered {
			t.Errorf(
				"%s: %d minutes of travel, %d of work, misordered %t", c.name, got.TravelMinutes(), got.WorkMinutes(), got.IsOutOfOrder(),
			)
		}
	}
}

func TestPartsOfTwoTechniciansAreAddedUp(t *testing.T) {
	parts := visit.SumParts([]visit.Report{
		{Parts: []string{"2 × Toner 26X", "Netzteil 65 W"}},
		{Parts: []string{"1 x toner 26X", "2,5 × Kabel Cat 6 (m)", "0.5 × Kabel Cat 6 (m)", "10x20 plate"}},
	})
	var got []string
	for _, part := range parts {
		got = append(got, part.String())
	}
	want := []string{"1 × 10x20 plate", "3 × Kabel Cat 6 (m)", "1 × Netzteil 65 W", "3 × Toner 26X"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestStatementMatchesUntilASignedVisitIsEdited(t *testing.T) {
	mine := visit.Report{ID: record.ID{1}, Times: visit.Times{Arrived: stamp(9, 0, 0), Left: stamp(10, 0, 0)}, Parts: []string{"1 × Fan"}}
	signed := visit.Statement([]visit.Report{mine}, func(visit.Report) string { return "Ana" })
	colleague := visit.Report{ID: record.ID{2}, Times: visit.Times{Arrived: stamp(9, 0, 0)}}
	if !visit.StatementMatches(signed, []visit.Report{colleague, mine}) {
		t.Error("a colleague's visit that came later changes what was signed")
	}
	changed := mine
	changed.Left = stamp(11, 0, 0)
	if visit.StatementMatches(signed, []visit.Report{changed}) {
		t.Error("a later end is taken for what was signed")
	}
	if visit.StatementMatches(signed, nil) {
		t.Error("a visit that is gone is taken for what was signed")
	}
	if lines := visit.ParseStatement(signed); len(lines) != 1 || lines[0].Technician != "Ana" || !lines[0].Left.Equal(at(10, 0, 0)) {
		t.Errorf("what was signed reads %+v", lines)
	}
}

func TestRouteOrdersStopsByTimeAndPlace(t *testing.T) {
	order := visit.Route([]visit.Stop{
		{Place: "Depot", Due: at(17, 0, 0)},                    // 0
		{Place: "Lyon", Start: at(14, 0, 0)},                   // 1
		{Place: "Quay 3", Due: at(12, 0, 0)},                   // 2
		{Place: "Depot", Start: at(8, 0, 0)},                   // 3
		{},                                                     // 4
		{Place: "quay 3 "},                                     // 5
		{Place: "Depot", Start: at(16, 0, 0)},                  // 6
		{Place: "Harbour office", Due: at(11, 0, 0)},           // 7
		{Place: "Lyon", Start: at(9, 0, 0), Due: at(9, 30, 0)}, // 8
	})
	if want := []int{3, 8, 1, 6, 0, 7, 2, 5, 4}; !slices.Equal(order, want) {
		t.Errorf("the order is %v, want %v", order, want)
	}
}
