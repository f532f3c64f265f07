package scheduler

import (
	"context"
	"errors"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/restriction"
)

// ResubmittedTransfers returns the job that prepares the return of records whose restriction changed in a history that a cluster recovery
// abandoned. Only its periodic run gives a lost record an earlier number than it had.
func ResubmittedTransfers() Job {
	propose := func(keepOrder bool) func(context.Context, *Env) error {
		return func(ctx context.Context, env *Env) error {
			drafts, err := restriction.RecoveryEdits(env.Desk, env.Store.PendingTransfers(), keepOrder)
			proposals := env.Proposals()
			return errors.Join(err, proposals.Add(ctx, drafts...), proposals.Send(ctx))
		}
	}
	return Job{
		Name: "resubmitted-transfers", Label: i18n.T("jobs.resubmittedTransfers", "Restoring restricted records after a recovery"),
		Interval: time.Minute, Run: propose(false), OnChange: propose(true),
		Debounce: 100 * time.Millisecond,
	}
}
