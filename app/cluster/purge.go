package cluster

import (
	"context"
	"time"

	"holdfast/app/storewatch"
)

// purgedLog is the name under which the store keeps how many redactions the Raft log and the derived data have followed.
const purgedLog = "purged/log"

// purge has the copies of records beside the store drop what was removed for good. The store's own copies are the store's business.
func (sh *Service) purge(ctx context.Context) error {
	s := sh.replica
	count := s.Store.Redactions()
	if done, err := storewatch.Progress(s.Store, purgedLog); err != nil || done == count {
		return err
	}
	defer s.Store.AwaitLull(ctx.Done(), time.Now())
	if sh.node != nil {
		if err := sh.node.Purge(ctx); err != nil {
			return err
		}
	}
	if err := sh.config.PurgeDerived(ctx); err != nil {
		return err
	}
	return storewatch.SetProgress(ctx, s.Store, purgedLog, count)
}
