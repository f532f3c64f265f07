package httpapi

import (
	"time"

	"holdfast/app/api"
	"holdfast/backend/engine/config"
	"holdfast/backend/itsm/change/changeconfig"
)

// UpcomingPeriods returns the next occurrences of a maintenance window or blackout, within a year and at most limit.
func UpcomingPeriods(loaded *config.Configuration, key string, now time.Time, limit int) []api.TimeSpan {
	next := []api.TimeSpan{}
	for _, period := range changeconfig.Rules(loaded).Periods {
		if period.Key != key {
			continue
		}
		for _, span := range period.Times.SpansBetween(now, now.AddDate(1, 0, 0)) {
			next = append(next, api.TimeSpan{From: span.From, To: span.To})
		}
	}
	return next[:min(len(next), limit)]
}
