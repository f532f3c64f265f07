package configsync

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
)

// CodeSharedDraft means that the draft has other people's edits, which the publisher has not accepted.
const CodeSharedDraft fault.Code = "shared_draft"

// sharedEdits describes the edits in the draft that would gain a publisher's authority although somebody else made them.
type sharedEdits struct {
	publisher record.ID
	latest    config.Hash
	files     string // each with its editor's name; empty if there are no such edits
}

// announceOthersEdits refuses to publish other people's edits until they are accepted, and names them. Everybody at a node or a shared
// computer edits the same draft, and whoever publishes a file is responsible for it. The caller holds se.mu.
func (se *Service) announceOthersEdits(ctx context.Context, published config.Hash) error {
	edits, err := se.othersEdits(ctx, published)
	if err != nil || edits.files == "" || edits == se.accepted {
		return err
	}
	se.announced = edits
	return fault.New(CodeSharedDraft, "program.Publish", i18n.T(
		"configsync.othersEdits",
		"Nothing was published, because the draft also has changes by other people: {{.files}}. They would take effect with your "+
			"permissions. Check them, and then take responsibility for them or remove them from the draft.",
		"files", edits.files,
	))
}

// AcceptOthersEdits lets the actor publish the other people's edits that they were last told of. Later edits are announced again.
func (se *Service) AcceptOthersEdits(ctx context.Context) {
	se.mu.Lock()
	defer se.mu.Unlock()
	if se.announced.publisher == se.actor(ctx).Person {
		se.accepted = se.announced
	}
}

// othersEdits returns the draft's unpublished edits by anybody but the actor and administrators, unless they have been reverted.
func (se *Service) othersEdits(ctx context.Context, published config.Hash) (sharedEdits, error) {
	d, own, edits := se.env.Desk(), se.commitInfo(ctx, ""), sharedEdits{publisher: se.actor(ctx).Person}
	draft, err := se.repository.Head(branchDraft)
	if err != nil {
		return edits, err
	}
	unpublished, err := se.repository.Diff(ctx, published, draft)
	if err != nil || len(unpublished) == 0 {
		return edits, err
	}
	var files []string
	for at := draft; ; {
		version, err := se.repository.Version(at)
		if err != nil {
			return edits, err
		}
		if isPublished, err := se.repository.IsAncestor(at, published); isPublished || err != nil || len(version.Parents) == 0 {
			slices.Sort(files)
			edits.files = strings.Join(slices.Compact(files), ", ")
			return edits, err
		}
		at = version.Parents[0]
		editor, _ := uuid.Parse(version.Email)
		isOwn := version.Email == own.Email || version.Email == "" && version.Author == own.Author // earlier releases store only the name
		if isOwn || isAutomaticMerge(version) || d.IsAdministrator(d.Views(), editor) {
			continue
		}
		diffs, err := se.repository.Diff(ctx, at, version.Hash)
		if err != nil {
			return edits, err
		}
		for _, diff := range diffs {
			if slices.ContainsFunc(unpublished, func(other config.FileDiff) bool { return other.Path == diff.Path }) {
				files, edits.latest = append(files, diff.Path+" ("+version.Author+")"), cmp.Or(edits.latest, version.Hash)
			}
		}
	}
}
