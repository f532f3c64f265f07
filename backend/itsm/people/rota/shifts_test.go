package rota

import (
	"slices"
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/service/sla"
)

var ana, ben, cem = record.ID{1}, record.ID{2}, record.ID{3}

func at(zone, wall string) time.Time {
	in, _ := time.LoadLocation(zone)
	instant, _ := time.ParseInLocation("2006-01-02 15:04", wall, in)
	return instant
}

func berlin(wall string) time.Time { return at("Europe/Berlin", wall) }

func TestShiftsFollowTheWallClockAcrossDaylightSaving(t *testing.T) {
	weeks := &Rota{Schedule: Schedule{{Settings: weekly(ana, ben)}}}
	nightly := Settings{Members: []record.ID{ana, ben}, First: berlin("2026-01-05 20:00"), Days: 7, Hours: 12}
	nights := &Rota{Schedule: Schedule{{Settings: nightly}}}
	for rota, cases := range map[*Rota]map[string]float64{
		weeks:  {"2026-03-23 09:00": 167, "2026-10-19 09:00": 169, "2026-11-02 09:00": 168},
		nights: {"2026-03-28 20:00": 11, "2026-10-24 20:00": 13},
	} {
		for start, hours := range cases {
			got := rota.Shifts(berlin(start), berlin(start).Add(time.Hour))
			if len(got) != 1 || !got[0].From.Equal(berlin(start)) || got[0].To.Sub(got[0].From).Hours() != hours {
				t.Errorf("%s: %v", start, got)
			}
		}
	}
}

func TestTwoZonesLeaveAGap(t *testing.T) {
	from, to := berlin("2026-03-10 00:00"), berlin("2026-03-11 00:00")
	var all []Shift
	for _, first := range []time.Time{berlin("2026-01-05 08:00"), at("America/New_York", "2026-01-05 14:00")} {
		all = append(all, Schedule{{Settings: Settings{Members: []record.ID{ana}, First: first, Days: 1, Hours: 12}}}.Shifts(from, to)...)
	}
	nobody, both := GapsAndOverlaps(all, from, to)
	for start, got := range map[string][]sla.Span{"2026-03-10 07:00": nobody, "2026-03-10 19:00": both} {
		if len(got) != 1 || !got[0].From.Equal(berlin(start)) || got[0].To.Sub(got[0].From) != time.Hour {
			t.Errorf("%s: %v", start, got)
		}
	}
}

func TestACoverIsPagedFirst(t *testing.T) {
	cover := Shift{cem, berlin("2026-01-13 00:00"), berlin("2026-01-14 00:00")}
	r := Rota{Schedule: Schedule{{Settings: weekly(ana, ben)}}, Covers: []Shift{cover}}
	for wall, want := range map[string][]record.ID{
		"01-05 08:59": nil, "01-12 08:59": {ana, ben}, "01-13 00:00": {cem, ana, ben}, "01-14 00:00": {ben, ana},
	} {
		if got := r.EscalationChain(berlin("2026-" + wall)); !slices.Equal(got, want) {
			t.Errorf("%s: %v", wall, got)
		}
	}
}
