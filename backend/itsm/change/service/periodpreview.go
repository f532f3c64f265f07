package service

import (
	"time"

	"holdfast/backend/engine/config"
	"holdfast/backend/itsm/change/changeconfig"
	"holdfast/backend/site"
)

// UpcomingPeriods returns the next occurrences of a maintenance window or blackout, within a year and at most limit.
func UpcomingPeriods(loaded *config.Configuration, key string, now time.Time, limit int) []site.TimeSpan {
	next := []site.TimeSpan{}
	for _, period := range changeconfig.Rules(loaded).Periods {
		if period.Key != key {
			continue
		}
		for _, span := range period.Times.SpansBetween(now, now.AddDate(1, 0, 0)) {
			next = append(next, site.TimeSpan{From: span.From, To: span.To})
		}
	}
	return next[:min(len(next), limit)]
}
