package program

import (
	"slices"
	"testing"
	"time"

	"holdfast/app/broadcast"
	"holdfast/backend/engine/search"
)

// Who searches while the index is filled anew, as after an update, finds the rest once it is whole.
func TestWindowsSearchAgainOnceTheIndexIsWhole(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	told := p.Changes(t.Context())
	p.site.feed.RebuildIndex()
	for {
		select {
		case event := <-told:
			if slices.Contains(event.Kinds, broadcast.AllKinds) {
				return
			}
		case <-time.After(time.Minute):
			t.Fatal("no window hears of it")
		}
	}
}

// The search index is filled once: a start that finds it as it was closed takes it as it is.
func TestTheSearchIndexIsKept(t *testing.T) {
	folder := t.TempDir()
	p := founded(t, folder)
	made := report(t, p)
	shutAt(t, p)
	p = openAt(t, folder)
	defer func() { shutAt(t, p) }()
	if again, told, err := p.site.feed.UnindexedRecords(t.Context()); err != nil || !told || len(again) > 0 {
		t.Errorf("the index takes in %d records again, or all of them (%v): %v", len(again), !told, err)
	}
	hits, err := p.site.index.Search(t.Context(), search.Request{Text: "fussmatte", Limit: 5})
	if err != nil || len(hits) != 1 || hits[0].ID != made {
		t.Errorf("found %v: %v", hits, err)
	}
}
