package search_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"holdfast/backend/core/testtier"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
)

const (
	filledDocuments = 120
	filledAtOnce    = 15
	filledSteps     = 2 * filledDocuments / filledAtOnce
	filledMark      = "steps of the records: "
)

// fixtureDocuments returns the records either in their final state or before they were changed, when each has another word in its text.
func fixtureDocuments(changed bool) []search.Document {
	all := make([]search.Document, filledDocuments)
	for n := range all {
		all[n] = search.Document{
			ID:    id(n),
			Kind:  "incident",
			Title: fmt.Sprintf("Device in room%d", n%7),
			Names: []string{fmt.Sprintf("INC-LYO-%05d", n)},
			Text:  "It is broken: " + longWord,
		}
		if changed {
			all[n].Text, all[n].Gone = "It is repaired: "+longWord, n%10 == 9
		}
	}
	return all
}

// fillIndex builds an index as the program does over time: in checkpointed steps, with records that change or are removed, and with a
// purge. It continues an existing index.
func fillIndex(dir string, key []byte) error {
	ctx := context.Background()
	x, err := search.Open(search.Config{Dir: dir, Key: key, Log: slog.New(slog.DiscardHandler), SaveDelay: time.Millisecond})
	if err != nil {
		return err
	}
	step := checkpointStep(x)
	for _, version := range [][]search.Document{fixtureDocuments(false), fixtureDocuments(true)} {
		for some := range slices.Chunk(version, filledAtOnce) {
			x.Put(some...)
			step++
			x.SetCheckpoint(fmt.Sprint(filledMark, step))
			if err := x.Flush(ctx); err != nil {
				return err
			}
			if step%filledSteps == filledSteps-1 {
				err = x.Purge(ctx)
			}
		}
	}
	return errors.Join(err, x.Close())
}

// checkpointStep returns the number of steps that the index's checkpoint claims.
func checkpointStep(x *search.Index) (step int) {
	fmt.Sscanf(x.Checkpoint(), filledMark+"%d", &step)
	return step
}

// assertMatchesRecords compares search results with the records.
func assertMatchesRecords(t *testing.T, x *search.Index, when string) {
	t.Helper()
	find := func(text string) map[record.ID]bool {
		hits, err := x.Search(t.Context(), search.Request{Text: text, Limit: 2 * filledDocuments})
		if err != nil {
			t.Fatalf("%s: %v", when, err)
		}
		found := map[record.ID]bool{}
		for _, hit := range hits {
			found[hit.ID] = true
		}
		return found
	}
	repaired, broken, room, number := find("repaired"), find("broken"), find("room3"), find("INC-LYO-00017")
	for n, d := range fixtureDocuments(true) {
		if repaired[d.ID] == d.Gone || broken[d.ID] || room[d.ID] != (n%7 == 3 && !d.Gone) || number[d.ID] != (n == 17) {
			t.Fatalf(
				"%s: record %d (gone: %v) is found as repaired %v, broken %v, in its room %v, by number %v",
				when,
				n,
				d.Gone,
				repaired[d.ID],
				broken[d.ID],
				room[d.ID],
				number[d.ID],
			)
		}
	}
}

// recoverAndCheck opens what a killed program left, adds what came after its checkpoint, and reports whether nothing was missing. steps
// is how many steps the records have taken.
func recoverAndCheck(t *testing.T, dir string, key []byte, steps int, when string) bool {
	t.Helper()
	left := filepath.Join(t.TempDir(), "search")
	if _, err := os.Stat(dir); err == nil {
		if err := os.CopyFS(left, os.DirFS(dir)); err != nil {
			t.Fatal(err)
		}
	}
	x := openWith(t, left, key)
	err := x.Check(t.Context())
	step := checkpointStep(x)
	// Records are added before their checkpoint is set, so the first ones may reach the disk without one.
	held, _ := x.Search(t.Context(), search.Request{Text: "broken", Limit: 1})
	if x.WasReset() != (step == 0 && len(held) == 0) || err != nil && step > 0 {
		t.Errorf("%s: it is new: %v, damaged: %v, and has %d steps", when, x.WasReset(), err, step)
	}
	since := fixtureDocuments(true)
	if missing := steps - step; missing < filledSteps/2 { // they changed the last ones only
		since = since[len(since)-missing*filledAtOnce:]
	}
	x.Put(since...)
	assertMatchesRecords(t, x, when)
	if err := errors.Join(x.Flush(t.Context()), x.Close(), os.RemoveAll(left)); err != nil {
		t.Fatalf("%s: %v", when, err)
	}
	return step == steps
}

// Each file of an index is damaged in turn: truncated, or with wrong bytes or pages throughout. The index is reset each time. It never
// crashes or blocks, and never claims to contain what it does not.
func TestDamagedIndexIsReset(t *testing.T) {
	testtier.Slow(t)
	dir := filepath.Join(t.TempDir(), "search")
	if err := fillIndex(dir, nil); err != nil {
		t.Fatal(err)
	}
	const places, page = 16, 4096
	damages := map[string]func(raw []byte, at int) []byte{
		"cut":        func(raw []byte, at int) []byte { return raw[:at] },
		"a bit":      func(raw []byte, at int) []byte { raw[at] ^= 1 << (at % 8); return raw },
		"some bytes": func(raw []byte, at int) []byte { copy(raw[at:], "\xff\x7f\x00\x80\xff\xff\xff\xff"); return raw },
		"a page": func(raw []byte, at int) []byte {
			clear(raw[at/page*page : min(len(raw), (at/page+1)*page)])
			return raw
		},
	}
	files := 0
	err := filepath.WalkDir(dir, func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		files++
		whole, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		for how, damage := range damages {
			for i := range places {
				at := len(whole) * i / places
				damaged := damage(bytes.Clone(whole), at)
				if bytes.Equal(damaged, whole) {
					continue // zeros where there were zeros
				}
				if err := os.WriteFile(name, damaged, 0o600); err != nil {
					return err
				}
				if what := fmt.Sprintf(
					"%s of %d bytes, %s at %d", filepath.Base(name), len(whole), how, at,
				); recoverAndCheck(t, dir, nil, filledSteps, what) {
					t.Errorf("%s: it is taken for whole", what)
				}
			}
		}
		return os.WriteFile(name, whole, 0o600)
	})
	if err != nil || files < 3 {
		t.Errorf("%d files were damaged: %v", files, err)
	}
	if !recoverAndCheck(t, dir, nil, filledSteps, "whole again") {
		t.Error("an index that is whole was made anew")
	}
}
