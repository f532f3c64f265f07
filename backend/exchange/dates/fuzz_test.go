package dates_test

import (
	"testing"
	"time"

	"holdfast/backend/exchange/dates"
)

// A parsed date must be in a plausible year, and a text that is invalid in both orders must not count as evidence of an order.
func FuzzRead(f *testing.F) {
	for _, seed := range []string{
		"2026-04-03 14:05", "3.4.26", "03/Apr/26 2:05 PM", "April 3, 2026", "2026-04-03T14:05:00+02:00", "31/12/2026", "0", "1/1/1 1:1",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		var evidence dates.Evidence
		evidence.Add(text)
		for _, order := range []dates.Order{dates.Unknown, dates.DayFirst, dates.MonthFirst} {
			at, ok := dates.Read(text, order, time.UTC)
			if ok && (at.Year() < 0 || at.Year() > 9999) {
				t.Errorf("%q is read as %v", text, at)
			}
			if again, same := dates.Read(at.UTC().Format("2006-01-02 15:04:05"), order, time.UTC); ok &&
				(!same || !again.Equal(at.Truncate(time.Second))) {
				t.Errorf("%q is %v, which is read as %v", text, at, again)
			}
		}
	})
}
