package configedit

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
)

// PublishFile writes a file to the draft, or removes it if text is empty. It also publishes the draft, unless that has other edits or the
// user may not publish.
func PublishFile(ctx context.Context, draft Repository, path, text, message string) (isPublished bool, err error) {
	status, err := draft.Status(ctx)
	if err != nil {
		return false, err
	}
	before, _ := draft.File(ctx, path, "") // A new file does not exist yet.
	if before.Text == text {
		return status.Draft.Changed == 0, nil
	}
	if _, err := draft.Edit(ctx, path, text, before.Commit); err != nil || status.Draft.Changed > 0 {
		return false, err
	}
	publication, err := draft.Publish(ctx, message)
	if fault.Is(err, fault.Forbidden) {
		return false, nil
	}
	// A publication that is waiting for the leader needs nothing more from the user.
	return slices.Contains([]string{"published", "merged", "waiting"}, publication.State), err
}
