package backups

import (
	"testing"
	"time"
	_ "time/tzdata"
)

func TestDue(t *testing.T) {
	now := time.Date(2026, 6, 10, 12, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		every, failures int
		ago, want       time.Duration
	}{
		"daily":               {24, 0, 10 * time.Hour, 14 * time.Hour},
		"every six hours":     {6, 0, time.Hour, 2 * time.Hour},
		"missed while asleep": {24, 0, 72 * time.Hour, -58 * time.Hour},
		"first retry":         {24, 1, 0, 5 * time.Minute},
		"third retry":         {24, 3, 0, 20 * time.Minute},
		"many retries":        {24, 500, 0, time.Hour},
		"clock was ahead":     {24, 0, -1000 * time.Hour, 0},
	} {
		when, _ := parseSchedule("02:00", c.every)
		if got := (progress{now.Add(-c.ago), c.failures}).due(when, now).Sub(now); got != c.want {
			t.Errorf("%s: due in %s, want %s", name, got, c.want)
		}
	}
}

func TestADailyBackupRunsOnceADayAcrossClockChanges(t *testing.T) {
	when, _ := parseSchedule("02:30", 24)
	for _, name := range []string{"Europe/Berlin", "America/New_York"} {
		zone, err := time.LoadLocation(name)
		if err != nil {
			t.Fatal(err)
		}
		at := time.Date(2026, 1, 1, 0, 0, 0, 0, zone)
		for day := 1; day <= 365; day++ {
			if at = (progress{LastAttempt: at}).due(when, at); at.YearDay() != day {
				t.Fatalf("run %d is at %s", day, at)
			}
		}
	}
}
