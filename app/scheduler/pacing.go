package scheduler

import (
	"context"
	"sync/atomic"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// PacedStore is the store for whoever writes more than people do. It waits when the group falls behind: what is not agreed yet lies in memory, some 5 KB a ticket,
// and what people do meanwhile on this device is decided behind it. Where nobody agrees on anything it goes on: an import works without a network too.
type PacedStore struct {
	*store.Store
	Ahead    int           // so many changes may wait to be agreed
	Patience time.Duration // how long nothing is agreed until it goes on
	alone    atomic.Uint64 // what was agreed when patience ran out last
}

const (
	MaxUncommitted = 1_024
	massPatience   = 2 * time.Second
)

func NewPacedStore(s *store.Store) *PacedStore {
	return &PacedStore{Store: s, Ahead: MaxUncommitted, Patience: massPatience}
}

// Append is the store's, and returns once the group has caught up.
func (p *PacedStore) Append(ctx context.Context, drafts ...record.Draft) ([]record.EditID, error) {
	ids, err := p.Store.Append(ctx, drafts...)
	if err == nil && p.PendingCount() > p.Ahead && p.agreed() != p.alone.Load() {
		p.wait(ctx)
	}
	return ids, err
}

func (p *PacedStore) wait(ctx context.Context) {
	changes := p.Subscribe(1)
	defer changes.Close()
	agreed, over := p.agreed(), time.After(p.Patience)
	for p.PendingCount() > p.Ahead {
		select {
		case _, open := <-changes.C():
			if !open {
				return
			}
			if now := p.agreed(); now != agreed {
				agreed, over = now, time.After(p.Patience)
			}
		case <-over:
			p.alone.Store(p.agreed())
			return
		case <-ctx.Done():
			return
		}
	}
}

// agreed counts the changes that were agreed, of all spaces.
func (p *PacedStore) agreed() (sum uint64) {
	for _, f := range p.Frontiers() {
		sum += f.Commit
	}
	return sum
}
