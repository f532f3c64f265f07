package imports

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
)

// recoverInterrupted completes the journal's entries of the imports that a crash has ended. It runs at the start, before any later edit
// could be taken for theirs.
func (im *Imports) recoverInterrupted(ctx context.Context) error {
	for _, r := range im.journal.all() {
		if r.Ended || r.IsRecovered {
			continue
		}
		found := recovery{im, r, im.journal.all()}
		if err := found.countIfUncounted(); err != nil {
			return err
		}
		if err := found.claimPendingBatch(ctx); err != nil {
			return err
		}
		if err := found.claimFollowingEdits(); err != nil {
			return err
		}
		found.run.Pending, found.run.IsRecovered = nil, true
		if err := im.journal.checkpoint(found.run); err != nil {
			return err
		}
	}
	return nil
}

// recovery finds the edits that an import has stored but not noted.
type recovery struct {
	*Imports
	run  run
	runs []run // the whole journal
}

// countIfUncounted counts the records of a run that an earlier release has noted without counts.
func (r *recovery) countIfUncounted() error {
	if r.run.Created+r.run.Changed > 0 {
		return nil
	}
	counted := map[record.ID]bool{}
	for _, edits := range r.run.Edits {
		for n := range edits.Count {
			edit, err := r.config.Store.Edit(edits.at(n))
			if err != nil {
				return err
			}
			r.run.count(cmp.Or(edit, &record.Edit{}).Mutations, counted)
		}
	}
	return nil
}

// claimPendingBatch looks in the histories of the records that the import was about to write.
func (r *recovery) claimPendingBatch(ctx context.Context) error {
	var ids []record.EditID
	for _, id := range r.run.Pending {
		rows, err := r.config.Store.History(ctx, id)
		if err != nil {
			return err
		}
		for _, row := range rows {
			ids = append(ids, row.Edit)
		}
	}
	slices.SortFunc(ids, record.EditID.Compare)
	counted := map[record.ID]bool{}
	for _, id := range slices.Compact(ids) {
		if _, err := r.claim(id, counted); err != nil {
			return err
		}
	}
	return nil
}

// claimFollowingEdits reads on from the known edits, because a power cut can lose the last checkpoints.
func (r *recovery) claimFollowingEdits() (err error) {
	counted := map[record.ID]bool{}
	for i := range r.run.Edits {
		for isOwn := true; isOwn; {
			if isOwn, err = r.claim(r.run.Edits[i].at(r.run.Edits[i].Count), counted); err != nil {
				return err
			}
		}
	}
	return nil
}

// claim adds an edit to the run if the same person has imported it on this device since the run began, and no run has it yet.
func (r *recovery) claim(id record.EditID, counted map[record.ID]bool) (bool, error) {
	isKnown := func(other run) bool { return other.Edits.has(id) || other.Undo.has(id) }
	if id.Device != r.config.Device || isKnown(r.run) || slices.ContainsFunc(r.runs, isKnown) {
		return false, nil
	}
	edit, err := r.config.Store.Edit(id)
	if err != nil || edit == nil || edit.Action != exchange.Action || edit.Author != r.run.Person || edit.Time < clock.At(r.run.At) {
		return false, err
	}
	r.run.Edits, r.run.Until = r.run.Edits.with(id), max(r.run.Until, edit.Time)
	r.run.count(edit.Mutations, counted)
	return true, nil
}
