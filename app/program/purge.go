package program

import (
	"context"
	"errors"

	"holdfast/app/projection"
	"holdfast/app/upgrade"
	"holdfast/backend/core/fault"
)

// purgeDerived removes erased content from the list snapshot, the report cache, the drafts, the pre-upgrade copy and the search index.
func (s *site) purgeDerived(ctx context.Context) error {
	if err := errors.Join(s.feed.DropSnapshot(), s.metricCache.RemoveFile()); err != nil {
		return fault.Wrap(
			err,
			fault.ReadOnly,
			"program.purge",
			"The lists on the disk may hold what was removed for good and could not be removed. Delete "+s.program.folder.Path(
				projection.SnapshotFolder,
			)+" yourself; it is made anew.",
		)
	}
	if err := errors.Join(s.dropErasedDrafts(), upgrade.RemoveCopy(s.program.config.Data)); err != nil {
		return err
	}
	// The index deletes obsolete files in its own time; the next start makes sure that they are gone.
	if err := s.index.Purge(ctx); err != nil {
		return fault.Wrap(
			err, fault.Unavailable, "program.purge", "The search index could not be written anew. It will be at the next start.",
		)
	}
	return nil
}
