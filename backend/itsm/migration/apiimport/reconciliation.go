package apiimport

import (
	"cmp"
	"context"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/migration/service"
)

// compare reads back the committed records of some tickets, and adds both sides to the reconciliation.
func (r *runner) compare(ctx context.Context, tickets []*migration.Ticket) error {
	totals := &r.run.Reconciliation
	for _, t := range tickets {
		found, err := r.tickets.Find(t)
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return err
		}
		state, err := r.node.Store.Committed(found.ID)
		if err != nil {
			return err
		}
		state = cmp.Or(state, &record.State{})
		comparison, err := r.tickets.Compare(t, state, r.node.Store.Blobs())
		if err != nil {
			return err
		}
		if totals.Source.Add(comparison.Source); comparison.Stored != nil {
			totals.Stored.Add(comparison.Stored)
		}
		for _, message := range comparison.Differences {
			r.addDifference(t.Number, state.ID, message)
		}
	}
	return nil
}

func (r *runner) addDifference(number string, id record.ID, message i18n.Text) {
	if r.run.Reconciles {
		r.differences = append(r.differences, migration.Difference{Number: number, Record: id, Message: migration.NewMessage(message)})
	}
}

// saveDifferences appends the new differences to their progress records. It overwrites what an interrupted run wrote after its checkpoint.
func (r *runner) saveDifferences(ctx context.Context) error {
	const perPage = migration.DifferencesPerPage
	for count := &r.run.Reconciliation.Differences; len(r.differences) > 0; {
		job, used := migration.DifferencesJob(*count/perPage), *count%perPage
		page := service.Progress[[]migration.Difference](r.node.Desk.Records(), r.settings.ID, job)
		added := min(len(r.differences), perPage-used)
		if err := r.saveProgress(ctx, job, append(page[:min(used, len(page))], r.differences[:added]...)); err != nil {
			return err
		}
		*count, r.differences = *count+added, r.differences[added:]
	}
	return nil
}
