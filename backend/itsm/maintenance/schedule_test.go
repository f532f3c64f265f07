package maintenance

import (
	"fmt"
	"testing"
	"time"

	"holdfast/backend/service/sla"
)

func date(t *testing.T, text string) sla.Date {
	t.Helper()
	day, err := sla.ParseDate(text)
	if err != nil {
		t.Fatal(err)
	}
	return day
}

func TestDueDates(t *testing.T) {
	for _, c := range []struct {
		first, today, unit string
		interval, lead     int
		want               string
	}{
		{"2026-01-31", "2026-02-20", "month", 1, 14, "[2026-01-31 2026-02-28 2026-03-31]"},
		{"2026-01-30", "2026-03-30", "month", 1, 0, "[2026-03-30 2026-04-30]"},
		{"2024-02-29", "2025-03-01", "year", 1, 14, "[2025-02-28 2026-02-28]"},
		{"2026-10-21", "2026-10-23", "week", 1, 14, "[2026-10-21 2026-10-28 2026-11-04 2026-11-11]"},
		{"2026-10-23", "2026-10-23", "day", 10, 5, "[2026-10-23 2026-11-02]"},
		{"2030-05-05", "2026-10-23", "month", 3, 14, "[2030-05-05]"},
	} {
		s := Schedule{First: date(t, c.first), Today: date(t, c.today), LeadDays: c.lead}
		if got := fmt.Sprint(s.dueDates(c.unit, c.interval)); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

func TestMeterThatGoesDown(t *testing.T) {
	s := Schedule{MeterInterval: 10_000}
	last := Visit{IsDone: true, Meter: 52_000, Ended: time.Unix(1, 0)}
	for reading, want := range map[int64]bool{52_000: false, 51_950: false, 60_999: false, 61_000: true, 300: false, 9_000: true} {
		if got := len(s.Slots(&Subject{Meter: reading, Visits: []Visit{last}})) == 1; got != want {
			t.Errorf("due at %d: got %v", reading, got)
		}
	}
}

func TestJudge(t *testing.T) {
	form := []InspectionItem{{Key: "a", Label: "Pressure", Type: Reading, Min: "-1.5", Max: "3"}}
	for value, want := range map[string]string{
		"-1.5": "passes", "3": "passes", "2,5": "passes", "3.001": "fails", "-2": "fails",
		"": "refused", "NaN": "refused", "1e3": "refused", "1,000": "refused", "pass": "refused",
	} {
		got := "refused"
		if results, problem := Judge(form, map[string]InspectionAnswer{"a": {Value: value}}); problem.IsZero() {
			got = map[bool]string{true: "fails", false: "passes"}[results[0].Failed]
		}
		if got != want {
			t.Errorf("%q %s, want %s", value, got, want)
		}
	}
}
