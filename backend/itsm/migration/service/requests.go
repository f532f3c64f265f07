package service

import (
	"context"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/site"
)

// SaveRequest saves a request for the leader, which alone can use the secret. A cut-over also changes the mode, in the same edit. No
// request stores tickets before somebody has said who may read them; see chooseReaders.
func SaveRequest(ctx context.Context, r *site.ReadContext, id, action, readers string) (status APIImportStatus, err error) {
	state, err := findImport(ctx, r, id)
	if err != nil {
		return status, err
	}
	job := migration.RequestJob
	cutsOver := action == migration.ActionCutOver || action == migration.ActionCutOverNow
	switch {
	case state.Archived:
		return status, fault.New(fault.Conflict, Op, i18n.T("migration.archived", "This API import is archived. Restore it first."))
	case cutsOver && state.Text(migration.FieldMode) != migration.ModeCopy && !statusOf(r, state).HasCopies:
		return status, fault.New(
			fault.Conflict, Op, i18n.T("migration.noCopies", "This API import has no read-only copies to cut over."),
		)
	case action == migration.ActionPreview:
		job = migration.PreviewRequestJob
	}
	earlier := Progress[migration.Request](r.Cache, state.ID, job)
	request := migration.Request{Action: action, Undo: earlier.Undo, Readers: earlier.Readers}
	var more []record.Mutation
	if action == migration.ActionRun || action == migration.ActionCutOver {
		if request.Readers, more, err = chooseReaders(ctx, r, state, earlier, readers); err != nil {
			return status, err
		}
	}
	if cutsOver && state.Text(migration.FieldMode) == migration.ModeCopy {
		more = append(more, state.SetMutation(migration.FieldMode, record.Text(migration.ModeOpen)))
	}
	if err := saveRequest(ctx, r, state.ID, job, request, more...); err != nil {
		return status, err
	}
	return GetStatus(ctx, r.NewReadContext(), id)
}

// SaveUndo tells all devices how far an undo has come. It stops the import, so that no scheduled update brings the tickets back. The
// next run asks for the readers again, because a wrong answer is a reason for an undo.
func SaveUndo(ctx context.Context, r *site.ReadContext, id record.ID, undo migration.Undo) error {
	return saveRequest(ctx, r, id, migration.RequestJob, migration.Request{Action: migration.ActionStop, Undo: undo})
}

func saveRequest(
	ctx context.Context, r *site.ReadContext, id record.ID, job string, request migration.Request, more ...record.Mutation,
) error {
	request.ID = uuid.NewString()
	drafts, err := ProgressDrafts(r.Desk, id, job, request)
	if err != nil {
		return err
	}
	edit := drafts[0]
	edit.Author, edit.Action, edit.Mutations = r.Actor.Person, "edit", append(edit.Mutations, more...)
	if err := r.Desk.CheckLocally(Op, edit); err != nil {
		return err
	}
	_, err = r.Desk.Store().Append(ctx, edit)
	return err
}
