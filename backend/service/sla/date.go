package sla

import (
	"fmt"
	"time"
)

// Date is a calendar date without a time zone.
type Date struct {
	Year  int
	Month time.Month
	Day   int
}

// DateOf returns the date of t in its own location.
func DateOf(t time.Time) Date {
	y, m, d := t.Date()
	return Date{y, m, d}
}

// ParseDate parses a date such as "2026-04-03".
func ParseDate(text string) (Date, error) {
	t, err := time.Parse(time.DateOnly, text)
	if err != nil {
		return Date{}, fmt.Errorf("%q is not a date like 2026-04-03", text)
	}
	return DateOf(t), nil
}

// String formats the date as "2026-04-03".
func (d Date) String() string { return d.utcMidnight().Format(time.DateOnly) }

// Add moves the date by days.
func (d Date) Add(days int) Date { return DateOf(d.utcMidnight().AddDate(0, 0, days)) }

// AddMonths moves the date by months, clamping to the last day of a shorter month.
func (d Date) AddMonths(months int) Date {
	first := Date{d.Year, d.Month, 1}.utcMidnight().AddDate(0, months, 0)
	last := first.AddDate(0, 1, -1).Day()
	return Date{first.Year(), first.Month(), min(d.Day, last)}
}

// Midnight returns the instant at which the date begins in a zone.
func (d Date) Midnight(zone *time.Location) time.Time { return d.at(0, zone) }

// DaysUntil returns the number of days to other, which is negative if other is earlier.
func (d Date) DaysUntil(other Date) int {
	return int(other.utcMidnight().Sub(d.utcMidnight()).Hours() / 24)
}

// IsZero reports whether d is the zero value.
func (d Date) IsZero() bool { return d == Date{} }

// Before reports whether d is the earlier date.
func (d Date) Before(other Date) bool { return d.utcMidnight().Before(other.utcMidnight()) }

// Weekday returns the day of the week.
func (d Date) Weekday() time.Weekday { return d.utcMidnight().Weekday() }

func (d Date) utcMidnight() time.Time { return time.Date(d.Year, d.Month, d.Day, 0, 0, 0, 0, time.UTC) }

// at returns the instant of a wall-clock time on the date in zone; seconds may exceed a day. A time skipped by daylight saving maps to
// the moment of the switch; a repeated time maps to its first occurrence.
func (d Date) at(seconds int, zone *time.Location) time.Time {
	wanted := d.utcMidnight().Add(time.Duration(seconds) * time.Second)
	y, m, day := wanted.Date()
	h, min, s := wanted.Clock()
	t := time.Date(y, m, day, h, min, s, 0, zone)
	begin, end := t.ZoneBounds()
	if shown := wallClock(t); !shown.Equal(wanted) {
		if shown.After(wanted) {
			return begin
		}
		return end
	}
	if begin.IsZero() {
		return t
	}
	_, before := begin.Add(-time.Second).Zone()
	earlier := wanted.Add(-time.Duration(before) * time.Second)
	if earlier.Before(begin) && earlier.Before(t) {
		return earlier.In(zone)
	}
	return t
}

// wallClock returns the wall-clock reading of t, as if it were UTC.
func wallClock(t time.Time) time.Time {
	y, m, d := t.Date()
	h, min, s := t.Clock()
	return time.Date(y, m, d, h, min, s, 0, time.UTC)
}
