package configsync

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/site/configedit"
)

// mergePublishedIntoDraft merges the published version into the draft and returns the draft's new commit. A conflict keeps both
// versions. The user has been told about the conflicts, reviews them in the draft's diff, and publishes again.
func (se *Service) mergePublishedIntoDraft(ctx context.Context, message string) (string, error) {
	se.mu.Lock()
	defer se.mu.Unlock()
	_, published, err := se.publicationBase(ctx)
	if err != nil {
		return "", err
	}
	draft, err := se.repository.Head(branchDraft)
	if err != nil {
		return "", err
	}
	merged, err := se.repository.MergeKeepingBoth(ctx, draft, published, se.commitInfo(ctx, message))
	if err != nil {
		return "", err
	}
	return string(merged.Commit), se.moveBranch(ctx, branchDraft, merged.Commit)
}

// Merge merges an unpublished version, which another publication overtook, into the draft. A conflict keeps both versions, and the
// result names the files.
func (se *Service) Merge(ctx context.Context, commit string) (configedit.Publication, error) {
	se.mu.Lock()
	defer se.mu.Unlock()
	hash, err := config.ParseHash(commit)
	if err != nil {
		return configedit.Publication{}, err
	}
	if _, err := se.repository.Version(hash); err != nil {
		return configedit.Publication{}, fault.Wrap(
			err,
			fault.NotFound,
			"program.Merge",
			i18n.T(
				"configsync.versionNotSynced",
				"This device does not have version {{.version}} of the configuration. It arrives when its publication is synced.",
				"version", shortHash(hash),
			),
		)
	}
	draft, err := se.repository.Head(branchDraft)
	if err != nil {
		return configedit.Publication{}, err
	}
	merged, err := se.repository.MergeKeepingBoth(ctx, draft, hash, se.commitInfo(ctx, "Merge "+shortHash(hash)))
	if err != nil {
		return configedit.Publication{}, err
	}
	result := configedit.Publication{State: "merged", Commit: string(merged.Commit)}
	if len(merged.Conflicts) > 0 {
		result = conflictResult(merged.Commit, merged.Conflicts, "ours", "theirs")
	}
	return result, se.moveBranch(ctx, branchDraft, merged.Commit)
}

// mergedParents returns the other versions that were merged into the draft since the published one. They remain parents of what is
// published.
func (se *Service) mergedParents(published, draft config.Hash) ([]config.Hash, error) {
	var others []config.Hash
	for at := draft; at != published; {
		version, err := se.repository.Version(at)
		if err != nil {
			return nil, err
		}
		next := published
		for _, parent := range version.Parents {
			known, err := se.repository.IsAncestor(parent, published)
			if err != nil {
				return nil, err
			}
			above, err := se.repository.IsAncestor(published, parent)
			switch {
			case err != nil:
				return nil, err
			case above:
				next = parent
			case !known:
				others = append(others, parent)
			}
		}
		at = next
	}
	return others, nil
}
