package apptest

import (
	"sync/atomic"
	"time"
)

// Clock is a wall clock that a test can advance. It is safe for concurrent use.
type Clock struct {
	base   func() time.Time
	offset atomic.Int64 // nanoseconds
}

// newClock returns a clock that follows real time or, if the options freeze it, stands at their start time or at the present.
func (o options) newClock() *Clock {
	if !o.frozen {
		return &Clock{base: time.Now}
	}
	start := o.start
	if start.IsZero() {
		start = time.Now()
	}
	start = start.Truncate(time.Millisecond).UTC() // records store milliseconds
	return &Clock{base: func() time.Time { return start }}
}

// Now returns the clock's time. A frozen clock returns it in UTC.
func (c *Clock) Now() time.Time { return c.base().Add(time.Duration(c.offset.Load())) }

// Advance moves the clock forward. It runs no jobs; see [App.RunJobs].
func (c *Clock) Advance(d time.Duration) { c.offset.Add(int64(d)) }

// AdvanceDays moves the clock forward by whole days of 24 hours.
func (c *Clock) AdvanceDays(days int) { c.Advance(time.Duration(days) * 24 * time.Hour) }

// AdvanceTo moves the clock forward to the given time.
func (c *Clock) AdvanceTo(to time.Time) { c.Advance(to.Sub(c.Now())) }

// Day returns midnight UTC of the day that is offset days from today, formatted as the API expects the value of a date field.
func (c *Clock) Day(offset int) string {
	return c.Now().UTC().AddDate(0, 0, offset).Format(time.DateOnly) + "T00:00:00Z"
}

// pollInterval shortens the wait for mail, webhooks and notifications, whose jobs poll in real time.
const pollInterval = 100 * time.Millisecond

// manualTimers never ticks, so however long a test takes, periodic jobs run only at the start and in [App.RunJobs].
type manualTimers struct{}

// After waits in real time, like time.After. Advancing the test clock does not affect it.
func (manualTimers) After(d time.Duration) <-chan time.Time { return time.After(d) }

// Tick returns a nil channel, which never fires, so that periodic jobs do not repeat on their own during a test.
func (manualTimers) Tick(time.Duration) <-chan time.Time { return nil }
