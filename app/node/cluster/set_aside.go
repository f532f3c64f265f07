package cluster

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/scheduler"
)

// setAsideCleaner deletes the old copies in the data folder once they may hold erased or restricted content, and their work is safe.
type setAsideCleaner struct {
	replica *Replica

	mu      sync.Mutex
	isClear bool  // the last run left no copy, and new ones appear only at a start
	failure error // of the last run; a change of the store is no reason to open the copies again
}

// setAsideJob returns the job of a setAsideCleaner.
func (r *Replica) setAsideJob() scheduler.Job {
	cleaner := &setAsideCleaner{replica: r}
	return scheduler.Job{
		Name: "old-copies", Label: i18n.T("jobs.oldCopies", "Deleting old copies of erased and restricted data"),
		On: scheduler.OnEveryDevice, AtStart: true, Interval: store.PurgeDelayMax, Debounce: 100 * time.Millisecond,
		Run:      func(ctx context.Context, _ *scheduler.Env) error { return cleaner.run(ctx, true) },
		OnChange: func(ctx context.Context, _ *scheduler.Env) error { return cleaner.run(ctx, false) },
	}
}

// run deletes the copies if that is due. Unless isScheduled, it neither looks for new ones nor repeats a failed attempt.
func (c *setAsideCleaner) run(ctx context.Context, isScheduled bool) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !isScheduled && (c.isClear || c.failure != nil) {
		return c.failure
	}
	c.isClear, c.failure = c.replica.removeSetAside(ctx)
	return c.failure
}

// removeSetAside deletes the copies, and reports whether none is left. It waits while the store has not recovered from damage, because a
// copy may then be all that is left of some work.
func (r *Replica) removeSetAside(ctx context.Context) (isClear bool, err error) {
	copies, err := r.folder.SetAside()
	if err != nil || len(copies) == 0 {
		return err == nil, err
	}
	if damaged, err := r.Store.Incomplete(); err != nil || damaged != "" || r.Store.ReadOnly() || !r.hasErasedOrRestricted() {
		return false, err
	}
	rescue := func(earlier *store.Store) error { return r.rescueWork(ctx, earlier) }
	for _, aside := range copies {
		if failure := r.folder.RemoveSetAside(ctx, aside, r.Desk.Kinds(), rescue); failure != nil {
			err = errors.Join(err, fault.Wrap(failure, fault.CodeOf(failure), "cluster.removeSetAside", i18n.T(
				"cluster.oldCopyKept",
				"{{.folder}} may contain erased or restricted data, and could not be deleted. {{.reason}} If this persists, export what you need with “holdfast export --data” and delete the folder.",
				"folder", aside, "reason", fault.MessageOf(failure),
			)))
		}
	}
	return err == nil, err
}

// hasErasedOrRestricted reports whether anything was ever erased or restricted, as far as this device knows. A copy may hold the records of
// a team that this device has never had since, so every confidential team counts.
func (r *Replica) hasErasedOrRestricted() bool {
	return r.Store.Redactions() > 0 || slices.ContainsFunc(r.Desk.Having(identity.Team, nil), func(id record.ID) bool {
		team, err := r.Store.Committed(id)
		return err == nil && identity.IsConfidential(team)
	})
}

// rescueWork takes over the unsynced work of an earlier copy of this device's store. On a node, it fails if the copy also has commits that
// the cluster lacks. A desktop got its commits from the nodes.
func (r *Replica) rescueWork(ctx context.Context, earlier *store.Store) error {
	if r.IsNode() {
		if hasAll, err := r.Store.HasCommitsOf(earlier); err != nil {
			return err
		} else if !hasAll {
			return fault.New(
				fault.Conflict, "cluster.rescueWork", i18n.T("cluster.oldCopyHasWork", "It holds work that the cluster does not have."),
			)
		}
	}
	return r.Store.AdoptUnsynced(ctx, r.Roster.KeyOf, earlier)
}
