package branch

import (
	"slices"
	"testing"

	"holdfast/backend/service/sla"
)

func TestHolidaysFollowTheRegion(t *testing.T) {
	for _, c := range []struct {
		region, day string
		isClosed    bool
	}{
		{"DE-BY", "2027-01-06", true}, {"DE-BE", "2027-01-06", false}, {"de-be", "2027-03-08", true}, {"DE", "2027-03-26", true},
		{"FR", "2027-03-26", false}, {"FR", "2027-07-14", true}, {"GB", "2027-12-28", true}, {"GB", "2027-12-25", true},
		{"US", "2027-12-31", true}, {"US", "2027-07-05", true}, {"PL", "2027-05-03", true}, {"AU-VIC", "2027-11-02", true},
	} {
		day, _ := sla.ParseDate(c.day)
		days := FindRegion(c.region).Holidays(day.Year)
		if got := slices.ContainsFunc(days, func(e sla.Exception) bool { return e.Date == day }); got != c.isClosed {
			t.Errorf("%s is closed on %s: %v", c.region, c.day, got)
		}
	}
}

func TestEveryRegionHasNamedHolidaysEachYear(t *testing.T) {
	for _, region := range Regions {
		for year := 2025; year < 2045; year++ {
			days := region.Holidays(year)
			if len(days) < 4 || slices.ContainsFunc(days, func(e sla.Exception) bool { return e.Name == "" || e.Date.Year != year }) {
				t.Errorf("%s in %d: %v", region.Code, year, days)
			}
		}
	}
}
