package scheduler

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/merging"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/succession"
)

// Unmerges returns the job that gives restored duplicates their references back. What is left to do follows from the committed histories,
// so any leader continues where another was killed.
func Unmerges() Job {
	return Job{
		Name: "unmerges", Label: i18n.T("merge.undoJob", "Undoing merges"),
		Interval: time.Minute, AtStart: true, Run: unmergeAll, OnChange: unmergeAll, Debounce: 200 * time.Millisecond,
	}
}

func unmergeAll(ctx context.Context, env *Env) error {
	env.CatchUp(ctx)
	records, due := env.Desk.CommittedRecords(), env.Proposals()
	for _, kind := range env.Desk.Kinds().Having(succession.Mergeable) {
		keys := slices.DeleteFunc(env.Tables.For(kind).Keys(succession.FieldUndoing), func(key string) bool { return key == query.None })
		for _, undoing := range keys {
			for _, duplicate := range records.Find(kind, map[string][]string{succession.FieldUndoing: {undoing}}) {
				for draft := range merging.Unmerging(records, duplicate, undoing) {
					records.Fail(due.Add(ctx, draft))
					records.Fail(ctx.Err())
				}
			}
		}
	}
	records.Fail(due.Send(ctx))
	return records.Err()
}
