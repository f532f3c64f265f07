// Package testinput locates the files that tests read from outside their own package, so that a test can move without its paths changing.
package testinput

import (
	"os"
	"path/filepath"
	"sync"
	"testing"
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

// Shared returns the absolute path of a file in the folder "shared" beside the repository, which holds the corpora and released data.
func Shared(path string) string { return Repository("../shared/" + path) }

// ReadShared returns the contents of a file in the folder "shared", and fails the test if it cannot be read.
func ReadShared(t testing.TB, path string) string {
	t.Helper()
	raw, err := os.ReadFile(Shared(path))
	if err != nil {
		t.Fatal(err)
	}
	return string(raw)
}
