// Package sla computes SLA clocks on business calendars: when a target is due, how much business time has passed, whether it was
// breached, and why. It also provides the Date type and the encoding of date-only fields.
//
// The package is pure: times and calendars go in, and times and an explanation come out. "Open time" is the business time during which
// a calendar is open.
package sla

import (
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

const secondsPerDay = 24 * 60 * 60

// Window is the opening period [Open, Close), in seconds of the local day. Close may extend into the next day.
type Window struct {
	Open, Close int
}

// Exception replaces the windows that start on one date; no windows means closed.
type Exception struct {
	Date    Date
	Name    string
	Windows []Window
}

// YearDay is a day that recurs every year.
type YearDay struct {
	Month time.Month
	Day   int
}

// Closure closes the days from From to To inclusive every year. It may span New Year.
type Closure struct {
	From, To YearDay
	Name     string
}

// Rules define a calendar. An exception for a date overrides a yearly closure, which overrides the weekly hours.
type Rules struct {
	Key        string
	Label      string
	Zone       *time.Location
	Week       [7][]Window // by time.Weekday
	Exceptions []Exception
	Closures   []Closure
}

// Calendar is a business calendar. It is immutable and safe for concurrent use. A nil Calendar is always open, in UTC.
type Calendar struct {
	rules      Rules
	exceptions map[Date]Exception
	instants   sync.Map // caches wallTime to time.Time, because time zone lookups dominate the cost
	tables     sync.Map // caches the Unix time at which a period starts to its *openTimeTable
	variants   sync.Map // caches a key to the *Calendar that Variant returned for it
}

// wallTime is a time of day on a date, in the calendar's zone.
type wallTime struct {
	date    Date
	seconds int
}

// cachedAt returns the instant of a time of day, in seconds since midnight, on a date in the calendar's zone, and caches it. Use it only
// for opening and closing times; caching arbitrary times would fill the memory.
func (c *Calendar) cachedAt(d Date, seconds int) time.Time {
	key := wallTime{d, seconds}
	if known, found := c.instants.Load(key); found {
		return known.(time.Time)
	}
	t := d.at(seconds, c.rules.Zone)
	c.instants.Store(key, t)
	return t
}

// AlwaysOpen returns a 24×7 calendar in the given zone.
func AlwaysOpen(zone *time.Location) *Calendar {
	c := &Calendar{rules: Rules{Zone: zone}}
	for day := range c.rules.Week {
		c.rules.Week[day] = []Window{{Close: 24 * 60 * 60}}
	}
	return c
}

// NewCalendar validates the rules and returns their calendar. Errors have the code fault.Invalid.
func NewCalendar(r Rules) (*Calendar, error) {
	const op = "sla.NewCalendar"
	if r.Zone == nil {
		return nil, fault.New(fault.Invalid, op, i18n.T("sla.zoneMissing", "The calendar needs a time zone, such as Europe/Berlin."))
	}
	c := &Calendar{rules: r, exceptions: map[Date]Exception{}}
	for day := range r.Week {
		sorted, err := sortWindows(r.Week[day])
		if err != nil {
			return nil, err
		}
		c.rules.Week[day] = sorted
	}
	for _, e := range r.Exceptions {
		if _, twice := c.exceptions[e.Date]; twice {
			return nil, fault.New(
				fault.Invalid, op, i18n.T("sla.duplicateException", "The calendar has two exceptions for {{.date}}.", "date", e.Date),
			)
		}
		sorted, err := sortWindows(e.Windows)
		if err != nil {
			return nil, err
		}
		c.exceptions[e.Date] = Exception{e.Date, exceptionName(e), sorted}
	}
	if !c.isEverOpen() {
		return nil, fault.New(
			fault.Invalid, op,
			i18n.T(
				"sla.neverOpen", "The calendar is never open. Add business hours to at least one weekday that no annual closure covers.",
			),
		)
	}
	return c, nil
}

// The names of exceptions that have none of their own.
const (
	unnamedClosedDay = "closed"
	unnamedOpenDay   = "other hours"
)

// exceptionName returns the name of a holiday or other date with exceptional hours. If it has none, it returns a generic name for a closed
// or an open day.
func exceptionName(e Exception) string {
	switch {
	case e.Name != "":
		return e.Name
	case len(e.Windows) == 0:
		return unnamedClosedDay
	}
	return unnamedOpenDay
}

// sortWindows returns a sorted copy of the opening periods of one day. It fails with fault.Invalid if one is invalid or two overlap.
func sortWindows(windows []Window) ([]Window, error) {
	sorted := slices.Clone(windows)
	slices.SortFunc(sorted, func(a, b Window) int { return a.Open - b.Open })
	for i, w := range sorted {
		if w.Open < 0 || w.Open >= secondsPerDay || w.Close <= w.Open || w.Close > w.Open+secondsPerDay {
			return nil, fault.New(
				fault.Invalid, "sla.NewCalendar",
				i18n.T("sla.invalidWindow", "Business hours must start before they end and last at most one day."),
			)
		}
		if i > 0 && w.Open < sorted[i-1].Close {
			return nil, fault.New(
				fault.Invalid, "sla.NewCalendar", i18n.T("sla.windowsOverlap", "Two time ranges on the same day overlap."),
			)
		}
	}
	return sorted, nil
}

// isEverOpen reports whether some weekday has business hours and some day of the year is outside the yearly closures. That is enough,
// because every day of the year falls on every weekday within a few years. Exceptions for single dates are ignored.
func (c *Calendar) isEverOpen() bool {
	if !slices.ContainsFunc(c.rules.Week[:], func(w []Window) bool { return len(w) > 0 }) {
		return false
	}
	const plainYear = 2025
	for day := (Date{plainYear, time.January, 1}); day.Year == plainYear; day = day.Add(1) {
		if _, closed := c.closureOn(day); !closed {
			return true
		}
	}
	return false
}

// Key returns the calendar's key, or "always" for the nil calendar.
func (c *Calendar) Key() string {
	if c == nil {
		return "always"
	}
	return c.rules.Key
}

// Label returns the calendar's display name.
func (c *Calendar) Label() string {
	if c == nil {
		return "24 hours a day, every day"
	}
	return c.rules.Label
}

// Zone returns the calendar's time zone.
func (c *Calendar) Zone() *time.Location {
	if c == nil {
		return time.UTC
	}
	return c.rules.Zone
}

// windowsOn returns the windows that start on a date, and the name of the exception or closure that applies, if any. A holiday on a day
// that is closed every week is not reported.
func (c *Calendar) windowsOn(d Date) (windows []Window, special string) {
	weekly := c.rules.Week[d.Weekday()]
	if e, found := c.exceptions[d]; found {
		windows, special = e.Windows, e.Name
	} else if closure, closed := c.closureOn(d); closed {
		special = closure.Name
	} else {
		return weekly, ""
	}
	if len(windows) == 0 && len(weekly) == 0 {
		return nil, ""
	}
	return windows, special
}

// Holiday returns why a normally open date is closed, or "" if it is not.
func (c *Calendar) Holiday(d Date) string {
	if c == nil {
		return ""
	}
	if windows, name := c.windowsOn(d); len(windows) == 0 {
		return name
	}
	return ""
}

// closureOn returns the first yearly closure that covers a date, or false if there is none.
func (c *Calendar) closureOn(d Date) (Closure, bool) {
	today := YearDay{d.Month, d.Day}
	for _, closure := range c.rules.Closures {
		afterFrom, beforeTo := !today.before(closure.From), !closure.To.before(today)
		wraps := closure.To.before(closure.From)
		if (afterFrom && beforeTo) || (wraps && (afterFrom || beforeTo)) {
			return closure, true
		}
	}
	return Closure{}, false
}

func (y YearDay) before(other YearDay) bool {
	return y.Month < other.Month || (y.Month == other.Month && y.Day < other.Day)
}

// OpensOn reports whether the calendar opens on a date.
func (c *Calendar) OpensOn(d Date) bool {
	if c == nil {
		return true
	}
	windows, _ := c.windowsOn(d)
	return len(windows) > 0
}

// At returns the instant of a time of day, in seconds since midnight, on a date. A time skipped by daylight saving maps to the moment
// of the switch; a repeated time maps to its first occurrence.
func (c *Calendar) At(d Date, seconds int) time.Time { return d.at(seconds, c.Zone()) }
