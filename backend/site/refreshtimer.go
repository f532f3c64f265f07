package site

import (
	"sync"
	"time"
)

// RefreshTimer holds the earliest time at which a response about tickets will change without any edit, as when a page or an SLA warning
// falls due. The program then sends a change event, because a hidden window's own timers can be a minute late. Clients fetch again, which
// sets the next time. The zero value is ready, and it is safe for concurrent use.
type RefreshTimer struct {
	mu  sync.Mutex
	due time.Time
}

// Set schedules the event that makes clients fetch again, unless an earlier one is scheduled. It ignores the zero time.
func (t *RefreshTimer) Set(at time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !at.IsZero() && (t.due.IsZero() || at.Before(t.due)) {
		t.due = at
	}
}

// TakeDue reports whether a refresh is scheduled at or before now. If so, it clears the schedule, so that each is reported once.
func (t *RefreshTimer) TakeDue(now time.Time) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.due.IsZero() || t.due.After(now) {
		return false
	}
	t.due = time.Time{}
	return true
}
