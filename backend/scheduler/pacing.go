package scheduler

import (
	"context"
	"sync/atomic"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// PacedStore is the store for bulk writers. It waits when the cluster falls behind, because tentative edits are held in memory, about 5
// KB a ticket, and the user's own edits are decided after them. If nothing is being committed it carries on, so an import works offline
// too.
type PacedStore struct {
	*store.Store
	Ahead    int           // how many edits may be uncommitted
	Patience time.Duration // how long to wait without any commit before carrying on
	gaveUpAt atomic.Uint64 // the commit count when Patience last ran out
}

const (
	// MaxUncommitted is the default of PacedStore.Ahead.
	MaxUncommitted  = 1_024
	defaultPatience = 2 * time.Second
)

// NewPacedStore wraps s so that Append waits while more than MaxUncommitted edits are uncommitted. That keeps a bulk writer from running
// far ahead of the cluster.
func NewPacedStore(s *store.Store) *PacedStore {
	return &PacedStore{Store: s, Ahead: MaxUncommitted, Patience: defaultPatience}
}

// Append appends edits like the store. If more than Ahead edits are then uncommitted, it waits for the cluster to catch up, but gives
// up when nothing was committed for Patience, and does not wait again until something is.
func (p *PacedStore) Append(ctx context.Context, drafts ...record.Draft) ([]record.EditID, error) {
	ids, err := p.Store.Append(ctx, drafts...)
	if err == nil && p.PendingCount() > p.Ahead && p.commitCount() != p.gaveUpAt.Load() {
		p.awaitCommits(ctx)
	}
	return ids, err
}

// awaitCommits blocks until at most Ahead edits are uncommitted or ctx ends. If nothing is committed for Patience, it gives up and records
// the commit count in gaveUpAt.
func (p *PacedStore) awaitCommits(ctx context.Context) {
	changes := p.Subscribe(1)
	defer changes.Close()
	committed, timeout := p.commitCount(), time.After(p.Patience)
	for p.PendingCount() > p.Ahead {
		select {
		case _, open := <-changes.C():
			if !open {
				return
			}
			if now := p.commitCount(); now != committed {
				committed, timeout = now, time.After(p.Patience)
			}
		case <-timeout:
			p.gaveUpAt.Store(p.commitCount())
			return
		case <-ctx.Done():
			return
		}
	}
}

// commitCount returns the number of commits in all spaces.
func (p *PacedStore) commitCount() (sum uint64) {
	for _, f := range p.Frontiers() {
		sum += f.Commit
	}
	return sum
}
