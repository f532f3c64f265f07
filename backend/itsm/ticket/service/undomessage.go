package service

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/site"
)

const OpUndoMessage = "api.undoMessage"

// What has become of the email of a message that was to be undone.
const (
	emailStopped   = "stopped"
	emailUnsynced  = "unsynced"  // the message was still tentative, so its retraction syncs with it
	emailUncertain = "uncertain" // the leader may have sent it before it learns of the retraction
	EmailSent      = "sent"
)

// OwnEntry returns the reply or note with an id. It fails unless the person wrote it and has not retracted it.
func OwnEntry(state *record.State, item string, person record.ID) (*record.Item, error) {
	id, err := site.ParseID(item)
	if err != nil {
		return nil, err
	}
	if note := offline.WithheldReply(state, id); note != nil {
		id = note.ID
	}
	entries := slices.Concat(state.Fields[trait.FieldReplies].Items, state.Fields[trait.FieldNotes].Items)
	at := slices.IndexFunc(entries, func(entry record.Item) bool { return entry.ID == id && entry.Author == person })
	if _, isRetracted := trait.Retracted(entries)[id]; at < 0 || isRetracted || entries[at].Edit == state.Created.Edit {
		return nil, fault.New(fault.NotFound, OpUndoMessage, i18n.T(
			"undoMessage.notFound", "This message cannot be undone. It is not yours, is no longer on the ticket, or was undone already.",
		))
	}
	return &entries[at], nil
}

// RetractEntry undoes the edit that added an entry. A field that has been edited since must not prevent that, so it is kept and reported.
// The start of work and a new restriction stay too: the first is an edit of its own, and lifting the second could expose the ticket.
// A status that was set with the entry is reverted together with the assignment that it caused.
func RetractEntry(ctx context.Context, v *site.Services, state *record.State, entry *record.Item) (*record.State, bool, error) {
	withdrawn, err := v.Parked().Withdraw(ctx, entry.Edit)
	if err != nil {
		return nil, false, err
	}
	if withdrawn[entry.Edit] {
		state, err = v.Desk.Find(OpUndoMessage, state.ID)
		return state, false, err
	}
	rows, err := v.Store.History(ctx, state.ID)
	if err != nil {
		return nil, false, err
	}
	setsStatus := func(row record.Change) bool { return row.Edit == entry.Edit && row.Field == trait.FieldStatus }
	mayClaim := slices.ContainsFunc(rows, setsStatus)
	rows = slices.DeleteFunc(slices.Clone(rows), func(row record.Change) bool {
		return row.Action == desk.ActionStartWork && (!mayClaim || row.Field != trait.FieldAssignee) ||
			row.Field == record.FieldRestrictedTo
	})
	for keptEdits := false; ; keptEdits = true {
		intent, changed, err := v.Desk.UndoIntent(state.ID, entry.Edit, rows, v.IsReadOnly)
		if err != nil {
			return nil, false, err
		}
		for i := range intent.Mutations { // a restored value would otherwise conflict with the one that it replaces
			if m := &intent.Mutations[i]; m.Op == record.OpSet {
				m.Seen = state.SeenIn(m.Field)
			}
		}
		revertsStatus := slices.ContainsFunc(rows, setsStatus)
		if changed == "" && (!revertsStatus || v.Desk.PhaseOf(state) != string(workflow.Closed)) {
			if undone, err := v.Desk.Edit(ctx, v.Actor, intent); err == nil || !revertsStatus {
				return undone, keptEdits, err
			}
		}
		// A status that has to stay keeps the values that were entered with it.
		keepsStatus := changed == "" || changed == trait.FieldStatus
		rows = slices.DeleteFunc(rows, func(row record.Change) bool { return keepsStatus || row.Field == changed })
	}
}

// EmailAfterRetraction says whether an entry's email is stopped. That is certain once its retraction is committed before the email is due,
// so it waits briefly for the leader.
func EmailAfterRetraction(ctx context.Context, v *site.Services, state *record.State, entry *record.Item, dueAt time.Time) string {
	const waitMax, pollInterval = 3 * time.Second, 20 * time.Millisecond
	if dueAt.IsZero() {
		return emailStopped
	}
	if v.Desk.IsTentative(state.ID, entry.Edit) {
		return emailUnsynced
	}
	entries := slices.Concat(state.Fields[trait.FieldReplies].Items, state.Fields[trait.FieldNotes].Items)
	at := slices.IndexFunc(entries, func(one record.Item) bool { return one.Value.AsNamed()[trait.ItemRetracts].AsRef() == entry.ID })
	ctx, cancel := context.WithTimeout(ctx, waitMax)
	defer cancel()
	for at >= 0 && ctx.Err() == nil && v.Now().Before(dueAt) {
		if !v.Desk.IsTentative(state.ID, entries[at].Edit) {
			return emailStopped
		}
		time.Sleep(pollInterval)
	}
	return emailUncertain
}
