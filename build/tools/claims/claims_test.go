// Package claims checks that the tests cited in the documentation exist.
package claims

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// testReference matches a test cited in the documentation: its folder, its function and, after a slash, an optional subtest.
var testReference = regexp.MustCompile("`((?:app|backend|sync)/[a-z/]+) ((?:Test|Fuzz|Benchmark)[A-Za-z0-9_]+)(?:/([^`]+))?`")

// TestEveryNamedTestExists fails if a page below build/docs cites a test that does not exist, which would leave its claim unproven.
func TestEveryNamedTestExists(t *testing.T) {
	top := filepath.Join("..", "..", "..")
	var pages []string
	err := filepath.WalkDir(filepath.Join(top, "build", "docs"), func(path string, _ fs.DirEntry, err error) error {
		if filepath.Ext(path) == ".md" {
			pages = append(pages, path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	found := 0
	for _, page := range pages {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range testReference.FindAllStringSubmatch(string(text), -1) {
			found++
			folder := filepath.Join(top, filepath.FromSlash(m[1]))
			if !testFilesContain(t, folder, "\nfunc "+m[2]+"(") || m[3] != "" && !testFilesContain(t, folder, strconv.Quote(m[3])) {
				t.Errorf("%s names %s in %s, which is not there", page, m[0], m[1])
			}
		}
	}
	if found == 0 {
		t.Error("no page names any test: the pattern no longer fits")
	}
}

// testFilesContain reports whether any test file in a folder contains the text.
func testFilesContain(t *testing.T, folder, wanted string) bool {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(folder, "*_test.go"))
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if strings.Contains(string(text), wanted) {
			return true
		}
	}
	return false
}
