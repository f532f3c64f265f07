package conflict

import (
	"context"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/site/parked"
)

// EditMark separates the edits that this device has made so far from later ones.
type EditMark struct {
	After []string `json:"after" doc:"pass it to settle, which then reports the later edits that were rejected"`
}

// RefusedEdit is an edit of this device that the leader parked for review.
type RefusedEdit struct {
	Edit    string     `json:"edit"`
	Records []string   `json:"records" doc:"the ids of the records that it changes"`
	Reason  ReasonView `json:"reason"`
}

// refusedAfter returns the current user's edits on this device that the leader refused (parked) and that are newer than the edit ids in
// mark, which a script fetched before it began writing.
func refusedAfter(ctx context.Context, v *Reviewer, mark *EditMark) ([]RefusedEdit, error) {
	earlier := map[record.Incarnation]uint64{}
	for _, text := range mark.After {
		id, err := record.ParseEditID(text)
		if err != nil {
			return nil, err
		}
		earlier[id.Incarnation] = id.Sequence
	}
	var refused []RefusedEdit
	edits, err := parked.All(ctx, v.Store)
	for _, p := range edits {
		if id := p.Edit.ID; id.Device != v.Device || p.Edit.Author != v.Actor.Person || id.Sequence <= earlier[id.Incarnation] {
			continue
		}
		edit := RefusedEdit{Edit: p.Edit.ID.String(), Reason: reasonView(v, p)}
		for _, id := range parked.EditedRecords(p.Edit) {
			edit.Records = append(edit.Records, id.String())
		}
		refused = append(refused, edit)
	}
	return refused, err
}

// GetEditMark returns the id of the newest tentative or parked edit of each incarnation of this device. A script passes the mark
// to WaitForCommit to learn which of its later edits were refused.
func GetEditMark(ctx context.Context, r *Reviewer) (EditMark, error) {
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
	edits, err := parked.All(ctx, r.Store)
	for _, p := range edits {
		track(p.Edit.ID)
	}
	mark := EditMark{After: []string{}}
	for _, id := range newest {
		mark.After = append(mark.After, id.String())
	}
	slices.Sort(mark.After)
	return mark, err
}
