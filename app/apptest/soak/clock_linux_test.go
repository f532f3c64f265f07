//holdfast:serial

package soak

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// fastClock is the wall clock of all devices. It runs in real time, and the test makes it skip ahead.
type fastClock struct{ offset atomic.Int64 }

func (c *fastClock) now() time.Time { return time.Now().Round(0).Add(time.Duration(c.offset.Load())) }

// advance moves the clock forward. It ignores a negative duration.
func (c *fastClock) advance(d time.Duration) { c.offset.Add(int64(max(d, 0))) }

// jobTimers implements scheduler.Timers on a fastClock. Like time.Ticker, it drops the ticks that were skipped.
type jobTimers struct {
	clock   *fastClock
	mu      sync.Mutex
	waiting []*jobTimer
}

type jobTimer struct {
	due    time.Time
	period time.Duration // zero if it fires once
	fired  chan time.Time
}

func (j *jobTimers) After(d time.Duration) <-chan time.Time { return j.add(d, 0) }
func (j *jobTimers) Tick(d time.Duration) <-chan time.Time  { return j.add(d, d) }

func (j *jobTimers) add(delay, period time.Duration) <-chan time.Time {
	j.mu.Lock()
	defer j.mu.Unlock()
	timer := &jobTimer{due: j.clock.now().Add(delay), period: period, fired: make(chan time.Time, 1)}
	j.waiting = append(j.waiting, timer)
	return timer.fired
}

// run fires the timers as they fall due, until ctx ends.
func (j *jobTimers) run(ctx context.Context) {
	for ticks := time.Tick(50 * time.Millisecond); ; {
		select {
		case <-ctx.Done():
			return
		case <-ticks:
			j.fireDue(j.clock.now())
		}
	}
}

func (j *jobTimers) fireDue(now time.Time) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.waiting = slices.DeleteFunc(j.waiting, func(timer *jobTimer) bool {
		if now.Before(timer.due) {
			return false
		}
		select {
		case timer.fired <- now:
		default:
		}
		if timer.period > 0 {
			timer.due = now.Add(timer.period - now.Sub(timer.due)%timer.period)
		}
		return timer.period == 0
	})
}
