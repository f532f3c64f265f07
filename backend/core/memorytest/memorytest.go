// Package memorytest runs a test under a hard limit on memory, so that one that needs too much fails without harming the computer.
package memorytest

import (
	"os"
	"runtime/debug"
	"slices"
	"testing"

	"holdfast/backend/core/testtier"
)

const variable = "HOLDFAST_TEST_UNDER_CAP"

// Run starts the test again in a child process, which calls check with at most bytes of memory. Only Linux enforces the limit, and only
// without the race detector, which maps memory of its own. It must be the only thing that the test does.
func Run(t *testing.T, bytes uint64, check func()) {
	t.Helper()
	if os.Getenv(variable) == t.Name() {
		debug.SetMemoryLimit(int64(bytes / 2)) // Garbage must not count.
		if build, _ := debug.ReadBuildInfo(); !slices.Contains(build.Settings, debug.BuildSetting{Key: "-race", Value: "true"}) {
			if err := limitMemory(bytes); err != nil {
				t.Fatal(err)
			}
		}
		check()
		return
	}
	testtier.RunInChild(t, variable+"="+t.Name(), "GOMAXPROCS=2") // The stacks of threads count too.
}
