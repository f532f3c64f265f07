package soak

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/app/program"
	"holdfast/backend/web"
)

// listenAddress is a loopback address that other tests do not use, so that none of them takes a node's port while it restarts.
const listenAddress = "127.0.7.1:0"

// device is a data folder and the program that runs on it. It drops a stopped program, which would otherwise count as a leak.
type device struct {
	*apptest.App // nil while stopped

	folder      string
	role        program.Role
	clock       *fastClock
	starts      int
	stopTimers  func()
	closeStream func()
	openTicket  string // the id of the last ticket that was created here
}

func newDevice(t *testing.T, role program.Role, clock *fastClock) *device {
	d := &device{folder: t.TempDir(), role: role, clock: clock, closeStream: func() {}}
	d.start(t)
	t.Cleanup(func() { d.stop(t) })
	return d
}

func (d *device) start(t *testing.T) {
	timers := &jobTimers{clock: d.clock}
	p, err := program.Open(t.Context(), program.Config{
		Data: d.folder, Version: "test", Listen: listenAddress, Role: d.role, Log: slog.New(slog.DiscardHandler),
		Wall: d.clock.now, Timers: timers, PollInterval: 100 * time.Millisecond,
	})
	if err != nil {
		t.Fatal(err)
	}
	d.App, d.stopTimers = apptest.Wrap(p), inBackground(timers.run)
	d.starts++
}

func (d *device) stop(t *testing.T) {
	if d.App != nil {
		d.closeStream()
		d.Stop(t)
		d.stopTimers()
		d.App = nil
	}
}

// reopenStream replaces the device's event stream, as reloading its window does.
func (d *device) reopenStream(t *testing.T) {
	d.closeStream()
	handler := d.Handler()
	d.closeStream = inBackground(func(ctx context.Context) {
		response := &httptest.ResponseRecorder{} // without a body, it discards the events
		handler.ServeHTTP(response, httptest.NewRequestWithContext(ctx, http.MethodGet, web.Base+"/events", nil))
		if ctx.Err() == nil {
			t.Errorf("an event stream ended by itself with status %d", response.Code)
		}
	})
}

func (d *device) isLeader() bool {
	if d.App == nil {
		return false
	}
	cluster := d.Cluster()
	return cluster != nil && cluster.Node() != nil && cluster.Node().IsDeciding()
}

// inBackground starts work, and returns a function that cancels it and waits for its end.
func inBackground(work func(context.Context)) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { work(ctx) })
	return func() {
		cancel()
		running.Wait()
	}
}
