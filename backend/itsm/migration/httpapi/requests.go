package httpapi

import (
	"context"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/migration/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// APIImportRequest asks the leader to act on an import.
type APIImportRequest struct {
	Action string `json:"action" enum:"preview,run,stop,cut_over,cut_over_now" doc:"run also resumes; cut_over_now skips the last update"`
}

type requestInput struct {
	web.ByID
	Body APIImportRequest
}

// saveRequest saves a request for the leader, which alone can use the secret. A cut-over also changes the mode, in the same edit.
func saveRequest(ctx context.Context, r *site.ReadContext, in *requestInput) (status service.APIImportStatus, err error) {
	state, err := service.FindImport(ctx, r, in.ID)
	if err != nil {
		return status, err
	}
	action, job := in.Body.Action, migration.RequestJob
	cutsOver := action == migration.ActionCutOver || action == migration.ActionCutOverNow
	switch {
	case state.Archived:
		return status, fault.New(fault.Conflict, service.Op, i18n.T("migration.archived", "This API import is archived. Restore it first."))
	case cutsOver && state.Text(migration.FieldMode) != migration.ModeCopy && !service.StatusOf(r, state).HasCopies:
		return status, fault.New(
			fault.Conflict, service.Op, i18n.T("migration.noCopies", "This API import has no read-only copies to cut over."),
		)
	case action == migration.ActionPreview:
		job = migration.PreviewRequestJob
	}
	drafts, err := service.ProgressDrafts(r.Desk, state.ID, job, migration.Request{ID: uuid.NewString(), Action: action})
	if err != nil {
		return status, err
	}
	edit := drafts[0]
	edit.Author, edit.Action = r.Actor.Person, "edit"
	if cutsOver && state.Text(migration.FieldMode) == migration.ModeCopy {
		edit.Mutations = append(edit.Mutations, state.SetMutation(migration.FieldMode, record.Text(migration.ModeOpen)))
	}
	if err := r.Desk.CheckLocally(service.Op, edit); err != nil {
		return status, err
	}
	if _, err := r.Desk.Store().Append(ctx, edit); err != nil {
		return status, err
	}
	return getStatus(ctx, r.NewReadContext(), &in.ByID)
}
