package program

import (
	"context"
	"errors"
	"sync"
	"testing"
	"time"

	"holdfast/backend/engine/search"
	"holdfast/backend/scheduler"
	"holdfast/backend/site/broadcast"
	"holdfast/backend/site/projection"
)

// heldConfiguration keeps a feed from following the store until held is closed.
type heldConfiguration struct {
	projection.Configuration
	held chan struct{}
}

func (c heldConfiguration) Follow(context.Context) { <-c.held }

func (heldConfiguration) Changed() <-chan struct{} { return nil }

// A purge that succeeds is never repeated, so it must not succeed while the index may hold documents from before the erasure.
func TestPurgeWaitsForALaggingFeed(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	s := p.site
	index, err := search.Open(search.Config{Dir: t.TempDir(), Log: p.config.Log})
	if err != nil {
		t.Fatal(err)
	}
	defer index.Close()
	held := make(chan struct{})
	feed := projection.New(projection.Config{
		Store: s.store, Desk: s.desk, Configuration: heldConfiguration{s.config, held}, Modules: s.lists, Changes: broadcast.New(),
		Provisional: s.provisionalNumber, Pending: scheduler.NewQueue(s.desk, p.config.Wall()), Overdue: &scheduler.CheckCache{},
		SnapshotDir: t.TempDir(), Log: p.config.Log,
	})
	if err := feed.Start(t.Context(), index); err != nil {
		t.Fatal(err)
	}
	defer feed.Close()
	release := sync.OnceFunc(func() { close(held) })
	defer release()
	feed.FlushIndex(t.Context())
	lagging := &activeSite{program: p, store: s.store, metricCache: s.metricCache, feed: feed, index: index}
	createTicket(t, p)

	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	if err := lagging.purgeDerived(ctx); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("while the feed lags, the purge returned %v, want the context's error", err)
	}
	release()
	if err := lagging.purgeDerived(t.Context()); err != nil {
		t.Errorf("once the feed follows again, the purge failed: %v", err)
	}
}
