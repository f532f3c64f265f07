package metrics

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/sla"
)

// Period is the interval [From, To), in the time zone that defines its days. A zero From means that it has no lower bound.
type Period struct{ From, To time.Time }

// Periods returns the named periods.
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

// NamedPeriod returns the period for a key such as "7d" or "last_month", as of now and in its time zone. An unknown key is fault.Invalid.
func NamedPeriod(key string, now time.Time) (Period, error) {
	tomorrow, month, week := startOfInterval(now, "day").AddDate(0, 0, 1), startOfInterval(now, "month"), startOfInterval(now, "week")
	days := func(n int) Period { return Period{tomorrow.AddDate(0, 0, -n), tomorrow} }
	all := map[string]Period{
		"today": days(1), "7d": days(7), "30d": days(30), "90d": days(90), "last_week": {week.AddDate(0, 0, -7), week},
		"last_month": {month.AddDate(0, -1, 0), month}, "month": {month, tomorrow}, "12m": {month.AddDate(0, -11, 0), tomorrow},
		"all": {To: tomorrow},
	}
	if period, known := all[key]; known {
		return period, nil
	}
	return Period{}, fault.New(
		fault.Invalid, "figure.PeriodCalled",
		i18n.T(
			"metrics.unknownPeriod", "There is no period called “{{.name}}”. Available periods: {{.known}}.", "name", key, "known",
			strings.Join(slices.Sorted(maps.Keys(all)), ", "),
		),
	)
}

// Previous returns the period to compare with. If the period starts on the first of a month and is longer than a week, that is the same
// days of the preceding months. Otherwise it is the same number of days immediately before.
func (p Period) Previous() Period {
	from, last := sla.DateOf(p.From), sla.DateOf(p.To.Add(-time.Millisecond))
	days := from.DaysUntil(last) + 1
	if from.Day > 1 || days <= 7 {
		return Period{p.From.AddDate(0, 0, -days), p.To.AddDate(0, 0, -days)}
	}
	months := 12*(last.Year-from.Year) + int(last.Month-from.Month) + 1
	return Period{p.From.AddDate(0, -months, 0), sla.DateOf(p.To).AddMonths(-months).Midnight(p.To.Location())}
}

// Time groups by the interval that suits the length of the period.
const Time = "time"

var intervals = []string{Time, "day", "week", "month", "quarter", "year"}

// IsInterval reports whether a grouping is by time and not by a dimension.
func IsInterval(by string) bool { return slices.Contains(intervals, by) }

// startOfInterval returns the start of the day, week, month, quarter or year that contains at. Weeks start on Monday.
func startOfInterval(at time.Time, interval string) time.Time {
	year, month, day := at.Date()
	switch interval {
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
	return sla.AlwaysOpen(at.Location()).At(date, 0) // some zones skip midnight when daylight saving time begins
}

// Bucket is one interval of a period, clipped to that period.
type Bucket struct {
	Period
	Key string // 2026-03-09, 2026-W11, 2026-03, 2026-Q1, 2026
}

const bucketsMax = 5000

// Buckets divides a period that has a lower bound into intervals. It fails with fault.Invalid if there would be more than 5,000.
func (p Period) Buckets(interval string) (buckets []Bucket, err error) {
	if interval == Time {
		longest := []float64{15, 100, 400, 1200} // the longest period, in days, for which each interval is used
		fitting, _ := slices.BinarySearch(longest, p.To.Sub(p.From).Hours()/24)
		interval = intervals[1+fitting]
	}
	// Adding this many days to the start of an interval lands safely inside the next one, despite daylight saving time.
	days := map[string]int{"day": 1, "week": 7, "month": 32, "quarter": 93, "year": 367}[interval]
	for from := p.From; from.Before(p.To); from = buckets[len(buckets)-1].To {
		if len(buckets) == bucketsMax {
			return nil, fault.New(
				fault.Invalid, "figure.Parts",
				i18n.T("metrics.tooManyRows", "The report would have more than 5,000 rows. Choose a shorter period or group by month."),
			)
		}
		next := startOfInterval(startOfInterval(from, interval).Add(time.Duration(24*days+12)*time.Hour), interval)
		buckets = append(buckets, Bucket{
			Period{from, slices.MinFunc([]time.Time{next, p.To}, time.Time.Compare)}, bucketKey(from, interval),
		})
	}
	return buckets, nil
}

// bucketKey returns the row key of the interval that contains at, such as 2026-03-09, 2026-W11, 2026-03, 2026-Q1 or 2026.
func bucketKey(at time.Time, interval string) string {
	switch year, week := at.ISOWeek(); interval {
	case "week":
		return fmt.Sprintf("%d-W%02d", year, week)
	case "quarter":
		return fmt.Sprintf("%d-Q%d", at.Year(), (at.Month()+2)/3)
	}
	return at.Format(map[string]string{"day": time.DateOnly, "month": "2006-01", "year": "2006"}[interval])
}
