package search_test

import (
	"bytes"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/backend/engine/search"
)

// folderKey is that of an encrypted data folder.
var folderKey = bytes.Repeat([]byte{7}, 32)

// Signs of what an index in the clear says: an id, a word, and its mark.
const longWord = "zweitschluesselfussmattengeheimnis"

func signsOf() map[string][]byte {
	first := id(1)
	return map[string][]byte{
		"id":   first[:],
		"word": []byte(longWord[4:]),
		"mark": []byte(filledMark),
	} // of a word, the lists leave out what the one before begins with as well
}

// said gives which signs stand in the files of a folder. Those that are removed meanwhile are looked at as far as they are there.
func said(t *testing.T, dir string, signs map[string][]byte) []string {
	t.Helper()
	found := map[string]bool{}
	err := filepath.WalkDir(dir, func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		raw, err := os.ReadFile(name)
		for sign, content := range signs {
			found[sign] = found[sign] || bytes.Contains(raw, content)
		}
		return err
	})
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		t.Fatal(err)
	}
	var list []string
	for sign, there := range found {
		if there {
			list = append(list, sign)
		}
	}
	slices.Sort(list)
	return list
}

func openWith(t testing.TB, dir string, key []byte) *search.Index {
	t.Helper()
	x, err := search.Open(search.Config{Dir: dir, Key: key, Log: slog.New(slog.DiscardHandler), SaveDelay: time.Millisecond})
	if err != nil {
		t.Fatal(err)
	}
	return x
}

// note sets a mark and waits until it holds.
func note(t testing.TB, x *search.Index, mark string) {
	t.Helper()
	x.SetMark(mark)
	if err := x.Settle(t.Context()); err != nil || x.Mark() != mark {
		t.Fatalf("the index stands for %q, want %q: %v", x.Mark(), mark, err)
	}
}

func shut(t *testing.T, x *search.Index) {
	t.Helper()
	if err := x.Close(); err != nil {
		t.Fatal(err)
	}
}

func TestAnEncryptedIndexSaysNothing(t *testing.T) {
	signs := signsOf()
	for name, c := range map[string]struct {
		key  []byte
		says string
	}{"in the clear": {nil, "id mark word"}, "encrypted": {folderKey, ""}} {
		t.Run(name, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "index")
			x := openWith(t, dir, c.key)
			all := documents()
			all[0].Text += " " + longWord
			look := func(when string) {
				if got := strings.Join(said(t, dir, signs), " "); got != c.says {
					t.Errorf("%s its files say %q, want %q", when, got, c.says)
				}
			}
			x.Put(all...)
			note(t, x, filledMark)
			look("while it is open")
			x.Put(all[1:]...)
			note(t, x, filledMark)
			if err := x.Purge(t.Context()); err != nil {
				t.Fatal(err)
			}
			look("after a merge")
			check(t, x)
			shut(t, x)
			look("once it is closed")
			x = openWith(t, dir, c.key)
			defer shut(t, x)
			if x.Fresh() || x.Mark() != filledMark {
				t.Error("it is made anew at the next start")
			}
			check(t, x)
		})
	}
}

// An index that was encrypted otherwise is made anew: one in the clear of an earlier version leaves nothing behind.
func TestAnIndexOfAnotherKeyIsMadeAnew(t *testing.T) {
	signs := signsOf()
	for name, keys := range map[string][2][]byte{
		"in the clear before": {nil, folderKey}, "encrypted before": {folderKey, nil}, "another key": {folderKey, bytes.Repeat([]byte{8}, 32)},
	} {
		t.Run(name, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "index")
			x := openWith(t, dir, keys[0])
			x.Put(documents()...)
			note(t, x, filledMark)
			shut(t, x)
			x = openWith(t, dir, keys[1])
			defer shut(t, x)
			if !x.Fresh() || len(said(t, dir, signs)) > 0 {
				t.Errorf("it is taken as it is, or something is left of it: %v", said(t, dir, signs))
			}
			x.Put(documents()...)
			if err := x.Settle(t.Context()); err != nil {
				t.Fatal(err)
			}
			check(t, x)
		})
	}
}
