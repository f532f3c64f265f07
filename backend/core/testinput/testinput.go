// Package testinput locates the files and programs that tests use. A test that needs something from outside the repository is an extended
// one; see package testtier.
package testinput

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	"holdfast/backend/core/testtier"
)

// root is the nearest folder above the working directory that holds go.mod. Go runs each test in its package's folder.
var root = sync.OnceValue(func() string {
	folder, _ := os.Getwd()
	for folder != filepath.Dir(folder) {
		if _, err := os.Stat(filepath.Join(folder, "go.mod")); err == nil {
			break
		}
		folder = filepath.Dir(folder)
	}
	return folder
})

// Repository returns the absolute path of a file, given its slash-separated path from the top of the repository.
func Repository(path string) string { return filepath.Join(root(), filepath.FromSlash(path)) }

// Read returns the content of a file in the package's testdata folder.
func Read(t testing.TB, name string) string {
	t.Helper()
	return read(t, filepath.Join("testdata", name))
}

// Shared returns the absolute path of a file or pattern in the folder "shared" beside the repository, which holds the public corpora and
// released data. It ends the test as require does.
func Shared(t testing.TB, pattern string) string {
	t.Helper()
	matches, _ := fs.Glob(os.DirFS(Repository("../shared")), pattern) // a malformed pattern matches nothing
	require(t, "../shared/"+pattern, len(matches) > 0)
	return Repository("../shared/" + pattern)
}

// ReadShared returns the content of a file that Shared locates.
func ReadShared(t testing.TB, path string) string {
	t.Helper()
	return read(t, Shared(t, path))
}

// RequirePrograms declares the programs other than Go and git that a test runs. It ends the test as require does.
func RequirePrograms(t testing.TB, names ...string) {
	t.Helper()
	for _, name := range names {
		_, err := exec.LookPath(name)
		require(t, name, err == nil)
	}
}

// require skips the test unless extended tests run. They are skipped and reported if the input is missing, except in CI, where they fail.
func require(t testing.TB, input string, isPresent bool) {
	t.Helper()
	switch {
	case !testtier.IsExtended():
		t.Skipf("This test needs %s. Select it with -run, or use ./build/test.sh extended.", input)
	case isPresent:
	case os.Getenv("CI") != "":
		t.Fatalf("%s is missing.", input)
	default:
		testtier.ReportNotChecked(t, input+" is missing")
		t.SkipNow()
	}
}

func read(t testing.TB, path string) string {
	t.Helper()
	raw, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(raw)
}
