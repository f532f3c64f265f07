package apptest

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"holdfast/app/program"
)

// template is the data folder of a site that was founded and closed. It is kept in memory, so a test binary needs no TestMain to remove it.
type template struct {
	mu      sync.Mutex
	entries []templateEntry // each folder before its contents; nil until the site is founded
}

type templateEntry struct {
	path    string // relative to the data folder
	mode    fs.FileMode
	content []byte
}

// templates maps the text of options to their *template.
var templates sync.Map

// cloneTemplate returns a temporary data folder with a ready-made test site for the options o. The site is created once for each set
// of options and then copied, which is faster than creating one for every test.
func cloneTemplate(t testing.TB, o options) string {
	t.Helper()
	shared, _ := templates.LoadOrStore(fmt.Sprint(o), &template{})
	folder := t.TempDir()
	for _, entry := range shared.(*template).load(t, o) {
		var err error
		if path := filepath.Join(folder, entry.path); entry.mode.IsDir() {
			err = os.MkdirAll(path, entry.mode.Perm())
		} else {
			err = os.WriteFile(path, entry.content, entry.mode.Perm())
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return folder
}

// load returns the files and folders of the ready-made data folder that tests copy. The first call creates a site with the options o
// and keeps its files in memory. If that fails the calling test, the next caller tries again.
func (tp *template) load(t testing.TB, o options) []templateEntry {
	t.Helper()
	tp.mu.Lock()
	defer tp.mu.Unlock()
	if tp.entries == nil {
		app := open(t, t.TempDir(), program.Desktop, o.newClock())
		app.createSite(t, o.site)
		app.Stop(t)
		entries, err := readFolder(os.DirFS(app.DataFolder()))
		if err != nil {
			t.Fatal(err)
		}
		tp.entries = entries
	}
	return tp.entries
}

// readFolder reads a whole directory tree into memory, each directory before its contents.
func readFolder(folder fs.FS) (entries []templateEntry, err error) {
	err = fs.WalkDir(folder, ".", func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := d.Info()
		if err != nil {
			return err
		}
		entry := templateEntry{path: path, mode: info.Mode()}
		if !d.IsDir() {
			entry.content, err = fs.ReadFile(folder, path)
		}
		entries = append(entries, entry)
		return err
	})
	return entries, err
}
