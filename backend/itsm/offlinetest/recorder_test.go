package offlinetest

import (
	"fmt"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
)

// recorder stands in for a test in the helpers of apptest. It keeps their failures from the real test, so that rapid can try shorter
// sequences after one has failed.
type recorder struct {
	testing.TB

	mu       sync.Mutex
	lines    []string
	failed   bool
	cleanups []func()
}

// run calls work on a goroutine of its own, which FailNow ends as it would end a test's.
func (r *recorder) run(work func()) {
	var done sync.WaitGroup
	done.Go(work)
	done.Wait()
}

// close runs the functions that were given to Cleanup.
func (r *recorder) close() {
	for _, cleanup := range slices.Backward(r.cleanups) {
		r.run(cleanup)
	}
	r.cleanups = nil
}

func (r *recorder) Cleanup(cleanup func()) { r.cleanups = append(r.cleanups, cleanup) }

func (r *recorder) TempDir() string {
	folder := r.TB.TempDir()
	r.Cleanup(func() {
		if err := os.RemoveAll(folder); err != nil {
			r.Error(err)
		}
	})
	return folder
}

func (r *recorder) String() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return strings.Join(r.lines, "")
}

func (r *recorder) Log(values ...any) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.lines = append(r.lines, fmt.Sprintln(values...))
}

func (r *recorder) Fail() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.failed = true
}

func (r *recorder) Failed() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.failed
}

func (r *recorder) FailNow()                            { r.Fail(); runtime.Goexit() }
func (r *recorder) Logf(format string, values ...any)   { r.Log(fmt.Sprintf(format, values...)) }
func (r *recorder) Error(values ...any)                 { r.Log(values...); r.Fail() }
func (r *recorder) Errorf(format string, values ...any) { r.Logf(format, values...); r.Fail() }
func (r *recorder) Fatal(values ...any)                 { r.Log(values...); r.FailNow() }
func (r *recorder) Fatalf(format string, values ...any) { r.Logf(format, values...); r.FailNow() }
