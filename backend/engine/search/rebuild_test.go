package search_test

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
)

func TestPutDuringRebuildTakesPrecedence(t *testing.T) {
	dir := t.TempDir() + "/index"
	x := open(t, dir, time.Millisecond)
	x.Put(search.Document{ID: id(9), Kind: "incident", Title: "From another life"})
	flushCheckpoint(t, x, "an old mark")
	err := x.Rebuild("1", func(put func(...search.Document)) error {
		put(fixtureDocuments(false)[:50]...)
		x.Put(
			search.Document{ID: id(7), Kind: "incident", Title: "Elephant"},
			search.Document{ID: id(60), Kind: "incident", Title: "Giraffe"},
			search.Document{ID: id(61), Gone: true},
		)
		x.SetCheckpoint("2")
		if err := x.Flush(t.Context()); err != nil || x.Checkpoint() != "" {
			t.Errorf("half filled, it stands for %q: %v", x.Checkpoint(), err)
		}
		put(fixtureDocuments(false)[50:]...)
		return nil
	})
	if err := errors.Join(err, x.Flush(t.Context())); err != nil || x.Checkpoint() != "2" {
		t.Fatalf("it stands for %q, want 2: %v", x.Checkpoint(), err)
	}
	for range 2 {
		for text, want := range map[string][]record.ID{
			"another life": {}, "elephant": {id(7)}, "giraffe": {id(60)}, "INC-LYO-00007": {}, "INC-LYO-00060": {}, "INC-LYO-00061": {},
			"INC-LYO-00062": {id(62)},
		} {
			if got := searchIDs(t, x, text); !slices.Equal(got, want) {
				t.Errorf("%q finds %v, want %v", text, got, want)
			}
		}
		closeIndex(t, x)
		x = open(t, dir, time.Millisecond)
	}
	closeIndex(t, x)
}

func TestFailedRebuildLeavesNoCheckpoint(t *testing.T) {
	dir := t.TempDir() + "/index"
	x := open(t, dir, time.Millisecond)
	failure := errors.New("the records cannot be read")
	err := x.Rebuild("1", func(put func(...search.Document)) error {
		put(documents()...)
		return failure
	})
	if !errors.Is(err, failure) {
		t.Errorf("it says %v", err)
	}
	closeIndex(t, x)
	x = open(t, dir, time.Millisecond)
	defer closeIndex(t, x)
	if x.Checkpoint() != "" {
		t.Errorf("it stands for %q", x.Checkpoint())
	}
}

// A file may be damaged while the program runs, or in a way that Open does not notice. The search or check that finds the damage resets
// the index and reports it.
func TestDamageFoundAfterOpenIsReported(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "index")
	x := open(t, dir, time.Millisecond)
	x.Put(fixtureDocuments(true)...)
	flushCheckpoint(t, x, "all")
	shelves, err := filepath.Glob(filepath.Join(dir, "*.shelf"))
	if err != nil || len(shelves) == 0 {
		t.Fatal("no shelves", err)
	}
	for _, name := range shelves {
		raw, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		raw[40] ^= 1
		if err := os.WriteFile(name, raw, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	x.Put(search.Document{ID: id(500), Kind: "incident", Title: "Repaired since"})
	x.Check(t.Context())
	select {
	case <-x.Resets():
	default:
		t.Fatal("nobody was told that the index was begun anew")
	}
	if got := searchIDs(t, x, "repaired"); !slices.Equal(got, []record.ID{id(500)}) || x.Checkpoint() != "" {
		t.Errorf("found %v, and it stands for %q", got, x.Checkpoint())
	}
	x.SetCheckpoint("new")
	closeIndex(t, x)
	x = open(t, dir, time.Millisecond)
	defer closeIndex(t, x)
	if got := searchIDs(t, x, "repaired"); !slices.Equal(got, []record.ID{id(500)}) || x.Checkpoint() != "new" {
		t.Errorf("after the next start: found %v, and it stands for %q", got, x.Checkpoint())
	}
}

// If writes fail, here because the folder is gone, the only cost is a rebuild at the next start.
func TestWriteFailuresDoNotBlockCallers(t *testing.T) {
	dir := t.TempDir() + "/index"
	x := open(t, dir, time.Millisecond)
	if err := os.RemoveAll(dir); err != nil {
		t.Fatal(err)
	}
	long := strings.Repeat("much to say ", 700_000)
	for n := range 5 {
		x.Put(search.Document{ID: id(n), Kind: "incident", Title: "Elephant", Text: long})
	}
	if got := searchIDs(t, x, "elephant say"); len(got) != 5 {
		t.Errorf("found %d of 5", len(got))
	}
	if err := x.Close(); err == nil {
		t.Error("it says that all is on disk")
	}
	x = open(t, dir, time.Millisecond)
	defer closeIndex(t, x)
	if !x.WasReset() {
		t.Error("the next start takes it for whole")
	}
}
