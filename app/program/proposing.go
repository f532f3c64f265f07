package program

import (
	"context"

	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// proposals gather what the system has to write, so that much of it takes few saves. The store that they go to has them wait while the group has many to decide
// on.
type proposals struct {
	sharing *sharing
	waiting []record.Draft
}

// add takes those of the system's edits that this device has not proposed already and that wait to be decided.
func (p *proposals) add(ctx context.Context, drafts ...record.Draft) error {
	for _, draft := range drafts {
		if p.sharing.proposed(draft) {
			continue
		}
		if p.waiting = append(p.waiting, draft); len(p.waiting) < limit.BatchEdits {
			continue
		}
		if err := p.send(ctx); err != nil {
			return err
		}
	}
	return nil
}

// send writes what waits.
func (p *proposals) send(ctx context.Context) error {
	if len(p.waiting) == 0 {
		return nil
	}
	drafts := p.waiting
	p.waiting = nil
	_, err := p.sharing.masses.Append(ctx, drafts...)
	return err
}

// proposed reports whether this device has made a proposal already that waits to be decided.
func (sh *sharing) proposed(draft record.Draft) bool {
	first := draft.Mutations[0]
	for _, edit := range sh.site.store.PendingOf(first.Record) {
		own := edit.Author == (record.ID{}) && edit.ID.Device == sh.site.program.device.ID()
		if own && edit.Action == draft.Action && len(edit.Mutations) > 0 && edit.Mutations[0].Item == first.Item {
			return true
		}
	}
	return false
}
