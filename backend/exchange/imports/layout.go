package imports

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Layout returns how an import's table would be read with the corrections, including the questions that they raise, and leaves the import
// as it is. It fails with fault.Conflict unless the last dry run has read a table.
func (im *Imports) Layout(ctx context.Context, id string, corrections ImportCorrections) (table ImportTable, err error) {
	err = im.tryCorrections(ctx, id, &corrections, func(_ *Imports, _ *job, s *source, _ *runStore) error {
		table = *s.view
		return nil
	})
	return table, err
}

// Outcome returns the plan that a dry run with the corrections would give, and leaves the import as it is. It fails like Layout.
func (im *Imports) Outcome(ctx context.Context, id string, corrections ImportCorrections) (plan ImportPlan, err error) {
	err = im.tryCorrections(ctx, id, &corrections, func(im *Imports, j *job, s *source, store *runStore) error {
		planned, err := im.dryRun(ctx, j, s, store)
		plan = *planned
		plan.RejectedRowsID = "" // The download has the rows of the last dry run.
		return err
	})
	return plan, err
}

// tryCorrections opens an import's table with the corrections, and passes it to read with a copy of the job.
func (im *Imports) tryCorrections(
	ctx context.Context, id string, corrections *ImportCorrections, read func(*Imports, *job, *source, *runStore) error,
) error {
	j, err := im.find(id)
	if err != nil {
		return err
	}
	im.mu.Lock()
	trial := &job{view: j.view, request: j.request, path: j.path, format: j.format, input: j.input}
	im.mu.Unlock()
	if trial.view.State != "planned" || !trial.readsTable() {
		return fault.New(
			fault.Conflict, "imports.Layout", i18n.T("imports.noTable", "This import has no checked table. Check the file first."),
		)
	}
	im, store := im.forRequest(ctx).forJob(trial)
	input := trial.input.with("", *corrections, trial.view.Table)
	s, err := im.openSource(ctx, trial, input.mapping, &input.ImportCorrections)
	if err != nil {
		return err
	}
	defer s.close()
	return read(im, trial, s, store)
}
