package cluster

import (
	"context"
	"time"

	"holdfast/backend/site/storewatch"
)

// purgedLogKey is the metadata key of the number of redactions that the Raft log and the derived data have followed.
const purgedLogKey = "purged/log"

// purgeErased removes erased content from the Raft log and from derived data after new redactions. The store purges its own copies.
func (s *Service) purgeErased(ctx context.Context) error {
	replica := s.replica
	count := replica.Store.Redactions()
	if done, err := storewatch.Progress(replica.Store, purgedLogKey); err != nil || done == count {
		return err
	}
	defer replica.Store.AwaitRedactionPause(ctx.Done(), time.Now())
	if s.node != nil {
		if err := s.node.Purge(ctx); err != nil {
			return err
		}
	}
	if err := s.config.PurgeDerived(ctx); err != nil {
		return err
	}
	return storewatch.SetProgress(ctx, replica.Store, purgedLogKey, count)
}
