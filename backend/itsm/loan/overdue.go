package loan

import (
	"context"
	"errors"
	"slices"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/scheduler"
)

const (
	actionOverdue = "loan_overdue"
	tagOverdue    = "overdue"
)

// isOverdue reports whether a loan is still out after the time at which it was due back.
func isOverdue(state *record.State, now time.Time) bool {
	due := state.Time(fieldBackOn)
	return state.Text(trait.FieldStatus) == stateOut && !due.IsZero() && due.Before(now)
}

// needsOverdueTag reports whether a loan is overdue and not yet tagged as such. It is false for imported loans, whose dates may be long
// past.
func needsOverdueTag(state *record.State, now time.Time) bool {
	return isOverdue(state, now) && state.Created.On == 0 && !slices.Contains(state.Texts(trait.FieldTags), tagOverdue)
}

// tagOverdueLoans is a scheduled job that proposes one system edit for each overdue loan, which adds the tag "overdue". It skips loans that
// were imported or already have the tag.
func tagOverdueLoans(ctx context.Context, env *scheduler.Env) error {
	records, proposals := env.Desk.CommittedRecords(), env.Proposals()
	for _, state := range records.Find(Kind, map[string][]string{trait.FieldStatus: {stateOut}}) {
		if !needsOverdueTag(state, env.Now()) {
			continue
		}
		tag := record.Mutation{Op: record.OpAdd, Record: state.ID, Field: trait.FieldTags, Value: record.Text(tagOverdue)}
		if err := proposals.Add(ctx, desk.SystemDraft(state.Space, actionOverdue, []record.Mutation{tag})); err != nil {
			return err
		}
	}
	return errors.Join(records.Err(), proposals.Send(ctx))
}

// isOverdueTagObsolete reports whether the job's edit is no longer needed, for example because the loan was returned or another leader
// tagged it before the edit was decided.
func isOverdueTagObsolete(c *desk.ProposalContext) (bool, error) {
	return c.State == nil || !needsOverdueTag(c.State, c.Edit.Time.Time()), nil
}
