package sla

import (
	"strings"
	"time"

	"holdfast/backend/core/fault"
)

// Years in which an instant may lie: beyond them no calendar's zone means anything.
const (
	firstYear = 1970
	lastYear  = 2999
)

// ReadInstant reads a time as people and programs write it, such as 2026-03-10T10:00 or 2026-03-10T10:00:00+01:00. One without an offset is what a clock of the
// zone shows; where the clocks change there may be no such time, or two. Then doubt says what was taken: the instant of the change, or the first of the two.
func ReadInstant(text string, zone *time.Location) (at time.Time, doubt string, err error) {
	written := strings.Replace(strings.TrimSpace(text), " ", "T", 1)
	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04Z07:00"} {
		if at, err = time.Parse(layout, written); err == nil {
			return inYears(text, at, "")
		}
	}
	for _, layout := range []string{"2006-01-02T15:04:05", "2006-01-02T15:04"} {
		if shown, wrong := time.Parse(layout, written); wrong == nil {
			at, doubt = local(shown, zone)
			return inYears(text, at, doubt)
		}
	}
	return time.Time{}, "", fault.Newf(fault.Invalid, "sla.ReadInstant",
		"%q is not a time like 2026-03-10T10:00 or 2026-03-10T10:00:00+01:00.", text)
}

func inYears(text string, at time.Time, doubt string) (time.Time, string, error) {
	if year := at.Year(); year < firstYear || year > lastYear {
		return time.Time{}, "", fault.Newf(fault.Invalid, "sla.ReadInstant", "%q lies outside the years %d to %d.", text, firstYear, lastYear)
	}
	return at.Truncate(time.Second), doubt, nil
}

// local gives the instant at which a clock of the zone shows a time, and what is doubtful about it.
func local(shown time.Time, zone *time.Location) (at time.Time, doubt string) {
	hour, minute, second := shown.Clock()
	at = DateOf(shown).at(hour*60*60+minute*60+second, zone)
	written, taken := shown.Format("2006-01-02 15:04"), at.Format(time.RFC3339)
	if !wall(at).Equal(shown) {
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
