package configsync

import (
	"context"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
)

// automaticMergeMessage is the message of the merges that nobody has asked for.
const automaticMergeMessage = "Merge with the latest published version"

// mergeIfClean brings the published version into a draft with changes of its own, unless they conflict. A draft that has been submitted
// stays as it is, because resubmitOvertaken recognises it by its commit. The caller holds mu.
func (se *Service) mergeIfClean(ctx context.Context, draft, published config.Hash) error {
	if isContained, err := se.repository.IsAncestor(published, draft); err != nil || isContained || se.hasPendingPublication() {
		return err
	}
	if overtaken, err := se.OvertakenPublications(ctx); err != nil || len(overtaken) > 0 {
		return err
	}
	merged, err := se.repository.Merge(ctx, "", draft, published, se.commitBy(record.ID{}, automaticMergeMessage))
	if err != nil || len(merged.Conflicts) > 0 {
		return err
	}
	return se.moveBranch(ctx, branchDraft, merged.Commit)
}

// isAutomaticMerge reports whether mergeIfClean made a commit, which therefore holds nobody's edits.
func isAutomaticMerge(version config.Version) bool {
	return len(version.Parents) > 1 && version.Email == record.ID{}.String()
}

// publishedSinceNotices names the files that a draft and the published version have changed in different ways since their common base.
func publishedSinceNotices(base, draft, published config.Tree) (notices []config.Problem) {
	for _, edit := range EditsBetween(base, draft) {
		if slices.Contains([]string{base[edit.Path], edit.Content}, published[edit.Path]) {
			continue
		}
		what := i18n.T(
			"configsync.publishedSince",
			"Another version of this file has been published, and the draft does not show it yet. Publishing merges both, and stops for you to correct any overlap.",
		)
		if edit.Remove {
			what = i18n.T(
				"configsync.changedSinceRemoval",
				"Your draft removes this file, but someone else has published a change to it. Publishing stops for you to decide whether to keep it.",
			)
		} else if _, exists := published[edit.Path]; !exists {
			what = i18n.T(
				"configsync.removedSince",
				"Someone else has removed this file, which your draft changes. Publishing stops for you to decide whether to keep it.",
			)
		}
		notices = append(notices, config.Problem{File: edit.Path, Line: 1, Column: 1, What: what})
	}
	return notices
}
