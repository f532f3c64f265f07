package recurrence_test

import (
	"slices"
	"testing"
	"time"

	"holdfast/backend/service/recurrence"
	"holdfast/backend/service/sla"
)

// berlin opens from Monday to Friday, but not on Christmas Day.
func berlin(t *testing.T) *sla.Calendar {
	t.Helper()
	zone, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	rules := sla.Rules{
		Key: "office", Zone: zone,
		Exceptions: []sla.Exception{{Date: sla.Date{Year: 2026, Month: time.December, Day: 25}, Name: "Christmas"}},
	}
	for day := time.Monday; day <= time.Friday; day++ {
		rules.Week[day] = []sla.Window{{Open: 8 * 3600, Close: 17 * 3600}}
	}
	calendar, err := sla.NewCalendar(rules)
	if err != nil {
		t.Fatal(err)
	}
	return calendar
}

func TestScheduleRespectsClosedDaysAndDaylightSaving(t *testing.T) {
	const layout = "2006-01-02 15:04 MST"
	for _, c := range []struct {
		name   string
		when   recurrence.Recurrence
		now    string
		last   string
		follow []string
	}{
		{"a daily one comes once after a weekend", recurrence.Recurrence{Every: "day", Seconds: 8 * 3600, Closed: recurrence.ShiftAfter},
			"2026-12-28 09:00 CET", "2026-12-28 08:00 CET", []string{"2026-12-29 08:00 CET", "2026-12-30 08:00 CET"}},
		{"a holiday's comes the day before",
			recurrence.Recurrence{Every: "month", Days: []string{"25"}, Seconds: 8 * 3600, Closed: recurrence.ShiftBefore},
			"2026-12-24 09:00 CET", "2026-12-24 08:00 CET", []string{"2027-01-25 08:00 CET", "2027-02-25 08:00 CET"}},
		{"a closed day's is left out",
			recurrence.Recurrence{Every: "week", Days: []string{"friday"}, Seconds: 8 * 3600, Closed: recurrence.ShiftSkip},
			"2026-12-26 09:00 CET", "2026-12-18 08:00 CET", []string{"2027-01-01 08:00 CET", "2027-01-08 08:00 CET"}},
		{"the last day and the first Monday of a month",
			recurrence.Recurrence{Every: "month", Days: []string{"first monday"}, Seconds: 9 * 3600, Closed: recurrence.ShiftAfter},
			"2026-03-10 00:00 CET", "2026-03-02 09:00 CET", []string{"2026-04-06 09:00 CEST", "2026-05-04 09:00 CEST"}},
		{"every other week is counted from the first day", recurrence.Recurrence{
			Every: "week", Interval: 2, Days: []string{"monday"}, Seconds: 0, Closed: recurrence.ShiftAfter,
			From: sla.Date{Year: 2026, Month: time.March, Day: 2},
		}, "2026-03-17 00:00 CET", "2026-03-16 00:00 CET", []string{"2026-03-30 00:00 CEST", "2026-04-13 00:00 CEST"}},
	} {
		plan, err := recurrence.NewSchedule(c.when, berlin(t))
		if err != nil {
			t.Fatalf("%s: %v", c.name, err)
		}
		zone := berlin(t).Zone()
		now, err := time.ParseInLocation("2006-01-02 15:04", c.now[:16], zone)
		if err != nil {
			t.Fatal(err)
		}
		if got := plan.Last(now).In(zone).Format(layout); got != c.last {
			t.Errorf("%s: it came last at %s, want %s", c.name, got, c.last)
		}
		for i, at := range plan.Next(now, len(c.follow)) {
			if got := at.In(zone).Format(layout); got != c.follow[i] {
				t.Errorf("%s: it comes at %s, want %s", c.name, got, c.follow[i])
			}
		}
	}
}

func TestDaysThatDoNotFitThePeriodAreRefused(t *testing.T) {
	for every, day := range map[string]string{"day": "monday", "week": "15", "month": "32", "year": "13-01", "fortnight": "monday"} {
		if _, err := recurrence.NewSchedule(recurrence.Recurrence{Every: every, Days: []string{day}}, berlin(t)); err == nil {
			t.Errorf("%s is taken as a day of a %s", day, every)
		}
	}
}

func TestAMonthlyScheduleOccursOnEachOfItsDays(t *testing.T) {
	days := []string{"15", "last", "last friday"}
	schedule, err := recurrence.NewSchedule(recurrence.Recurrence{Every: "month", Days: days, Closed: recurrence.ShiftSkip}, berlin(t))
	if err != nil {
		t.Fatal(err)
	}
	now := time.Date(2026, time.June, 27, 12, 0, 0, 0, time.UTC)
	got := []string{schedule.Last(now).Format("01-02")}
	for _, at := range schedule.Next(now, 4) {
		got = append(got, at.Format("01-02"))
	}
	// 31 July is both the last day and the last Friday, and 15 August is a Saturday.
	if want := []string{"06-26", "06-30", "07-15", "07-31", "08-28"}; !slices.Equal(got, want) {
		t.Errorf("it occurs on %v, want %v", got, want)
	}
}
