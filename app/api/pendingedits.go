package api

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
)

type pendingEditsInput struct {
	Limit int `query:"limit" default:"100" minimum:"1" maximum:"1000"`
}

// listPendingEdits responds with the oldest tentative edits of all devices, and their total number.
func listPendingEdits(_ context.Context, r *site.ReadContext, in *pendingEditsInput) (site.PendingEdits, error) {
	return site.BuildPendingEdits(r.Services, in.Limit)
}

type DiscardEditsInputBody struct {
	Edits []string `json:"edits" minItems:"1" maxItems:"200"`
}

// discardEdits discards edits that cannot be applied because a record is missing, and responds with the remaining tentative edits. It
// discards nothing if any of them is unknown (fault.NotFound) or is neither parked nor blocked (fault.Conflict).
func discardEdits(ctx context.Context, r *site.ReadContext, in *DiscardEditsInputBody) (site.PendingEdits, error) {
	const op = "api.giveUp"
	ids, err := site.ParseEditIDs(in.Edits)
	if err != nil {
		return site.PendingEdits{}, err
	}
	if err := site.WithSettler(ctx, r.Services, func(s site.Settler) error { return s.Discard(ctx, op, ids) }); err != nil {
		return site.PendingEdits{}, err
	}
	return site.BuildPendingEdits(r.Services, pendingEditsShown)
}

// pendingEditsShown is the number of tentative edits in the response to discarding some.
const pendingEditsShown = 100

type RetryInputBody struct {
	Edit string `json:"edit"`
}

// retryEdit applies the whole action of a parked edit to the current records, and responds with a reference to the edit's record. An
// action that is settled already stays as it is.
func retryEdit(ctx context.Context, r *site.ReadContext, in *RetryInputBody) (site.Ref, error) {
	const op = "api.retry"
	ids, err := site.ParseEditIDs([]string{in.Edit})
	if err != nil {
		return site.Ref{}, err
	}
	edit, err := r.Store.Edit(ids[0])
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
	err = site.WithSettler(ctx, r.Services, func(s site.Settler) error {
		if action, isOpen := s.Open[edit.ID]; isOpen {
			return s.Apply(ctx, action, nil, nil)
		}
		return nil
	})
	return *r.Ref(edit.Mutations[0].Record), err
}
