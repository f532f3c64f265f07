package cluster

import (
	"context"
	"errors"
	"testing"
	"time"
)

func TestAFailedRebuildStepIsRepeatedBeforeTheNext(t *testing.T) {
	calls := ""
	step := func(name string, failures int) func() error {
		return func() error {
			calls += name + " "
			if failures--; failures >= 0 {
				return errors.New("the disk is full")
			}
			return nil
		}
	}
	done := retryInOrder(t.Context(), 0, func(error) {}, step("stop", 2), step("leave", 1), step("free", 0))
	if want := "stop stop stop leave leave free "; !done || calls != want {
		t.Errorf("done is %t after %q, want true after %q", done, calls, want)
	}

	calls = ""
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	if retryInOrder(ctx, time.Hour, func(error) { cancel() }, step("stop", 1), step("leave", 0)) || calls != "stop " {
		t.Errorf("the steps went on after a shutdown: %q", calls)
	}
}
