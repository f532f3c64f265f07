package store

import (
	"context"
	"sync"
	"time"
)

// walks knows whether anybody is reading all records.
type walks struct {
	mu      sync.Mutex
	running int
	idle    chan struct{} // closed when the last one ends
}

func (w *walks) begin() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.running == 0 {
		w.idle = make(chan struct{})
	}
	w.running++
}

func (w *walks) end() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.running--
	if w.running == 0 {
		close(w.idle)
	}
}

// wait returns when nobody reads all records, or after a while.
func (w *walks) wait(ctx context.Context, most time.Duration) {
	w.mu.Lock()
	idle, running := w.idle, w.running
	w.mu.Unlock()
	if running == 0 {
		return
	}
	patience := time.NewTimer(most)
	defer patience.Stop()
	select {
	case <-idle:
	case <-patience.C:
	case <-ctx.Done():
	}
}
