// Package testtier divides the tests in two. A plain "go test" runs those that are quick and need only Go and git. The others are extended
// tests, which run when they are selected with -run, -bench or -fuzz; "-run ." selects all.
package testtier

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// ordinaryVariable is set in the child process of an ordinary test, whose -run does not mean that somebody selected it.
const ordinaryVariable = "HOLDFAST_TEST_ORDINARY"

// IsExtended reports whether the extended tests run. The flags must have been parsed.
func IsExtended() bool {
	flags := []string{"test.run", "test.bench", "test.fuzz"}
	return os.Getenv(ordinaryVariable) == "" && slices.ContainsFunc(flags, func(name string) bool {
		return flag.Lookup(name).Value.String() != ""
	})
}

// RunInChild runs the test again in a process of its own, in the same tier and with more environment variables, and takes over its result.
func RunInChild(t testing.TB, variables ...string) {
	t.Helper()
	pattern := "^" + strings.ReplaceAll(regexp.QuoteMeta(t.Name()), "/", "$/^") + "$"
	child := exec.CommandContext(t.Context(), os.Args[0], "-test.run", pattern, "-test.v", "-test.timeout", "5m")
	child.Env = append(os.Environ(), variables...)
	if !IsExtended() {
		child.Env = append(child.Env, ordinaryVariable+"=1")
	}
	output, err := child.CombinedOutput()
	reports := func(result string) bool { return strings.Contains(string(output), "--- "+result+": "+t.Name()+" ") }
	switch {
	case err == nil && reports("SKIP"):
		t.Skipf("%s", output)
	case err != nil || !reports("PASS"):
		t.Errorf("in a child process: %v\n%.3000s", err, output)
	}
}

// Slow marks a test that takes more than a few seconds as extended. It must be the test's first statement, where build/tools/testplan finds
// it and takes the test out of the run with the race detector.
func Slow(t testing.TB) {
	t.Helper()
	if !IsExtended() {
		t.Skip("This test is slow. Select it with -run, or use ./build/test.sh extended.")
	}
}

// ReportNotChecked records something that this computer cannot check, in the test's log and in the notes that build/test.sh prints.
func ReportNotChecked(t testing.TB, what string) {
	t.Helper()
	t.Log("NOT CHECKED: " + what)
	name := os.Getenv("HOLDFAST_TEST_NOTES")
	if name == "" {
		return
	}
	file, err := os.OpenFile(name, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		t.Fatal(err)
	}
	_, err = fmt.Fprintf(file, "%s: %s\n", t.Name(), what)
	if err := errors.Join(err, file.Close()); err != nil {
		t.Fatal(err)
	}
}
