package metrics

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/sla"
)

// Period is [From, To), in the zone in which its days begin. A zero From is the beginning of all.
type Period struct{ From, To time.Time }

// Periods gives those that have a name.
func Periods() []record.Choice {
	return []record.Choice{
		{Key: "today", Label: "Today"},
		{Key: "7d", Label: "Last 7 days"},
		{Key: "30d", Label: "Last 30 days"},
		{Key: "90d", Label: "Last 90 days"},
		{Key: "last_week", Label: "Last week"},
		{Key: "last_month", Label: "Last month"},
		{Key: "month", Label: "This month"},
		{Key: "12m", Label: "Last 12 months"},
		{Key: "all", Label: "All time"},
	}
}

// PeriodCalled gives one of them as it is at an instant, in that instant's zone. Faults: fault.Invalid.
func PeriodCalled(key string, now time.Time) (Period, error) {
	tomorrow, month, week := floor(now, "day").AddDate(0, 0, 1), floor(now, "month"), floor(now, "week")
	days := func(n int) Period { return Period{tomorrow.AddDate(0, 0, -n), tomorrow} }
	all := map[string]Period{
		"today": days(1), "7d": days(7), "30d": days(30), "90d": days(90), "last_week": {week.AddDate(0, 0, -7), week}, "last_month": {month.AddDate(0, -1, 0), month},
		"month": {month, tomorrow}, "12m": {month.AddDate(0, -11, 0), tomorrow}, "all": {To: tomorrow},
	}
	if period, known := all[key]; known {
		return period, nil
	}
	return Period{}, fault.Newf(fault.Invalid, "figure.PeriodCalled", "There is no period %q. There are: %s.", key, strings.Join(slices.Sorted(maps.Keys(all)), ", "))
}

// Before gives the period to compare with: the same days of the months before where it begins with a month, otherwise as many days.
func (p Period) Before() Period {
	from, last := sla.DateOf(p.From), sla.DateOf(p.To.Add(-time.Millisecond))
	days := from.DaysUntil(last) + 1
	if from.Day > 1 || days <= 7 {
		return Period{p.From.AddDate(0, 0, -days), p.To.AddDate(0, 0, -days)}
	}
	months := 12*(last.Year-from.Year) + int(last.Month-from.Month) + 1
	return Period{p.From.AddDate(0, -months, 0), sla.DateOf(p.To).AddMonths(-months).Midnight(p.To.Location())}
}

// Time groups by whichever step fits the period.
const Time = "time"

var steps = []string{Time, "day", "week", "month", "quarter", "year"}

// IsStep reports whether a name groups by time.
func IsStep(by string) bool { return slices.Contains(steps, by) }

func floor(at time.Time, step string) time.Time {
	year, month, day := at.Date()
	switch step {
	case "week":
		day -= (int(at.Weekday()) + 6) % 7
	case "month":
		day = 1
	case "quarter":
		month, day = month-(month-1)%3, 1
	case "year":
		month, day = 1, 1
	}
	date := sla.DateOf(time.Date(year, month, day, 0, 0, 0, 0, time.UTC))
	return sla.Always(at.Location()).At(date, 0) // in some zones a midnight is left out
}

// Part is one step of a period, cut to it.
type Part struct {
	Period
	Key string // 2026-03-09, 2026-W11, 2026-03, 2026-Q1, 2026
}

const partsMax = 5000

// Parts divides a period that has a beginning. Faults: fault.Invalid, for more than 5,000.
func (p Period) Parts(step string) (parts []Part, err error) {
	if step == Time {
		longest := []float64{15, 100, 400, 1200} // days that still take each step
		fitting, _ := slices.BinarySearch(longest, p.To.Sub(p.From).Hours()/24)
		step = steps[1+fitting]
	}
	// So many days on from the beginning of a step lie well within the next, however the clocks change.
	days := map[string]int{"day": 1, "week": 7, "month": 32, "quarter": 93, "year": 367}[step]
	for from := p.From; from.Before(p.To); from = parts[len(parts)-1].To {
		if len(parts) == partsMax {
			return nil, fault.New(fault.Invalid, "figure.Parts", "That would be more than 5,000 rows. Take a shorter period, or group by month.")
		}
		next := floor(floor(from, step).Add(time.Duration(24*days+12)*time.Hour), step)
		parts = append(parts, Part{Period{from, slices.MinFunc([]time.Time{next, p.To}, time.Time.Compare)}, keyOfStep(from, step)})
	}
	return parts, nil
}

func keyOfStep(at time.Time, step string) string {
	switch year, week := at.ISOWeek(); step {
	case "week":
		return fmt.Sprintf("%d-W%02d", year, week)
	case "quarter":
		return fmt.Sprintf("%d-Q%d", at.Year(), (at.Month()+2)/3)
	}
	return at.Format(map[string]string{"day": time.DateOnly, "month": "2006-01", "year": "2006"}[step])
}
