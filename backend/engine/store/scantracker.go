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
func (w *scanTracker) begin() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.running == 0 {
		w.idle = make(chan struct{})
	}
	w.running++
}

// end unregisters a scan, and wakes the waiters if it was the last.
func (w *scanTracker) end() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.running--
	if w.running == 0 {
		close(w.idle)
	}
}

// wait blocks until no scan is running, maxWait has elapsed or ctx is done.
func (w *scanTracker) wait(ctx context.Context, maxWait time.Duration) {
	w.mu.Lock()
	idle, running := w.idle, w.running
	w.mu.Unlock()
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
