package scheduler

import (
	"context"
	"time"
)

// Timers is the scheduler's source of delays. Tests supply their own to decide when jobs run.
type Timers interface {
	// After is like time.After.
	After(d time.Duration) <-chan time.Time
	// Tick is like time.Tick.
	Tick(d time.Duration) <-chan time.Time
}

type systemTimers struct{}

func (systemTimers) After(d time.Duration) <-chan time.Time { return time.After(d) }
func (systemTimers) Tick(d time.Duration) <-chan time.Time  { return time.Tick(d) }

// Sleep waits in real time. It returns false if ctx has ended.
func Sleep(ctx context.Context, d time.Duration) bool { return wait(ctx, time.After(d)) }

func wait(ctx context.Context, timer <-chan time.Time) bool {
	select {
	case <-ctx.Done():
	case <-timer:
	}
	return ctx.Err() == nil
}

// Signal sends on a buffered channel, such as Job.Wake, unless a signal is waiting there already.
func Signal(wake chan<- struct{}) {
	select {
	case wake <- struct{}{}:
	default:
	}
}
