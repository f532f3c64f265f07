package scheduler

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
)

// Reassignments returns the job that passes the references to retired records on to their successors, or returns their work to a queue.
// What is left to do follows from the committed records, so any leader continues where another was killed.
func Reassignments() Job {
	return Job{
		Name: "reassignments", Label: i18n.T("retirement.job", "Reassigning work to successors"),
		Interval: time.Minute, AtStart: true, Run: reassignAll, Debounce: 200 * time.Millisecond,
		OnChange: func(ctx context.Context, env *Env) error {
			if env.CatchUp(ctx); State[reassignedRevision](env).Load() == env.Tables.RetiredRevision() {
				return nil
			}
			return reassignAll(ctx, env)
		},
	}
}

// reassignedRevision is the revision of the retired records that was last worked through with all of them committed.
type reassignedRevision struct{ atomic.Uint64 }

// reassignAll proposes every reassignment that is due.
func reassignAll(ctx context.Context, env *Env) error {
	if env.Tables.RetiredRevision() == 0 {
		return nil
	}
	env.CatchUp(ctx)
	revision, due := env.Tables.RetiredRevision(), env.Proposals()
	succeeded := env.Tables.Retired(func(_ string, hasSuccessor bool) bool { return hasSuccessor })
	vacant := slices.DeleteFunc(env.Desk.RetiredInUse(), func(id record.ID) bool { return slices.Contains(succeeded, id) })
	for _, id := range append(succeeded, vacant...) {
		if len(env.Store.PendingOf(id)) > 0 {
			revision = 0
		}
		retired, err := env.Store.Committed(id)
		if err != nil {
			return err
		}
		choice, chosen := succession.Of(retired)
		if !succession.IsRetired(retired) || !chosen && retired.Kind != identity.Person && retired.Kind != identity.Team {
			continue
		}
		for _, holder := range env.Desk.AwaitingSuccessor(retired, choice.Scope) {
			records := env.Desk.CommittedRecords()
			if draft, isDue := records.Reassignment(records.Get(holder), records.Get(id), env.Now()); isDue && records.Err() == nil {
				records.Fail(due.Add(ctx, draft))
			}
			if records.Fail(ctx.Err()); records.Err() != nil {
				return records.Err()
			}
		}
	}
	State[reassignedRevision](env).Store(revision)
	return due.Send(ctx)
}
