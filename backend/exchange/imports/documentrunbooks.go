package imports

import (
	"bytes"
	"cmp"
	"compress/zlib"
	"context"
	"maps"
	"net/url"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/pagematch"
	"holdfast/backend/format/document"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/itsm/knowledge"
	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
)

// ConfigDraft is this device's draft of the configuration, which holds the runbooks and the site's mappings.
type ConfigDraft interface {
	configedit.Repository
	// Files returns the files of a commit, or of the draft if commit is empty.
	Files(ctx context.Context, commit string) (config.Tree, error)
	// EditFiles saves what edit makes of the draft's commit and files.
	EditFiles(ctx context.Context, editor record.ID, edit func(config.Hash, config.Tree) (config.Tree, error)) error
}

// publicationBytesMax bounds the compressed runbooks of one import, so that they fit into one publication.
const publicationBytesMax = 400 << 10

// runbookTarget stores pages as runbooks in the configuration's draft. Git holds only text, so an article holds each runbook's files.
type runbookTarget struct {
	*documentSource
	stored      map[record.ID]runbookFile // a new runbook has only its path
	written     map[record.ID]string      // the new content
	takenPaths  map[string]bool           // in lower case
	packedBytes int
}

func (im *Imports) requireRunbookRights() error {
	if allowed, err := im.config.May(im.config.Actor.Person, policy.ConfigPublish); allowed || err != nil {
		return err
	}
	return fault.New(fault.Forbidden, "imports.runbooks", i18n.T(
		"imports.runbooksForbidden", "Your roles do not allow you to change runbooks. Ask an administrator of your site.",
	))
}

func (t *runbookTarget) existing(ctx context.Context, _ []document.Page) (versions []pagematch.Page, err error) {
	tree, err := t.config.Draft.Files(ctx, "")
	t.stored, t.written, t.takenPaths = runbookFiles(tree), map[record.ID]string{}, map[string]bool{}
	for id, file := range t.stored {
		t.takenPaths[strings.ToLower(file.path)] = true
		versions = append(versions, pagematch.Page{ID: id, Title: file.title, Text: withoutAddresses(file.text)})
	}
	slices.SortFunc(versions, func(a, b pagematch.Page) int { return bytes.Compare(a.ID[:], b.ID[:]) })
	return versions, err
}

// undone finds the articles that held the runbooks' files. Their texts say nothing about a runbook, so the path and title decide.
func (t *runbookTarget) undone(versions []pagematch.Page) []pagematch.Match {
	holders, matches := t.undoneArticles(), make([]pagematch.Match, len(versions))
	for i, version := range versions {
		for _, holder := range holders {
			if pagematch.PathOf(holder.ID) == pagematch.PathOf(version.ID) && strings.Contains(holder.Title, version.Title) {
				matches[i].ID = holder.ID
			}
		}
	}
	return matches
}

func (t *runbookTarget) addressOf(p *page) string {
	if !p.exists {
		path := runbookPath(p.Title, t.takenPaths)
		t.stored[p.id], t.takenPaths[path] = runbookFile{path: path}, true
	}
	return site.RunbookAddressPrefix + url.QueryEscape(t.stored[p.id].path)
}

func (t *runbookTarget) plan(p *page) error {
	for _, file := range p.files { // a runbook has no list of attachments
		if address := attachment.Path(p.holder, file.ID); !strings.Contains(p.text, address) {
			p.text += "\n\n" + markdown.Link(file.Name, address)
		}
	}
	before, content := t.stored[p.id], formatRunbook(p.id, p.Title, markdown.ForFile(p.text))
	switch {
	case before.content == content:
		p.settle(outcomeSkip, pageExists)
		return nil
	case p.exists && !before.isAsImported:
		p.settle(outcomeSkip, pageEdited)
		return nil
	case p.exists:
		p.Outcome = outcomeUpdate
	default:
		p.Outcome = outcomeCreate
	}
	if t.packedBytes += packedSize(content); t.packedBytes > publicationBytesMax {
		return invalidDocuments(i18n.T(
			"imports.publicationFull", "No more runbooks fit into one publication. Publish the others, and import the same files again.",
		))
	}
	_, steps := plan.ParseRunbook(p.Title, content)
	p.Steps, t.written[p.id] = len(steps), content
	return t.planFiles(p)
}

// packedSize estimates the bytes that a file adds to a publication.
func packedSize(content string) int {
	const treeEntryBytes = 100
	var packed bytes.Buffer
	w := zlib.NewWriter(&packed)
	_, _ = w.Write([]byte(content)) // writing to a buffer cannot fail
	_ = w.Close()
	return packed.Len() + treeEntryBytes
}

// planFiles attaches a runbook's files to the article that holds them.
func (t *runbookTarget) planFiles(p *page) error {
	holder, err := t.config.Store.View(p.holder)
	switch {
	case err != nil || len(p.filesMissingIn(cmp.Or(holder, &record.State{}))) == 0:
		return err
	case holder != nil:
		return t.editArticle(p, holder, nil)
	}
	title := t.noteLocale().Text(i18n.T("imports.runbookFiles", "Files of the runbook “{{.title}}”", "title", p.Title))
	return t.createArticle(p, map[string]string{knowledge.FieldTitle: title, knowledge.FieldBody: markdown.Link(p.Title, p.address)})
}

// save counts the runbooks. Given a store, it first notes them in the journal and writes them in one commit.
func (t *runbookTarget) save(ctx context.Context, summary *exchange.Summary, store *runStore) error {
	pages := slices.DeleteFunc(slices.Clone(t.pages), func(p *page) bool { return !p.isStored() })
	if store != nil && len(pages) > 0 {
		err := t.config.Draft.EditFiles(ctx, t.config.Actor.Person, func(draft config.Hash, tree config.Tree) (config.Tree, error) {
			tree = maps.Clone(tree)
			var notes []importedRunbook
			for _, p := range pages {
				before := t.stored[p.id]
				if tree[before.path] != before.content {
					return nil, fault.New(fault.Conflict, "imports.runbooks", i18n.T(
						"imports.runbookChanged", "{{.file}} was changed during the import. Import the files again.", "file", before.path,
					))
				}
				tree[before.path] = t.written[p.id]
				notes = append(notes, importedRunbook{p.id, p.holder, checksum(before.content), checksum(t.written[p.id])})
				if p.exists {
					store.run.Changed++
				} else {
					store.run.Created++
				}
			}
			store.run.Runbooks, store.run.DraftBefore = notes, string(draft)
			return tree, t.journal.checkpoint(store.run)
		})
		if err != nil {
			return err
		}
	}
	for _, p := range pages {
		if p.exists {
			summary.Change++
		} else {
			summary.Create[ImportRunbook]++
		}
	}
	return nil
}
