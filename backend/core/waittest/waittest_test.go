package waittest

import (
	"fmt"
	"runtime"
	"testing"
	"testing/synctest"
	"time"
)

// failureRecorder records the message of Fatalf instead of failing the test.
type failureRecorder struct {
	testing.TB
	message string
}

func (r *failureRecorder) Fatalf(format string, args ...any) {
	r.message = fmt.Sprintf(format, args...)
	runtime.Goexit()
}

func TestWaits(t *testing.T) {
	secondsElapsed := func() func() int {
		start := time.Now()
		return func() int { return int(time.Since(start).Seconds()) }
	}
	for name, c := range map[string]struct {
		wait        func(testing.TB)
		wantFailure string
	}{
		"a stalled value fails": {
			func(t testing.TB) { Equal(t, "the status", "closed", func() string { return "new" }) },
			`timed out after 20s waiting for the status to be "closed"; last value: new`,
		},
		"slow progress succeeds": {
			func(t testing.TB) { Equal(t, "the count", 90, secondsElapsed()) },
			"",
		},
		"endless progress fails": {
			func(t testing.TB) { Equal(t, "the count", -1, secondsElapsed()) },
			"timed out after 2m0s waiting for the count to be -1; last value: 120",
		},
		"a slice is shown": {
			func(t testing.TB) { Len(t, "tags", 1, func() []string { return []string{"a", "b"} }) },
			"timed out after 20s waiting for the number of tags to be 1; last value: [a b]",
		},
		"a text is shown": {
			func(t testing.TB) { Contains(t, "the page", "done", func() string { return "running" }) },
			`timed out after 20s waiting for the page to contain "done"; last value: running`,
		},
		"a false condition fails": {
			func(t testing.TB) { True(t, "a leader", func() bool { return false }) },
			"timed out after 20s waiting for a leader; last value: false",
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				recorder, done := &failureRecorder{TB: t}, make(chan struct{})
				go func() {
					defer close(done)
					c.wait(recorder)
				}()
				<-done
				if recorder.message != c.wantFailure {
					t.Errorf("got the failure %q, want %q", recorder.message, c.wantFailure)
				}
			})
		})
	}
}
