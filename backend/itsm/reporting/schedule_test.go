package reporting

import (
	"testing"
	"time"
	_ "time/tzdata"

	"holdfast/backend/service/metrics"
)

// The id of an issue is derived from its day, so a leader of any release must find the same one.
func TestAnIssueIsNamedAfterTheEndOfItsPeriod(t *testing.T) {
	zone, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	for _, period := range periodBySchedule {
		for now := time.Date(2027, 1, 1, 0, 0, 0, 0, zone); now.Year() == 2027; now = now.Add(23 * time.Hour) {
			covered, _ := metrics.NamedPeriod(period, now)
			if got, want := IssueDay(period, now), covered.To.Format(time.DateOnly); got != want {
				t.Fatalf("%s at %s is issued as %s, want %s", period, now, got, want)
			}
		}
	}
}
