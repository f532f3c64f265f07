package site

import (
	"context"
	"slices"

	"holdfast/backend/engine/record"
)

// WithdrawParked undoes those of the actor's edits that are parked, each with the later edits that wait with it, and returns them.
func WithdrawParked(ctx context.Context, v *Services, edits ...record.EditID) (map[record.EditID]bool, error) {
	withdrawn := map[record.EditID]bool{}
	return withdrawn, WithSettler(ctx, v, func(s Settler) error {
		var drafts []record.Draft
		for _, id := range edits {
			parts := s.Open[id].edits()
			at := slices.IndexFunc(parts, func(e *record.Edit) bool { return e.ID == id && e.Author == v.Actor.Person })
			if at < 0 {
				continue
			}
			parts = slices.DeleteFunc(parts[at:], func(e *record.Edit) bool { return withdrawn[e.ID] })
			own, err := v.Desk.WithdrawDrafts(v.Actor, parts)
			if err != nil {
				return err
			}
			drafts = append(drafts, own...)
			for _, part := range parts {
				withdrawn[part.ID] = true
			}
		}
		_, err := v.Desk.Store().Append(ctx, drafts...)
		return err
	})
}
