package configsync

import (
	"context"

	"holdfast/backend/core/feature"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
)

const movedFilesMessage = "Move all rules to automation/ and all dashboards to dashboards/"

// MigrateFolders publishes a version that has nothing in the former folders, unless the published one is such a version. The leader calls
// it regularly, because an offline publication of 0.4 may write there again.
//
// A device of 0.4 would reject a version with a moved dashboard, so the files move only once allDevicesSupport says so. Upgraded devices
// show them in their new folders meanwhile.
func (se *Service) MigrateFolders(ctx context.Context, allDevicesSupport func(feature.Feature) bool) error {
	se.mu.Lock()
	defer se.mu.Unlock()
	published := se.current.Load().Commit
	if published == se.migrated || se.hasPendingPublication() {
		return nil
	}
	if !se.env.Desk().Features().IsOn(config.UnifiedFolders) || !allDevicesSupport(config.UnifiedFolders) {
		return nil
	}
	parent, err := se.repository.Version(published)
	if err != nil {
		return err
	}
	// With its parent's time, every leader makes the same commit.
	info := config.CommitInfo{Author: starterEntry.Author, Email: record.ID{}.String(), At: parent.At, Message: movedFilesMessage}
	commit, err := se.repository.MoveFormerFiles(ctx, published, info)
	if err != nil {
		return err
	}
	if commit == published {
		se.migrated = published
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

// requireFeatures fails if a draft, whose files and configuration are given, adds or changes a file that a node cannot read yet.
func (se *Service) requireFeatures(ctx context.Context, published config.Hash, draft config.Tree, c *config.Configuration) error {
	gate := se.env.Desk().Features()
	if gate.IsOn(config.UnifiedFolders) && gate.IsOn(config.SiteConditions) {
		return nil
	}
	before, err := se.repository.ReadTree(ctx, published)
	for _, edit := range EditsBetween(before, draft) {
		if err == nil && !edit.Remove && c.NeedsUnifiedFolders(edit.Path) {
			err = gate.Require("configsync.Publish", config.UnifiedFolders)
		}
		if err == nil && !edit.Remove && len(c.SitesNamedIn(edit.Path)) > 0 {
			err = gate.Require("configsync.Publish", config.SiteConditions)
		}
	}
	return err
}
