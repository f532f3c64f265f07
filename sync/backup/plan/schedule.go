// Package plan holds the rules of scheduled backups: when one is due, what it is called, and which ones are kept.
package plan

import (
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Schedule is a set of times of day.
type Schedule struct{ hour, minute, everyHours int }

// ParseSchedule returns the schedule that includes the time of day at, such as "02:00", and repeats after everyHours.
func ParseSchedule(at string, everyHours int) (Schedule, error) {
	const op = "plan.ParseSchedule"
	start, err := time.Parse("15:04", at)
	if err != nil {
		return Schedule{}, fault.New(fault.Invalid, op, i18n.T(
			"backup.invalidTime", "“{{.time}}” is not a time of day. Enter one such as 02:00 or 18:30.", "time", at,
		))
	}
	if everyHours < 1 || 24%everyHours != 0 {
		return Schedule{}, fault.New(fault.Invalid, op, i18n.T(
			"backup.invalidInterval", "The interval between backups must be 1, 2, 3, 4, 6, 8, 12 or 24 hours.",
		))
	}
	return Schedule{start.Hour(), start.Minute(), everyHours}, nil
}

// Progress is what the schedule needs to know of earlier runs.
type Progress struct {
	LastAttempt time.Time `json:"lastAttempt"`
	Failures    int       `json:"failures"` // attempts in a row that failed or were interrupted
}

const firstRetryDelay, maxRetryDelay = 5 * time.Minute, time.Hour

// Due returns when the next backup should start, by the clocks of now's time zone. If runs were missed, that is in the past.
func (s Schedule) Due(p Progress, now time.Time) time.Time {
	if p.LastAttempt.IsZero() || p.LastAttempt.After(now) { // a clock that was ahead must not suspend the backups
		return now
	}
	if p.Failures > 0 {
		return p.LastAttempt.Add(min(firstRetryDelay<<min(p.Failures-1, 8), maxRetryDelay))
	}
	year, month, day := p.LastAttempt.In(now.Location()).Date()
	for hour := s.hour % s.everyHours; ; hour += s.everyHours {
		if next := time.Date(year, month, day, hour, s.minute, 0, 0, now.Location()); next.After(p.LastAttempt) {
			return next
		}
	}
}
