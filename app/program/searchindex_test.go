package program

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"holdfast/backend/engine/search"
	"holdfast/backend/site"
	"holdfast/backend/site/broadcast"
)

// TestInterfaceIsNotifiedAfterAnIndexRebuild checks that a search during a rebuild of the index, as after an upgrade, is repeated once
// the index is complete.
func TestInterfaceIsNotifiedAfterAnIndexRebuild(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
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

// The search index is built once: a start after a clean close uses it as it is.
func TestTheSearchIndexIsKept(t *testing.T) {
	folder := t.TempDir()
	p := foundSite(t, folder)
	made := createTicket(t, p)
	closeProgram(t, p)
	p = openAt(t, folder)
	defer func() { closeProgram(t, p) }()
	if again, told, err := p.site.feed.UnindexedRecords(t.Context()); err != nil || !told || len(again) > 0 {
		t.Errorf("the index takes in %d records again, or all of them (%v): %v", len(again), !told, err)
	}
	hits, err := p.site.index.Search(t.Context(), search.Request{Text: "fussmatte", Limit: 5})
	if err != nil || len(hits) != 1 || hits[0].ID != made {
		t.Errorf("found %v: %v", hits, err)
	}
}

func TestACompleteSearchWaitsForARebuild(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	made := createTicket(t, p)
	waitForLists(t, p)

	// Rebuilds run one at a time, so this one empties the index and holds up the feed's.
	emptied, held := make(chan struct{}), make(chan struct{})
	release := sync.OnceFunc(func() { close(held) })
	defer release()
	go func() {
		_ = p.site.index.Rebuild("", func(func(...search.Document)) error {
			close(emptied)
			<-held
			return nil
		})
	}()
	<-emptied
	p.site.feed.RebuildIndex()

	ctx, cancel := context.WithTimeout(t.Context(), 200*time.Millisecond)
	defer cancel()
	if err := p.site.feed.WithCompleteIndex(ctx, func() error { return nil }); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("during the rebuild, the wait returned %v, want the context's error", err)
	}
	time.AfterFunc(50*time.Millisecond, release)
	found := callAPIAndDecode[site.SearchResult](t, p, http.MethodGet, "/search?q=fussmatte&complete=true", nil)
	if len(found.Hits) != 1 || found.Hits[0].ID != made.String() {
		t.Errorf("found %v", found.Hits)
	}
}

func TestACompleteSearchIsRepeatedIfARebuildOverlapsIt(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	waitForLists(t, p)
	reads := 0
	err := p.site.feed.WithCompleteIndex(t.Context(), func() error {
		if reads++; reads == 1 {
			p.site.feed.RebuildIndex()
		}
		return nil
	})
	if err != nil || reads < 2 {
		t.Errorf("the index was read %d times: %v", reads, err)
	}
}
