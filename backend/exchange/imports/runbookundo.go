package imports

import (
	"context"
	"maps"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

// importedRunbook is the journal's note of a runbook. It has only checksums, because the journal is not encrypted.
type importedRunbook struct {
	ID     record.ID `json:"id"`
	Holder record.ID `json:"holder"`           // the article with its files, if it has any
	Before string    `json:"before,omitempty"` // empty if the import created it
	After  string    `json:"after"`
}

var keptWithoutVersion = i18n.T("imports.keptWithoutVersion", "The earlier version is no longer in the draft. Use the configuration's history.")

// undoRunbooks removes or reverts the import's runbooks in the configuration's draft. One that is kept also keeps its files.
func (p *undoPlan) undoRunbooks(ctx context.Context, dryRun bool) (count int, kept []ImportUndoKept, err error) {
	if len(p.run.Runbooks) == 0 {
		return 0, nil, nil
	}
	if err := p.requireRunbookRights(); err != nil {
		return 0, nil, err
	}
	earlierTree, _ := p.config.Draft.Files(ctx, p.run.DraftBefore) // if that commit is gone, updated runbooks are listed as kept
	err = p.config.Draft.EditFiles(ctx, p.config.Actor.Person, func(_ config.Hash, tree config.Tree) (config.Tree, error) {
		current, earlier, edited := runbookFiles(tree), runbookFiles(earlierTree), maps.Clone(tree)
		for _, note := range p.run.Runbooks {
			file, exists := current[note.ID]
			keep := func(reason i18n.Text) {
				ref := site.Ref{ID: note.ID.String(), Kind: ImportRunbook, Title: file.title}
				kept = append(kept, ImportUndoKept{Record: ref, Reason: reason})
				if holder := p.byID[note.Holder]; holder != nil && holder.archives() {
					holder.keep(keptInUse)
				}
			}
			switch {
			case !exists, checksum(file.content) == note.Before, p.run.UndoneAt != nil && file.isAsImported:
			case checksum(file.content) != note.After:
				keep(keptEdited)
			case note.Before == "":
				delete(edited, file.path)
				count++
			case checksum(earlier[note.ID].content) != note.Before:
				keep(keptWithoutVersion)
			default:
				edited[file.path] = earlier[note.ID].content
				count++
			}
		}
		if dryRun {
			return tree, nil
		}
		return edited, nil
	})
	return count, kept, err
}
