package store

import (
	"context"
	"sync"
	"time"
)

// scanTracker counts the running scans of all records.
type scanTracker struct {
	mu      sync.Mutex
	running int
	idle    chan struct{} // closed when the last one ends
}

// begin registers a running scan.
func (t *scanTracker) begin() {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.running == 0 {
		t.idle = make(chan struct{})
	}
	t.running++
}

// end unregisters a scan, and wakes the waiters if it was the last.
func (t *scanTracker) end() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.running--
	if t.running == 0 {
		close(t.idle)
	}
}

// wait blocks until no scan is running, maxWait has elapsed or ctx is done.
func (t *scanTracker) wait(ctx context.Context, maxWait time.Duration) {
	t.mu.Lock()
	idle, running := t.idle, t.running
	t.mu.Unlock()
	if running == 0 {
		return
	}
	timeout := time.NewTimer(maxWait)
	defer timeout.Stop()
	select {
	case <-idle:
	case <-timeout.C:
	case <-ctx.Done():
	}
}
