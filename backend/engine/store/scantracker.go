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

func (w *scanTracker) begin() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.running == 0 {
		w.idle = make(chan struct{})
	}
	w.running++
}

func (w *scanTracker) end() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.running--
	if w.running == 0 {
		close(w.idle)
	}
}

// wait blocks until no scan is running, most has elapsed or ctx is done.
func (w *scanTracker) wait(ctx context.Context, most time.Duration) {
	w.mu.Lock()
	idle, running := w.idle, w.running
	w.mu.Unlock()
	if running == 0 {
		return
	}
	timeout := time.NewTimer(most)
	defer timeout.Stop()
	select {
	case <-idle:
	case <-timeout.C:
	case <-ctx.Done():
	}
}
