package stocktake_test

import (
	"slices"
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset/stocktake"
)

func TestARoomLiesInItsBuilding(t *testing.T) {
	for _, c := range []struct {
		location, place string
		want            bool
	}{
		{"Building 1, room 14", "Building 1", true},
		{"Building 1", "building  1 ", true},
		{"Building 12", "Building 1", false},
		{"Building 1", "Building 1, room 14", false},
		{"Gebäude Ö / Raum 3", "GEBÄUDE Ö", true},
		{"", "Building 1", false},
		{"Building 1", "", false},
	} {
		if got := stocktake.IsWithin(c.location, c.place); got != c.want {
			t.Errorf("%q in %q: %v", c.location, c.place, got)
		}
	}
}

// Rounds that two people start independently form one stock-take; last year's round does not belong to it.
func TestRoundsAtOnePlaceInOneWeekAreOneStockTake(t *testing.T) {
	day := func(n int) clock.Stamp { return clock.At(time.Date(2026, 12, n, 9, 0, 0, 0, time.UTC)) }
	id := func(n byte) record.ID { return record.ID{15: n} }
	walks := []stocktake.RoundInfo{
		{ID: id(4), Place: "Building 1", Begun: day(20)},
		{ID: id(2), Place: "building 1", Begun: day(3)},
		{ID: id(1), Place: "Building 1", Begun: day(1)},
		{ID: id(3), Place: "Building 2", Begun: day(2)},
		{ID: id(5), Place: "Building 1", Begun: day(9)},
	}
	for of, want := range map[byte][]byte{1: {1, 2, 5}, 2: {1, 2, 5}, 5: {1, 2, 5}, 3: {3}, 4: {4}, 9: nil} {
		got := stocktake.RelatedRounds(id(of), walks)
		if len(got) != len(want) {
			t.Errorf("with %d belong %v", of, got)
			continue
		}
		for i, round := range got {
			if round.ID != id(want[i]) {
				t.Errorf("with %d belong %v", of, got)
			}
		}
	}
}

// A scanner that was never set up types A-00131Z as Aß00131Y on a German keyboard.
func TestAScannerForAnotherKeyboardIsUnderstood(t *testing.T) {
	if got := stocktake.CodeCandidates("Aß00131Y"); !slices.Equal(got, []string{"Aß00131Y", "A-00131Z"}) {
		t.Errorf("it may have been %q", got)
	}
	if got := stocktake.CodeCandidates("A00131"); !slices.Equal(got, []string{"A00131"}) {
		t.Errorf("it may have been %q", got)
	}
	if got := stocktake.CleanCode("\x02 A-00131\r\n"); got != "A-00131" {
		t.Errorf("it reads %q", got)
	}
}
