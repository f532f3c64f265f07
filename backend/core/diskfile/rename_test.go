package diskfile

import (
	"errors"
	"os"
	"syscall"
	"testing"
	"time"
)

// The Windows errors are given as numbers, so that the test runs on every system.
func TestRenameOfALockedFileIsRetried(t *testing.T) {
	refusal := func(number syscall.Errno) error { return &os.LinkError{Op: "rename", Old: "a", New: "b", Err: number} }
	for _, c := range []struct {
		name    string
		answers []error // the last one repeats
		tries   int
		failed  bool
		within  time.Duration
	}{
		{"free", []error{nil}, 1, false, 0},
		{"a scanner reads the new file", []error{refusal(32), refusal(5), nil}, 3, false, 3 * time.Millisecond},
		{"held permanently", []error{refusal(32)}, 12, true, 2*pauseMax - time.Millisecond},
		{"nothing there", []error{refusal(2)}, 1, true, 0},
	} {
		tries, waited := 0, time.Duration(0)
		err := retryWhile(isLockedOnWindows, func(pause time.Duration) { waited += pause }, func() error {
			tries++
			return c.answers[min(tries, len(c.answers))-1]
		})
		if tries != c.tries || (err != nil) != c.failed || waited != c.within {
			t.Errorf("%s: %d tries in %v, %v", c.name, tries, waited, err)
		}
	}
	if err := Rename("nothing", "nowhere"); !errors.Is(err, os.ErrNotExist) {
		t.Error(err)
	}
}
