package scheduler

import (
	"context"

	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// Proposals collects the system's edits and appends them in batches, waiting while the cluster is behind. It is not safe for concurrent
// use.
type Proposals struct {
	env    *Env
	queued []record.Draft
}

// Add queues edits, skipping those that this device has proposed already and that are undecided. A full batch is sent at once.
func (p *Proposals) Add(ctx context.Context, drafts ...record.Draft) error {
	for _, draft := range drafts {
		if p.isAlreadyProposed(draft) {
			continue
		}
		if p.queued = append(p.queued, draft); len(p.queued) < limit.BatchEdits {
			continue
		}
		if err := p.Send(ctx); err != nil {
			return err
		}
	}
	return nil
}

// Send appends the queued edits to the store.
func (p *Proposals) Send(ctx context.Context) error {
	if len(p.queued) == 0 {
		return nil
	}
	drafts := p.queued
	p.queued = nil
	_, err := p.env.Paced.Append(ctx, drafts...)
	return err
}

// isAlreadyProposed reports whether an undecided system edit of this device has the same action, record and item as draft.
func (p *Proposals) isAlreadyProposed(draft record.Draft) bool {
	first := draft.Mutations[0]
	for _, edit := range p.env.Store.PendingOf(first.Record) {
		own := edit.Author == (record.ID{}) && edit.ID.Device == p.env.Device
		if own && edit.Action == draft.Action && len(edit.Mutations) > 0 && edit.Mutations[0].Item == first.Item {
			return true
		}
	}
	return false
}

// Proposals returns an empty batch of system edits.
func (e *Env) Proposals() *Proposals { return &Proposals{env: e} }
