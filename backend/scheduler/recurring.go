package scheduler

import (
	"context"
	"errors"
	"maps"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// RecurringRecords returns the job that creates the configuration's recurring records when they fall due.
func RecurringRecords() Job {
	return Job{Name: "recurring-records", Label: i18n.T("jobs.recurringRecords", "Creating recurring records"), Run: createRecurringRecords}
}

// createRecurringRecords proposes the edits that create the recurring records that are due. A definition that fails does not hold up
// the others.
func createRecurringRecords(ctx context.Context, env *Env) error {
	if len(env.Rulebook().Recurring) == 0 {
		return nil
	}
	drafts, errs := env.Desk.RecurrenceEdits(env.Store, env.Now())
	due := env.Proposals()
	if err := due.Add(ctx, drafts...); err != nil {
		return err
	}
	failures := []error{due.Send(ctx)}
	for _, label := range slices.Sorted(maps.Keys(errs)) {
		failures = append(failures, FailureOf(label, fault.CodeOf(errs[label]), fault.MessageOf(errs[label])))
	}
	return errors.Join(failures...)
}
