package api

import (
	"context"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/site"
)

// getEditMark responds with the id of the newest tentative or parked edit of each incarnation of this device. A script passes the mark
// to waitForCommit to learn which of its later edits were refused.
func getEditMark(ctx context.Context, r *site.ReadContext) (site.EditMark, error) {
	newest := map[record.Incarnation]record.EditID{}
	track := func(id record.EditID) {
		if id.Device == r.Device && id.Sequence > newest[id.Incarnation].Sequence {
			newest[id.Incarnation] = id
		}
	}
	// Tentative edits come first, so that one that is parked meanwhile is still found.
	for _, space := range r.Store.Spaces() {
		for _, edit := range r.Store.PendingAfter(space, store.PendingCursor{}, r.Store.PendingIn(space)) {
			track(edit.ID)
		}
	}
	parked, err := site.AllParked(ctx, r.Store)
	for _, p := range parked {
		track(p.Edit.ID)
	}
	mark := site.EditMark{After: []string{}}
	for _, id := range newest {
		mark.After = append(mark.After, id.String())
	}
	slices.Sort(mark.After)
	return mark, err
}
