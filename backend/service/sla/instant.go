package sla

import (
	"strings"
	"time"

	"holdfast/backend/core/fault"
)

// The range of accepted years. Time zone rules are meaningless outside it.
const (
	firstYear = 1970
	lastYear  = 2999
)

// ParseInstant parses a time such as 2026-03-10T10:00 or 2026-03-10T10:00:00+01:00. A time without an offset is a wall-clock time in
// zone. If daylight saving skips or repeats it, the result is the moment of the switch or the first occurrence, and warning says so.
func ParseInstant(text string, zone *time.Location) (at time.Time, warning string, err error) {
	written := strings.Replace(strings.TrimSpace(text), " ", "T", 1)
	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04Z07:00"} {
		if at, err = time.Parse(layout, written); err == nil {
			return checkYearRange(text, at, "")
		}
	}
	for _, layout := range []string{"2006-01-02T15:04:05", "2006-01-02T15:04"} {
		if shown, parseErr := time.Parse(layout, written); parseErr == nil {
			at, warning = resolveWallTime(shown, zone)
			return checkYearRange(text, at, warning)
		}
	}
	return time.Time{}, "", fault.Newf(fault.Invalid, "sla.ReadInstant",
		"%q is not a time like 2026-03-10T10:00 or 2026-03-10T10:00:00+01:00.", text)
}

// checkYearRange rejects a time outside the accepted years. Otherwise it returns the time truncated to seconds, and the warning
// unchanged.
func checkYearRange(text string, at time.Time, warning string) (time.Time, string, error) {
	if year := at.Year(); year < firstYear || year > lastYear {
		return time.Time{}, "", fault.Newf(
			fault.Invalid, "sla.ReadInstant", "%q lies outside the years %d to %d.", text, firstYear, lastYear,
		)
	}
	return at.Truncate(time.Second), warning, nil
}

// resolveWallTime returns the instant of a wall-clock time in zone, with a warning if that time is skipped or repeated.
func resolveWallTime(shown time.Time, zone *time.Location) (at time.Time, warning string) {
	hour, minute, second := shown.Clock()
	at = DateOf(shown).at(hour*60*60+minute*60+second, zone)
	written, taken := shown.Format("2006-01-02 15:04"), at.Format(time.RFC3339)
	if !wallClock(at).Equal(shown) {
		return at, "The clocks of " + zone.String() + " go forward over " + written + ", so there is no such time; " + taken + " is taken."
	}
	_, end := at.ZoneBounds()
	if end.IsZero() {
		return at, ""
	}
	_, before := at.Zone()
	_, after := end.Zone()
	again := at.Add(time.Duration(before-after) * time.Second)
	if !again.Before(end) && before != after {
		return at, "The clocks of " + zone.String() + " show " + written + " twice; the first time is taken, " + taken +
			". Write " + again.In(zone).Format(time.RFC3339) + " for the second."
	}
	return at, ""
}
