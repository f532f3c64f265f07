package scheduler

import (
	"context"

	"holdfast/backend/core/i18n"
)

// RecurringRecords returns the job that creates the configuration's recurring records when they fall due.
func RecurringRecords() Job {
	return Job{Name: "recurring-records", Label: i18n.T("jobs.recurringRecords", "Creating recurring records"), Run: createRecurringRecords}
}

// createRecurringRecords proposes the edits that create the recurring records that are due. A definition that fails is logged and
// skipped.
func createRecurringRecords(ctx context.Context, env *Env) error {
	if len(env.Rulebook().Recurring) == 0 {
		return nil
	}
	drafts, errs := env.Desk.RecurrenceEdits(env.Store, env.Now())
	for label, err := range errs {
		env.Log.Warn("a recurring record could not be created", "recurrence", label, "error", err)
	}
	due := env.Proposals()
	if err := due.Add(ctx, drafts...); err != nil {
		return err
	}
	return due.Send(ctx)
}
