package reporting

import (
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/service/recurrence"
)

// schedules returns the choices of FieldSchedule. Saved reports hold the weekly and the monthly one under either of two keys.
func schedules() []record.Choice {
	return []record.Choice{
		{Key: "last_week", Label: "Every Monday"},
		{Key: "last_month", Label: "On the first of each month"},
		{Key: "daily", Label: "Every day"},
		{Key: "weekly", Label: "Every week on Monday"},
		{Key: "monthly", Label: "Every month on the first"},
		{Key: "quarterly", Label: "On the first of each quarter"},
	}
}

var periodBySchedule = map[string]string{
	"daily": "today", "last_week": "last_week", "weekly": "last_week", "last_month": "last_month", "monthly": "last_month",
	"quarterly": "last_quarter",
}

// SchedulePeriod returns the named period for which a saved report is generated once, or "" if the report is not scheduled.
func SchedulePeriod(report *record.State) string { return periodBySchedule[report.Text(FieldSchedule)] }

var recurrenceByPeriod = map[string]recurrence.Recurrence{
	"today": {Every: "day"}, "last_week": {Every: "week", Days: []string{"monday"}},
	"last_month": {Every: "month"}, "last_quarter": {Every: "month", Interval: 3},
}

// IssueDay returns the date that identifies the latest issue of a report with a SchedulePeriod, or "" if it is not scheduled. That is the
// day after its period, so tomorrow for a daily report.
func IssueDay(period string, now time.Time) string {
	if period == "today" {
		now = now.AddDate(0, 0, 1)
	}
	issues := recurrenceByPeriod[period].Between(now.AddDate(0, -4, 0), now.Add(time.Nanosecond))
	if len(issues) == 0 {
		return ""
	}
	return issues[len(issues)-1].Format(time.DateOnly)
}
