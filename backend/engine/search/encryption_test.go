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

// folderKey is the key of an encrypted data folder.
var folderKey = bytes.Repeat([]byte{7}, 32)

// An unencrypted index reveals these markers: an id, a word and the checkpoint.
const longWord = "zweitschluesselfussmattengeheimnis"

func plaintextMarkers() map[string][]byte {
	first := id(1)
	return map[string][]byte{
		"id":   first[:],
		"word": []byte(longWord[4:]),
		"mark": []byte(filledMark),
	} // the lexicon omits the prefix that a term shares with the previous one
}

// findPlaintext returns the markers that occur in the files of a folder. It tolerates files that are removed meanwhile.
func findPlaintext(t *testing.T, dir string, signs map[string][]byte) []string {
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

// flushCheckpoint sets a checkpoint and waits until it is on disk.
func flushCheckpoint(t testing.TB, x *search.Index, mark string) {
	t.Helper()
	x.SetCheckpoint(mark)
	if err := x.Flush(t.Context()); err != nil || x.Checkpoint() != mark {
		t.Fatalf("the index stands for %q, want %q: %v", x.Checkpoint(), mark, err)
	}
}

func closeIndex(t *testing.T, x *search.Index) {
	t.Helper()
	if err := x.Close(); err != nil {
		t.Fatal(err)
	}
}

func TestEncryptedIndexContainsNoPlaintext(t *testing.T) {
	signs := plaintextMarkers()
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
				if got := strings.Join(findPlaintext(t, dir, signs), " "); got != c.says {
					t.Errorf("%s its files say %q, want %q", when, got, c.says)
				}
			}
			x.Put(all...)
			flushCheckpoint(t, x, filledMark)
			look("while it is open")
			x.Put(all[1:]...)
			flushCheckpoint(t, x, filledMark)
			if err := x.Purge(t.Context()); err != nil {
				t.Fatal(err)
			}
			look("after a merge")
			check(t, x)
			closeIndex(t, x)
			look("once it is closed")
			x = openWith(t, dir, c.key)
			defer closeIndex(t, x)
			if x.WasReset() || x.Checkpoint() != filledMark {
				t.Error("it is made anew at the next start")
			}
			check(t, x)
		})
	}
}

// An index with another key is rebuilt, and an unencrypted index of an earlier version leaves nothing behind.
func TestIndexWithAnotherKeyIsReset(t *testing.T) {
	signs := plaintextMarkers()
	for name, keys := range map[string][2][]byte{
		"in the clear before": {nil, folderKey}, "encrypted before": {folderKey, nil},
		"another key": {folderKey, bytes.Repeat([]byte{8}, 32)},
	} {
		t.Run(name, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "index")
			x := openWith(t, dir, keys[0])
			x.Put(documents()...)
			flushCheckpoint(t, x, filledMark)
			closeIndex(t, x)
			x = openWith(t, dir, keys[1])
			defer closeIndex(t, x)
			if !x.WasReset() || len(findPlaintext(t, dir, signs)) > 0 {
				t.Errorf("it is taken as it is, or something is left of it: %v", findPlaintext(t, dir, signs))
			}
			x.Put(documents()...)
			if err := x.Flush(t.Context()); err != nil {
				t.Fatal(err)
			}
			check(t, x)
		})
	}
}
