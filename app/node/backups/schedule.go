package backups

import (
	"cmp"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/service/recurrence"
)

// parseSchedule returns the schedule that includes the time of day at, such as "02:00", and repeats after everyHours.
func parseSchedule(at string, everyHours int) (when recurrence.Recurrence, err error) {
	const op = "plan.ParseSchedule"
	start, err := time.Parse("15:04", at)
	if err != nil {
		return when, fault.New(fault.Invalid, op, i18n.T(
			"backup.invalidTime", "“{{.time}}” is not a time of day. Enter one such as 02:00 or 18:30.", "time", at,
		))
	}
	if everyHours < 1 || 24%everyHours != 0 {
		return when, fault.New(fault.Invalid, op, i18n.T(
			"backup.invalidInterval", "The interval between backups must be 1, 2, 3, 4, 6, 8, 12 or 24 hours.",
		))
	}
	return recurrence.Recurrence{Every: "day", Seconds: start.Hour()*3600 + start.Minute()*60, EveryHours: everyHours}, nil
}

// progress is what the schedule needs to know of earlier runs.
type progress struct {
	LastAttempt time.Time `json:"lastAttempt"`
	Failures    int       `json:"failures"` // attempts in a row that failed or were interrupted
}

const firstRetryDelay, maxRetryDelay = 5 * time.Minute, time.Hour

// due returns when the next backup should start, by the clocks of now's time zone. If runs were missed, that is in the past.
func (p progress) due(when recurrence.Recurrence, now time.Time) time.Time {
	if p.LastAttempt.IsZero() || p.LastAttempt.After(now) { // a clock that was ahead must not suspend the backups
		return now
	}
	if p.Failures > 0 {
		return p.LastAttempt.Add(min(firstRetryDelay<<min(p.Failures-1, 8), maxRetryDelay))
	}
	// Three days contain a run even if the zone skips a day.
	return cmp.Or(when.Between(p.LastAttempt, p.LastAttempt.In(now.Location()).AddDate(0, 0, 3))...)
}
