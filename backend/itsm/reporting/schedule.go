package reporting

import (
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/service/recurrence"
)

// schedules returns the choices of FieldSchedule. Two of them exist under two keys; DeriveSchedule says why.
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

// legacyMetrics are the values of FieldMetric that release 0.2 can compute. The empty one is the service report.
var legacyMetrics = []string{
	"", "availability", "backlog", "cancelled", "change_success", "charge", "cost", "created", "due_today", "first_contact",
	"first_response", "first_response_open", "nps", "performance", "reassigned", "reopened", "resolution", "resolution_open", "resolved",
	"satisfaction", "sla",
}

// DeriveSchedule hides the schedule of a report from leaders that would generate it incorrectly. Release 0.2 ignores the fields that it
// does not know, and stops generating all reports at an unknown metric. It skips a report whose schedule is not the name of a period, so
// such a report gets the equivalent key that is not one.
func DeriveSchedule(value func(field string) record.Value) map[string]record.Value {
	equivalent := map[string]string{"last_week": "weekly", "last_month": "monthly"}[value(FieldSchedule).AsText()]
	isSet := func(field record.Definition) bool { return len(value(field.Name)) > 0 }
	hasSections := value(FieldMetric).AsText() == "" && slices.Contains([]string{"service", "customer"}, value(FieldGroupBy).AsText())
	isLegacy := slices.Contains(legacyMetrics, value(FieldMetric).AsText()) && value(FieldStatistic).AsText() != statisticSum &&
		!hasSections && !slices.ContainsFunc(builderFields(), isSet)
	if equivalent == "" || isLegacy {
		return nil
	}
	return map[string]record.Value{FieldSchedule: record.Text(equivalent)}
}
