package sla

import (
	"slices"
	"time"
)

// A date without a time, such as a purchase date, is stored as an instant: midnight in the zone of whoever wrote it. That zone is not
// stored, but the instant reveals it, because UTC offsets from -10:00 to +13:45 span less than a day. Each date therefore owns a window of
// 24 hours that is the same for all readers. frontend/src/lib/dateOnly.ts applies the same rule.
const (
	// defaultLead is how long before midnight UTC a date's window opens.
	defaultLead = 13*time.Hour + 45*time.Minute
	// Midnights at -11:00 and +14:00 coincide with those at +13:00 and -10:00 on another date. Readers there assume their own zone.
	samoaLead, kiritimatiLead = 12*time.Hour + 45*time.Minute, 14 * time.Hour
	// easternmost is the largest UTC offset whose midnight is stored as it is.
	easternmost = 11 * time.Hour
)

// windowLead returns how long before a date's midnight UTC its window opens. A date-only field stores an instant, and any instant in that
// 24-hour window is read as the date. The result is defaultLead, unless the reader's zone is then at UTC-11:00 or UTC+14:00.
func windowLead(at time.Time, zone *time.Location) time.Duration {
	_, seconds := at.In(zone).Zone()
	switch offset := time.Duration(seconds) * time.Second; {
	case offset <= -11*time.Hour:
		return samoaLead
	case offset >= 14*time.Hour:
		return kiritimatiLead
	}
	return defaultLead
}

// DateFromStored returns the date that the stored value of a date-only field stands for. The reader's zone matters only at -11:00 and
// +14:00.
func DateFromStored(t time.Time, zone *time.Location) Date {
	return DateOf(t.UTC().Add(windowLead(t, zone)))
}

// WindowStart returns the earliest stored value that stands for the date. Releases have stored a date as different instants,
// so each date is read from a 24-hour window. It begins windowLead before midnight UTC. Filters on date-only fields compare with it.
func (d Date) WindowStart(zone *time.Location) time.Time {
	return d.utcMidnight().Add(-windowLead(d.utcMidnight(), zone))
}

// Stored returns the value to store for the date in a date-only field: its midnight in the site's zone.
// Near the date line the value moves by up to three hours, so that readers in every zone get the same date and it is never noon UTC.
func (d Date) Stored(zone *time.Location) time.Time {
	offset := d.utcMidnight().Sub(d.Midnight(zone))
	return d.utcMidnight().Add(-min(max(offset, -9*time.Hour-30*time.Minute), easternmost)).In(zone)
}

// StoredFrom returns the value to store when a client sends an instant for a date-only field. An instant with an offset means the date
// written in it. One in UTC is kept if it is midnight somewhere; otherwise it means the date on which it falls at the site.
// Noon UTC, which scripts send in order to be safe in every zone, counts as a midnight only at a site near the date line.
func StoredFrom(at time.Time, site *time.Location) time.Time {
	if _, offset := at.Zone(); offset != 0 {
		return DateOf(at).Stored(at.Location())
	}
	_, siteOffset := at.In(site).Zone()
	if at.Equal(DateOf(at).utcMidnight().Add(12*time.Hour)) && time.Duration(siteOffset)*time.Second <= easternmost {
		return DateOf(at).Stored(site)
	}
	if isMidnightSomewhere(at) {
		return at
	}
	return DateOf(at.In(site)).Stored(site)
}

// fractionalMidnights are the times in UTC at which a day begins in the zones whose offset is not a whole number of hours.
var fractionalMidnights = []string{
	"02:30", "03:30", "09:30", "10:15", "11:15", "13:30", "14:30", "15:15", "17:30", "18:15", "18:30", "19:30", "20:30",
}

// isMidnightSomewhere reports whether an instant is exactly midnight in some time zone.
func isMidnightSomewhere(at time.Time) bool {
	return at.Equal(at.Truncate(time.Minute)) && (at.Minute() == 0 || slices.Contains(fractionalMidnights, at.UTC().Format("15:04")))
}
