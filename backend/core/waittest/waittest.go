// Package waittest lets a test wait for something that happens in the background. A wait that fails names its condition and the last value
// that it saw.
//
// A wait fails when the value has not changed for 20 seconds, so slow progress on a loaded machine is not a failure, and after two minutes
// in any case. In a benchmark it waits without a limit.
package waittest

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

const (
	firstInterval = 200 * time.Microsecond
	maxInterval   = 50 * time.Millisecond
	// benchmarkInterval replaces maxInterval in a benchmark, where the last sleep is part of the measurement.
	benchmarkInterval = time.Millisecond

	stallTimeout = 20 * time.Second
	totalTimeout = 2 * time.Minute

	maxShownRunes = 2000
)

// For calls probe until it reports true, and returns the value from that call; condition completes the sentence "waiting for …". It fails
// the test if the value stays the same for stallTimeout, or after totalTimeout, but waits without limit in a benchmark. The probe runs on
// the caller's goroutine, so it may fail the test itself.
func For[T any](t testing.TB, condition string, probe func() (value T, ok bool)) T {
	t.Helper()
	_, unlimited := t.(*testing.B)
	longest := maxInterval
	if unlimited {
		longest = benchmarkInterval
	}
	started := time.Now()
	last, changed := "", started
	for interval := firstInterval; ; interval = min(interval+interval/2, longest) {
		value, ok := probe()
		if ok {
			return value
		}
		if !unlimited {
			if shown := fmt.Sprintf("%+v", value); shown != last {
				last, changed = shown, time.Now()
			}
			if time.Since(changed) >= stallTimeout || time.Since(started) >= totalTimeout {
				t.Fatalf(
					"timed out after %s waiting for %s; last value: %.*s", time.Since(started).Round(time.Second), condition, maxShownRunes,
					last,
				)
			}
		}
		time.Sleep(interval)
	}
}

// Equal waits until probe returns want. subject names what the probe returns, such as "the number of incidents".
func Equal[T comparable](t testing.TB, subject string, want T, probe func() T) {
	t.Helper()
	For(t, fmt.Sprintf("%s to be %#v", subject, want), func() (T, bool) {
		got := probe()
		return got, got == want
	})
}

// Len waits until probe returns a slice of want elements, and returns that slice. subject names the elements, such as "open incidents".
func Len[T any](t testing.TB, subject string, want int, probe func() []T) []T {
	t.Helper()
	return For(t, fmt.Sprintf("the number of %s to be %d", subject, want), func() ([]T, bool) {
		got := probe()
		return got, len(got) == want
	})
}

// Contains waits until probe returns a text that contains want. subject names the text.
func Contains(t testing.TB, subject, want string, probe func() string) {
	t.Helper()
	For(t, fmt.Sprintf("%s to contain %q", subject, want), func() (string, bool) {
		got := probe()
		return got, strings.Contains(got, want)
	})
}

// True waits until probe returns true. Use it only where there is no more telling value to show.
func True(t testing.TB, condition string, probe func() bool) {
	t.Helper()
	For(t, condition, func() (bool, bool) {
		ok := probe()
		return ok, ok
	})
}
