package sla

import (
	"maps"
	"slices"
	"time"
)

// Adaptation adapts a calendar to a place.
type Adaptation struct {
	Zone     *time.Location // nil keeps the calendar's
	Holidays []Exception    // they give way to the calendar's own dates
	// WeekOnly leaves out the calendar's own dates and closures, which were meant for another place.
	WeekOnly bool
}

// Variant returns the calendar adapted to a place. It calls adapt only the first time that it sees a key.
func (c *Calendar) Variant(key any, adapt func() Adaptation) *Calendar {
	if known, found := c.variants.Load(key); found {
		return known.(*Calendar)
	}
	to := adapt()
	variant := &Calendar{rules: c.rules, exceptions: map[Date]Exception{}}
	for _, holiday := range to.Holidays {
		variant.exceptions[holiday.Date] = holiday
	}
	if to.Zone != nil {
		variant.rules.Zone = to.Zone
	}
	if to.WeekOnly {
		variant.rules.Closures = nil
	} else {
		maps.Copy(variant.exceptions, c.exceptions)
	}
	known, _ := c.variants.LoadOrStore(key, variant)
	return known.(*Calendar)
}

// IsAlwaysOpen reports whether the calendar's weekly hours leave no gap.
func (c *Calendar) IsAlwaysOpen() bool {
	return c == nil || !slices.ContainsFunc(c.rules.Week[:], func(day []Window) bool {
		return len(day) != 1 || day[0].Close-day[0].Open != secondsPerDay
	})
}
