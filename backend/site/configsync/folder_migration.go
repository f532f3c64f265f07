package configsync

import (
	"context"

	"holdfast/backend/core/feature"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
)

// The messages of the commits that the migration makes.
const (
	movedFilesMessage        = "Move all rules to automation/ and all dashboards to dashboards/"
	restoredDeletionsMessage = "Apply deletions to the moved rules and dashboards"
)

// MigrateFolders publishes a version that has nothing in the former folders, unless the published one is such a version or a node has yet
// to be upgraded. The leader calls it regularly, because a laptop or an offline publication of 0.4 may write there again.
//
// A desktop of 0.4 would reject a version with a moved dashboard, so the files move only once allDevicesSupport says so. Upgraded devices
// show them in their new folders meanwhile.
func (se *Service) MigrateFolders(ctx context.Context, allDevicesSupport func(feature.Feature) bool) error {
	se.mu.Lock()
	defer se.mu.Unlock()
	published := se.current.Load().Commit
	if published == se.migrated || se.hasPendingPublication() || !se.env.Desk().Features().IsOn(config.UnifiedFolders) {
		return nil
	}
	commit, err := se.migrate(ctx, published, restoredDeletionsMessage, se.repository.RestoreDeletions)
	if err != nil {
		return err
	}
	mayMove := allDevicesSupport(config.UnifiedFolders)
	if mayMove {
		if commit, err = se.migrate(ctx, commit, movedFilesMessage, se.repository.MoveFormerFiles); err != nil {
			return err
		}
	}
	if commit == published {
		if mayMove {
			se.migrated = published
		}
		return nil
	}
	if latest, err := se.importPublications(ctx); err != nil || latest != published {
		return err // The next run looks at the newer version, once that is in force.
	}
	pack, err := se.repository.Pack(ctx, []config.Hash{published}, []config.Hash{commit})
	if err != nil {
		return err
	}
	return se.env.Desk().PublishMigration(ctx, string(published), string(commit), pack)
}

// migrationStep returns a successor of a commit, or the commit itself if it has nothing to do.
type migrationStep func(context.Context, config.Hash, config.CommitInfo) (config.Hash, error)

// migrate applies one step to a commit. The new commit has its parent's time, so that every leader makes the same one.
func (se *Service) migrate(ctx context.Context, commit config.Hash, message string, step migrationStep) (config.Hash, error) {
	parent, err := se.repository.Version(commit)
	if err != nil {
		return "", err
	}
	return step(ctx, commit, config.CommitInfo{Author: starterEntry.Author, Email: record.ID{}.String(), At: parent.At, Message: message})
}

// restoreDraftDeletions repairs a draft that this device merged with the migration before it was upgraded.
func (se *Service) restoreDraftDeletions(ctx context.Context, published config.Hash) error {
	draft, err := se.repository.Head(branchDraft)
	if err != nil || draft == published {
		return err
	}
	restored, err := se.migrate(ctx, draft, restoredDeletionsMessage, se.repository.RestoreDeletions)
	if err != nil || restored == draft {
		return err
	}
	return se.moveBranch(ctx, branchDraft, restored)
}

// requireUnifiedFolders fails if a draft, whose files and configuration are given, adds or changes a file that a node cannot read yet.
func (se *Service) requireUnifiedFolders(ctx context.Context, published config.Hash, draft config.Tree, c *config.Configuration) error {
	refusal := se.env.Desk().Features().Require("configsync.Publish", config.UnifiedFolders)
	if refusal == nil {
		return nil
	}
	before, err := se.repository.ReadTree(ctx, published)
	if err != nil {
		return err
	}
	for _, edit := range EditsBetween(before, draft) {
		if !edit.Remove && c.NeedsUnifiedFolders(edit.Path) {
			return refusal
		}
	}
	return nil
}
