package scheduler

import (
	"context"

	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// Proposals gather what the system has to write, so that much of it takes few saves. The store that they go to has them wait while the group has many to decide
// on.
type Proposals struct {
	env     *Env
	waiting []record.Draft
}

// Add takes those of the system's edits that this device has not proposed already and that wait to be decided.
func (p *Proposals) Add(ctx context.Context, drafts ...record.Draft) error {
	for _, draft := range drafts {
		if p.proposed(draft) {
			continue
		}
		if p.waiting = append(p.waiting, draft); len(p.waiting) < limit.BatchEdits {
			continue
		}
		if err := p.Send(ctx); err != nil {
			return err
		}
	}
	return nil
}

// Send writes what waits.
func (p *Proposals) Send(ctx context.Context) error {
	if len(p.waiting) == 0 {
		return nil
	}
	drafts := p.waiting
	p.waiting = nil
	_, err := p.env.Paced.Append(ctx, drafts...)
	return err
}

// proposed reports whether this device has made a proposal already that waits to be decided.
func (p *Proposals) proposed(draft record.Draft) bool {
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
