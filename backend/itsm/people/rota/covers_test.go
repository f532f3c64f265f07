package rota

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"holdfast/backend/engine/record"
)

// The generated periods include the time before the first handover, and the changes to and from daylight saving time.
func TestACoverAppliesForItsWholePeriod(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		first := berlin(rapid.SampledFrom([]string{"2026-03-27 20:00", "2026-10-23 20:00"}).Draw(rt, "first"))
		hour := func(n int) time.Time { return first.Add(time.Duration(n) * time.Hour) }
		hours := rapid.Map(rapid.IntRange(-24, 72), hour)
		r := Rota{Schedule: Schedule{{Settings: Settings{
			Members: []record.ID{ana, ben}[:rapid.IntRange(0, 2).Draw(rt, "members")], First: first, Days: 1,
			Hours: rapid.SampledFrom([]int{1, 12, 24}).Draw(rt, "daily"),
		}}}}
		for _, person := range []record.ID{cem, dan, ana} {
			r.Covers = append(r.Covers, Shift{person, hours.Draw(rt, "from"), hours.Draw(rt, "to")})
		}
		listed := r.Shifts(hour(-24), hour(72))
		for i, shift := range listed {
			if !shift.From.Before(shift.To) || i > 0 && shift.From.Before(listed[i-1].To) {
				rt.Fatalf("the shifts are empty, overlap or are out of order: %s", formatShifts(listed))
			}
		}
		planned := slices.Concat(r.Schedule.Shifts(hour(-24), hour(72)), r.Covers)
		for n := -24; n < 72; n++ {
			want, paged := lastOnCall(planned, hour(n)), append(r.EscalationChain(hour(n)), record.ID{})[0]
			if shown := lastOnCall(listed, hour(n)); shown != want || paged != want {
				rt.Fatalf("at %s, %s is listed and %s is paged, want %s", hour(n), initial(shown), initial(paged), initial(want))
			}
		}
	})
}

// lastOnCall returns the person of the last shift that contains an instant, or zero.
func lastOnCall(shifts []Shift, instant time.Time) (person record.ID) {
	for _, shift := range shifts {
		if !instant.Before(shift.From) && instant.Before(shift.To) {
			person = shift.Person
		}
	}
	return person
}
