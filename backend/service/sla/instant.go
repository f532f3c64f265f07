package sla

import (
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// The range of accepted years. Time zone rules are meaningless outside it.
const (
	firstYear = 1970
	lastYear  = 2999
)

// ParseInstant parses a time such as 2026-03-10T10:00 or 2026-03-10T10:00:00+01:00. A time without an offset is a wall-clock time in
// zone. If daylight saving skips or repeats it, the result is the moment of the switch or the first occurrence, and warning says so.
func ParseInstant(text string, zone *time.Location) (at time.Time, warning i18n.Text, err error) {
	written := strings.Replace(strings.TrimSpace(text), " ", "T", 1)
	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04Z07:00"} {
		if at, err = time.Parse(layout, written); err == nil {
			return checkYearRange(text, at, i18n.Text{})
		}
	}
	for _, layout := range []string{"2006-01-02T15:04:05", "2006-01-02T15:04"} {
		if shown, parseErr := time.Parse(layout, written); parseErr == nil {
			at, warning = resolveWallTime(shown, zone)
			return checkYearRange(text, at, warning)
		}
	}
	return time.Time{}, i18n.Text{}, fault.New(fault.Invalid, "sla.ReadInstant",
		i18n.T("sla.invalidTime", "“{{.text}}” is not a time like 2026-03-10T10:00 or 2026-03-10T10:00:00+01:00.", "text", text))
}

// checkYearRange rejects a time outside the accepted years. Otherwise it returns the time truncated to seconds, and the warning
// unchanged.
func checkYearRange(text string, at time.Time, warning i18n.Text) (time.Time, i18n.Text, error) {
	if year := at.Year(); year < firstYear || year > lastYear {
		return time.Time{}, i18n.Text{}, fault.New(
			fault.Invalid, "sla.ReadInstant",
			i18n.T(
				"sla.yearOutOfRange", "“{{.text}}” is outside the years {{.first}} to {{.last}}.", "text", text, "first", firstYear, "last",
				lastYear,
			),
		)
	}
	return at.Truncate(time.Second), warning, nil
}

// resolveWallTime returns the instant of a wall-clock time in zone, with a warning if that time is skipped or repeated.
func resolveWallTime(shown time.Time, zone *time.Location) (at time.Time, warning i18n.Text) {
	hour, minute, second := shown.Clock()
	at = DateOf(shown).at(hour*60*60+minute*60+second, zone)
	written, taken := shown.Format("2006-01-02 15:04"), at.Format(time.RFC3339)
	if !wallClock(at).Equal(shown) {
		return at, i18n.T(
			"sla.timeSkipped", "In {{.zone}}, {{.time}} does not exist because the clocks go forward. {{.used}} is used instead.", "zone",
			zone.String(), "time", written, "used", taken,
		)
	}
	_, end := at.ZoneBounds()
	if end.IsZero() {
		return at, i18n.Text{}
	}
	_, before := at.Zone()
	_, after := end.Zone()
	again := at.Add(time.Duration(before-after) * time.Second)
	if !again.Before(end) && before != after {
		return at, i18n.T(
			"sla.timeRepeated",
			"In {{.zone}}, {{.time}} occurs twice because the clocks go back. The first occurrence, {{.used}}, is used. Enter {{.second}} for the second.",
			"zone", zone.String(), "time", written, "used", taken, "second", again.In(zone).Format(time.RFC3339),
		)
	}
	return at, i18n.Text{}
}
