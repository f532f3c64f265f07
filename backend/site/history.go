package site

import (
	"context"
	"slices"

	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

type RecentActivityInput struct {
	Limit int `query:"limit" default:"50" minimum:"1" maximum:"200"`
}

// ActivityEntry is a history entry with its record.
type ActivityEntry struct {
	HistoryEntry
	Record Ref `json:"record"`
}

// RecentActivity lists the newest history entries of all records, newest first.
type RecentActivity struct {
	Changes []ActivityEntry `json:"changes"`
}

// ListRecentActivity returns the newest history entries of the most recently edited records, newest first. It leaves out the kinds
// that KindsHiddenFromActivity names, the entries that a record's own history leaves out, and those that hint at a restricted record.
func ListRecentActivity(ctx context.Context, r *ReadContext, in *RecentActivityInput) (RecentActivity, error) {
	newest, records := RecentActivity{Changes: []ActivityEntry{}}, r.Desk.Records()
	for _, row := range r.Tables.Newest(min(in.Limit, limit.PageRowsMax), KindsHiddenFromActivity(r.Services)...) {
		changes, err := r.Store.History(ctx, row.ID)
		if err != nil {
			return RecentActivity{}, err
		}
		for i := range changes {
			if !isShownInHistory(r.Services, row.Kind, &changes[i]) {
				continue
			}
			entry := BuildHistoryEntry(r.Services, row.Kind, &changes[i])
			if showUndoOfImport(records, row.ID, &changes[i], &entry); !hintsAtRestrictedRecord(row.Kind, &entry) {
				newest.Changes = append(newest.Changes, ActivityEntry{entry, *r.Ref(row.ID)})
			}
		}
	}
	slices.SortStableFunc(newest.Changes, func(a, b ActivityEntry) int { return b.At.Compare(a.At) })
	newest.Changes = newest.Changes[:min(len(newest.Changes), in.Limit)]
	return newest, records.Err()
}

// hintsAtRestrictedRecord reports whether the time of a history entry could link a restricted record to a team or person. This covers a
// team's first restriction, and to the people whom an email or the portal adds or updates.
func hintsAtRestrictedRecord(kind string, entry *HistoryEntry) bool {
	return entry.Field == identity.FieldHoldsRestricted || kind == identity.Person && (entry.Action == "mail" || entry.Action == "portal")
}

// History is a record's history, newest last.
type History struct {
	Changes []HistoryEntry `json:"changes"`
}

// RecordHistory returns who changed which field of a record, when and on which device, newest last. That of a converted ticket begins
// with its former records.
func RecordHistory(ctx context.Context, r *ReadContext, state *record.State) (History, error) {
	history, records := History{Changes: []HistoryEntry{}}, r.Desk.Records()
	for _, one := range lineage.WithFormer(records, state) {
		changes, err := r.Store.History(ctx, one.ID)
		if err != nil {
			return History{}, err
		}
		for i := range changes {
			if isShownInHistory(r.Services, one.Kind, &changes[i]) {
				entry := BuildHistoryEntry(r.Services, one.Kind, &changes[i])
				showUndoOfImport(records, one.ID, &changes[i], &entry)
				history.Changes = append(history.Changes, entry)
			}
		}
	}
	if !r.Desk.RulesOf(state.Kind).IsTicket {
		showReplayedAsEdits(history.Changes)
	}
	return history, records.Err()
}

// actionUndoImport is the action that the history shows for the undo of an import. No edit is stored with it.
const actionUndoImport = "undo_import"

// showUndoOfImport gives an entry the action and time of the undo of an import, if its row belongs to one.
func showUndoOfImport(records *desk.RecordCache, id record.ID, row *record.Change, entry *HistoryEntry) {
	if at := records.ImportUndoneAt(id, row); at != 0 {
		entry.Action, entry.At = actionUndoImport, at.Time()
	}
}

// showReplayedAsEdits turns the entries that a record brought from another site back into their authors' edits, in the order of their
// times. They begin the history.
func showReplayedAsEdits(entries []HistoryEntry) {
	count := 0
	for ; count < len(entries) && entries[count].Action == desk.ActionArrive; count++ {
		if entry := &entries[count]; entry.By != nil {
			entry.Action, entry.Device = "edit", NamedID{}
			if entry.At.Equal(entries[0].At) {
				entry.Action = "create"
			}
		}
	}
	slices.SortStableFunc(entries[:count], func(a, b HistoryEntry) int { return a.At.Compare(b.At) })
}

// isShownInHistory reports whether people should see a history row. It is false for the engine's bookkeeping of restricted records, and for
// a provisional approval that has since been committed, because the deciding vote's rows show the real transition.
// Hidden and routine fields are left out too.
func isShownInHistory(v *Services, kindName string, change *record.Change) bool {
	if kind, known := v.Kinds.Kind(kindName); known {
		if field, _ := kind.Field(change.Field); field.Hidden || field.Routine {
			return false
		}
	}
	if v.Desk.RulesOf(kindName).Drafts[change.Field] != "" && change.Result == record.Merged && change.To.IsErased() {
		return false // the edit went into the draft, which has a row of its own
	}
	return change.Action != record.ActionRewrite && !approvals.IsCommittedAdvance(change) && !record.IsPlacementField(change.Field)
}

// KindsHiddenFromActivity returns the kinds that the list of recent activity leaves out: internal kinds, the configuration repository,
// devices, invites and those that an area hides.
func KindsHiddenFromActivity(v *Services) []string {
	kinds := append(v.Kinds.Having(trait.Internal), desk.Repository, identity.Device, identity.Invite)
	for kind, presenter := range v.Extensions.kinds {
		if presenter.HiddenFromActivity {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}
