package conflict

import (
	"cmp"
	"context"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
)

// namedFilesMax keeps the sentence short for a publication of a whole import.
const namedFilesMax = 5

// namePublishedFiles adds the runbooks and other files that a parked publication changes to its view. It adds nothing for another edit, or
// on a device that does not have the unpublished version.
func namePublishedFiles(ctx context.Context, v *Reviewer, edit *record.Edit, view *ParkedEdit) {
	claim := edit.Mutations[0]
	if claim.Op != record.OpClaim || claim.Record != desk.RepositoryID {
		return
	}
	diffs, err := v.Versions.Diff(ctx, claim.Base.AsText(), claim.Value.AsText())
	if err != nil || len(diffs) == 0 {
		return
	}
	var names []i18n.Text
	for _, diff := range diffs[:min(len(diffs), namedFilesMax)] {
		file, _ := v.Versions.File(ctx, diff.Path, claim.Value.AsText()) // A removed file is named by its path.
		names = append(names, i18n.T("api.quotedFile", "“{{.name}}”", "name", cmp.Or(config.NameOf(diff.Path, file.Text), diff.Path)))
	}
	if more := len(diffs) - len(names); more > 0 {
		names = append(names, i18n.T("api.moreFiles", "{{.number}} more", "number", more))
	}
	view.Reason.Sentence = i18n.Join(" ", view.Reason.Sentence, i18n.T(
		"api.unpublishedFiles", "The version that was not published changes {{.files}}.", "files", i18n.And(names...),
	))
}
