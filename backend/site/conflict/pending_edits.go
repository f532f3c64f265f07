package conflict

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/site"
)

// PendingEdit is a tentative edit.
type PendingEdit struct {
	Edit           string      `json:"edit"`
	Record         site.Ref    `json:"record"`
	Action         string      `json:"action"`
	At             time.Time   `json:"at"`
	By             *site.Ref   `json:"by"`
	Device         string      `json:"device"`
	Texts          []TypedText `json:"texts" doc:"the text that the user entered"`
	Status         string      `json:"status,omitempty" doc:"the label of the status to which the edit changes its record"`
	Newer          bool        `json:"newer" doc:"made by a newer version of Holdfast; it is kept, and takes effect after an update"`
	MissingRecords []string    `json:"lacks" doc:"missing records that it changes and that no known edit creates; they block it and all later edits of its device. See give-up-changes"`
	BlockedBy      string      `json:"behind,omitempty" doc:"the earlier edit of the same device that blocks it"`
}

// PendingEdits lists the tentative edits, oldest first.
type PendingEdits struct {
	Edits []PendingEdit `json:"edits"`
	Total int           `json:"total"`
}

// BuildPendingEdits returns up to maxEdits tentative edits of all spaces, oldest first, and their total number. An edit that follows a
// blocked edit of the same device names it in BlockedBy.
func BuildPendingEdits(v *Reviewer, maxEdits int) (PendingEdits, error) {
	list := PendingEdits{Edits: []PendingEdit{}, Total: v.Store.PendingCount()}
	for _, space := range v.Store.Spaces() {
		blockers := map[record.Incarnation]string{}
		for _, edit := range v.Store.PendingAfter(space, store.PendingCursor{}, maxEdits) {
			view, err := pendingEditView(v, edit)
			if err != nil {
				return list, err
			}
			if view.BlockedBy = blockers[edit.ID.Incarnation]; view.BlockedBy == "" && len(view.MissingRecords) > 0 {
				blockers[edit.ID.Incarnation] = view.Edit
			}
			list.Edits = append(list.Edits, view)
		}
	}
	slices.SortStableFunc(list.Edits, func(a, b PendingEdit) int { return a.At.Compare(b.At) })
	list.Edits = list.Edits[:min(len(list.Edits), maxEdits)]
	return list, nil
}

// pendingEditView returns the JSON form of a tentative edit, with its typed texts and the missing records that block it. The caller
// sets BlockedBy.
func pendingEditView(v *Reviewer, edit *record.Edit) (PendingEdit, error) {
	view := PendingEdit{
		Edit: edit.ID.String(), Action: edit.Action, At: edit.Time.Time(), By: v.Ref(edit.Author),
		Device: v.DeviceName(edit.ID.Device).Name, Newer: v.IsFromNewerVersion(edit), Texts: typedTexts(v, edit),
		MissingRecords: []string{},
	}
	if len(edit.Mutations) > 0 {
		view.Record = *v.Ref(edit.Mutations[0].Record)
	}
	for i := range edit.Mutations {
		if m := &edit.Mutations[i]; m.Op == record.OpTransition && m.Record == edit.Mutations[0].Record {
			view.Status = targetLabel(v, edit, m) // the last one, because those before it are intermediate
		}
	}
	missing, err := missingRecords(v, edit)
	for _, id := range missing {
		view.MissingRecords = append(view.MissingRecords, id.String())
	}
	return view, err
}

// missingRecords returns the records that an edit changes but that neither exist nor are created by a tentative edit.
func missingRecords(v *Reviewer, edit *record.Edit) ([]record.ID, error) {
	missing, err := record.MissingRecords(v.Store, edit)
	return slices.DeleteFunc(missing, func(id record.ID) bool {
		return slices.ContainsFunc(v.Store.PendingOf(id), func(other *record.Edit) bool { return other.Creates(id) })
	}), err
}

// discard gives up blocked edits, and dismisses the whole actions of parked ones.
func (s settler) discard(ctx context.Context, op string, ids []record.EditID) error {
	edits := make([]*record.Edit, 0, len(ids))
	for _, id := range ids {
		if _, isParked := s.Open[id]; isParked {
			continue
		}
		edit, err := s.Store.Edit(id)
		if err != nil {
			return err
		}
		if edit == nil {
			return fault.New(
				fault.NotFound, op,
				i18n.T("api.editDiscarded", "This edit is no longer on this device. It may already have been discarded."),
			)
		}
		missing, err := missingRecords(s.Reviewer, edit)
		if err != nil {
			return err
		}
		if len(missing) == 0 {
			return fault.New(
				fault.Conflict, op,
				i18n.T(
					"api.editNotBlocked",
					"This edit does not depend on a missing record and will sync automatically. Nothing was discarded.",
				),
			)
		}
		edits = append(edits, edit)
	}
	if err := offline.GiveUp(ctx, s.Desk, s.Actor, edits); err != nil {
		return err
	}
	for _, id := range ids {
		if action, isOpen := s.Open[id]; isOpen {
			if err := s.Dismiss(ctx, action); err != nil {
				return err
			}
		}
	}
	return nil
}

type DiscardEditsInputBody struct {
	Edits []string `json:"edits" minItems:"1" maxItems:"200"`
}

// DiscardEdits discards edits that cannot be applied because a record is missing, and returns the remaining tentative edits. It
// discards nothing if any of them is unknown (fault.NotFound) or is neither parked nor blocked (fault.Conflict).
func DiscardEdits(ctx context.Context, r *Reviewer, in *DiscardEditsInputBody) (PendingEdits, error) {
	const op = "api.giveUp"
	ids, err := site.ParseEditIDs(in.Edits)
	if err != nil {
		return PendingEdits{}, err
	}
	if err := withSettler(ctx, r, func(s settler) error { return s.discard(ctx, op, ids) }); err != nil {
		return PendingEdits{}, err
	}
	return BuildPendingEdits(r, pendingEditsShown)
}

// pendingEditsShown is the number of tentative edits in the response to discarding some.
const pendingEditsShown = 100

type RetryInputBody struct {
	Edit string `json:"edit"`
}

// RetryEdit applies the whole action of a parked edit to the current records, and returns a reference to the edit's record. An
// action that is settled already stays as it is.
func RetryEdit(ctx context.Context, r *Reviewer, in *RetryInputBody) (site.Ref, error) {
	const op = "api.retry"
	id, err := record.ParseEditID(in.Edit)
	if err != nil {
		return site.Ref{}, err
	}
	edit, err := r.Store.Edit(id)
	if err != nil {
		return site.Ref{}, err
	}
	if edit == nil {
		return site.Ref{}, fault.New(
			fault.NotFound, op, i18n.T("api.editResolved", "This edit is no longer on this device. It may already have been resolved."),
		)
	}
	if len(edit.Mutations) == 0 {
		return site.Ref{}, fault.New(
			fault.Conflict, op, i18n.T("desk.retryUnreadable", "This edit cannot be read on this device, so it cannot be retried."),
		)
	}
	err = withSettler(ctx, r, func(s settler) error {
		if action, isOpen := s.Open[edit.ID]; isOpen {
			return s.apply(ctx, action, nil, nil)
		}
		return nil
	})
	return *r.Ref(edit.Mutations[0].Record), err
}
