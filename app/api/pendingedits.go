package api

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type pendingEditsInput struct {
	Limit int `query:"limit" default:"100" minimum:"1" maximum:"1000"`
}

// listPendingEdits responds with the oldest tentative edits of all devices, and their total number.
func (s *routes) listPendingEdits(ctx context.Context, in *pendingEditsInput) (*web.Body[site.PendingEdits], error) {
	v, err := s.Services(ctx, "api.waiting")
	if err != nil {
		return nil, err
	}
	return web.Respond(site.BuildPendingEdits(v, in.Limit))
}

type discardEditsInput struct {
	Body struct {
		Edits []string `json:"edits" minItems:"1" maxItems:"200"`
	}
}

// discardEdits discards edits that cannot be applied because a record is missing, and responds with the remaining tentative edits. It
// discards nothing if any of them is unknown (fault.NotFound) or is neither parked nor blocked (fault.Conflict).
func (s *routes) discardEdits(ctx context.Context, in *discardEditsInput) (*web.Body[site.PendingEdits], error) {
	const op = "api.giveUp"
	v, err := s.Services(ctx, op)
	if err != nil {
		return nil, err
	}
	ids, err := site.ParseEditIDs(in.Body.Edits)
	if err != nil {
		return nil, err
	}
	if err := site.WithSettler(ctx, v, func(s site.Settler) error { return s.Discard(ctx, op, ids) }); err != nil {
		return nil, err
	}
	return web.Respond(site.BuildPendingEdits(v, pendingEditsShown))
}

// pendingEditsShown is the number of tentative edits in the response to discarding some.
const pendingEditsShown = 100

type retryInput struct {
	Body struct {
		Edit string `json:"edit"`
	}
}

// retryEdit applies the whole action of a parked edit to the current records, and responds with a reference to the edit's record. An
// action that is settled already stays as it is.
func (s *routes) retryEdit(ctx context.Context, in *retryInput) (*web.Body[site.Ref], error) {
	const op = "api.retry"
	v, err := s.Services(ctx, op)
	if err != nil {
		return nil, err
	}
	ids, err := site.ParseEditIDs([]string{in.Body.Edit})
	if err != nil {
		return nil, err
	}
	edit, err := v.Store.Edit(ids[0])
	if err != nil {
		return nil, err
	}
	if edit == nil {
		return nil, fault.New(
			fault.NotFound, op, i18n.T("api.editResolved", "This edit is no longer on this device. It may already have been resolved."),
		)
	}
	if len(edit.Mutations) == 0 {
		return nil, fault.New(
			fault.Conflict, op, i18n.T("desk.retryUnreadable", "This edit cannot be read on this device, so it cannot be retried."),
		)
	}
	err = site.WithSettler(ctx, v, func(s site.Settler) error {
		if action, isOpen := s.Open[edit.ID]; isOpen {
			return s.Apply(ctx, action, nil, nil)
		}
		return nil
	})
	return web.Respond(*v.Ref(edit.Mutations[0].Record), err)
}
