package service

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/outage"
)

// writtenUpdates returns the status updates of an outage record, oldest first, without edits that were undone and texts that were erased.
// committedOnly also leaves out tentative edits. An archived outage has none. If the history cannot be read, it returns nil and r.Err
// reports that.
func writtenUpdates(r *desk.RecordCache, state *record.State, committedOnly bool) []outage.Update {
	if state.Archived {
		return nil
	}
	history, readable := r.Desk().History(state.ID)
	if !readable {
		r.Fail(fault.New(
			fault.Unavailable, "continuity.OutageUpdates",
			i18n.T("status.historyUnreadable", "The history of an outage cannot be read. Run holdfast doctor to check this device's data."),
		))
	}
	history = slices.DeleteFunc(history, func(row record.Change) bool {
		erased := row.Action == record.ActionRedact || row.To.AsText() == record.Removed
		return erased || row.Result == record.Parked || row.Result == record.Poison || committedOnly && row.Result == ""
	})
	return outage.Updates(withoutUndone(history))
}

// withoutUndone removes from a record's history, in place, the rows of each undo and of the edit that it reverted. That is the previous
// edit of the same field, because an undo is refused once the field has changed again.
func withoutUndone(history []record.Change) []record.Change {
	reverted := map[record.EditID]bool{}
	for i, undo := range slices.Backward(history) {
		if undo.Action != desk.ActionUndo || reverted[undo.Edit] {
			continue
		}
		for _, earlier := range slices.Backward(history[:i]) {
			if earlier.Edit != undo.Edit && earlier.Field == undo.Field && earlier.To.Equal(undo.From) {
				reverted[earlier.Edit] = true
				break
			}
		}
	}
	return slices.DeleteFunc(history, func(row record.Change) bool { return row.Action == desk.ActionUndo || reverted[row.Edit] })
}
