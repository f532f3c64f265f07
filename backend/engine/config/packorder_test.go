package config

import (
	"fmt"
	"log/slog"
	"testing"
	"time"

	"github.com/go-git/go-git/v5/plumbing"
)

// If the program is killed while it unpacks, the objects written so far must not refer to missing ones.
func TestPackIsWrittenInDependencyOrder(t *testing.T) {
	r, err := Open(t.Context(), t.TempDir(), slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	entry := CommitInfo{Author: "Ana", At: time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), Message: "Write"}
	var head []Hash
	for n := range 8 {
		commit, err := r.Commit(t.Context(), head, []FileEdit{{Path: "templates/kinds/a.yaml", Content: fmt.Sprint(n)}}, entry)
		if err != nil {
			t.Fatal(err)
		}
		head = []Hash{commit}
	}
	pack, err := r.Pack(t.Context(), nil, head)
	if err != nil {
		t.Fatal(err)
	}
	objects, order, err := readPack(pack)
	if err != nil || len(order) != len(objects) || len(order) < 8 {
		t.Fatalf("%d of %d objects: %v", len(order), len(objects), err)
	}
	written := map[plumbing.Hash]bool{}
	for _, hash := range order {
		for _, l := range objects[hash].links {
			if !written[l.hash] {
				t.Errorf("a %s is written before its %s", objects[hash].kind, l.kind)
			}
		}
		written[hash] = true
	}
}
