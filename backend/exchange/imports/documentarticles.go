package imports

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/pagematch"
	"holdfast/backend/format/document"
	"holdfast/backend/itsm/knowledge"
)

// articleTarget stores pages as articles. Every edit is prepared and checked as if the person had made it by hand.
type articleTarget struct {
	*documentSource
	stored map[record.ID]*storedArticle
}

// storedArticle is an article with the values that imports have given its fields or their drafts, oldest first.
type storedArticle struct {
	*record.State
	imported map[string][]string
}

// working returns the title or text that an author would edit.
func (a *storedArticle) working(field string) string {
	if draft := knowledge.Drafted(a.State, field); draft != nil {
		return draft.AsText()
	}
	return a.Text(field)
}

func (a *storedArticle) isEdited(field string) bool {
	values, current := a.Fields[field].Values, a.working(field)
	return len(values) > 1 || a.Shown(field).IsErased() || knowledge.HasDraftConflict(a.State) ||
		(len(values) > 0 || current != "") && !slices.Contains(a.imported[field], current)
}

func (a *storedArticle) lastImported(field string) string {
	if values := a.imported[field]; len(values) > 0 {
		return values[len(values)-1]
	}
	return a.working(field)
}

func (a *storedArticle) version(valueOf func(field string) string) pagematch.Page {
	return pagematch.Page{ID: a.ID, Title: valueOf(knowledge.FieldTitle), Text: withoutAddresses(valueOf(knowledge.FieldBody))}
}

func (t *articleTarget) existing(ctx context.Context, sources []document.Page) (versions []pagematch.Page, err error) {
	paths, titles := map[pagematch.PathKey]bool{}, map[string]bool{}
	for _, source := range sources {
		paths[pagematch.PathOf(pagematch.New(knowledge.Article, source.Path, "", "").ID)] = true
		titles[cmp.Or(t.view.PageAnswers["title:"+source.Path], source.Title)] = true
	}
	t.config.CatchUp(ctx)
	err = kindsWalker{t.Imports, []string{knowledge.Article}}.EachView(ctx, func(state *record.State) error {
		if !paths[pagematch.PathOf(state.ID)] && (state.Archived || !titles[state.Text(knowledge.FieldTitle)]) {
			return nil
		}
		rows, err := t.config.Store.History(ctx, state.ID)
		article := &storedArticle{state, importedValues(state, rows)}
		t.stored[state.ID] = article
		versions = append(versions, article.version(article.working), article.version(article.lastImported))
		return err
	})
	return versions, err
}

func (t *articleTarget) undone(versions []pagematch.Page) []pagematch.Match {
	return pagematch.Find(versions, t.undoneArticles())
}

// undoneArticles returns the articles of undone imports that have no replacement yet.
func (d *documentSource) undoneArticles() (versions []pagematch.Page) {
	records := d.config.Desk.Records()
	for _, id := range d.config.Tables().Retired(func(kind string, _ bool) bool { return kind == knowledge.Article }) {
		if state := records.Get(id); desk.IsUndoneImport(state) && records.Get(desk.ReplacementID(id)) == nil {
			versions = append(versions, (&storedArticle{State: state}).version(state.Text))
		}
	}
	return versions
}

// importedValues omits a backdated creation, which comes from a full export and may contain people's edits.
func importedValues(state *record.State, rows []record.Change) map[string][]string {
	values := map[string][]string{}
	for _, row := range rows {
		if row.Action != exchange.Action || row.Result == record.Parked || row.Edit == state.Created.Edit && state.Created.On != 0 {
			continue
		}
		for field, draft := range knowledge.DraftOf {
			if row.Field == draft {
				row.Field = field
			}
		}
		values[row.Field] = append(values[row.Field], row.To.AsText())
	}
	return values
}

func (t *articleTarget) addressOf(p *page) string { return knowledge.AddressPrefix + p.id.String() }

func (t *articleTarget) plan(p *page) error {
	if p.exists {
		return t.planUpdate(p, t.stored[p.id])
	}
	p.Outcome = outcomeCreate
	fields := map[string]string{knowledge.FieldTitle: p.Title, knowledge.FieldBody: p.text}
	if parent := t.byPath[p.source.Parent]; parent != nil && parent.address != "" {
		fields["category"] = parent.Title
	}
	return t.createArticle(p, fields)
}

// planUpdate replaces the title and the text unless somebody has edited them. For a published article, it writes the draft.
func (t *articleTarget) planUpdate(p *page, article *storedArticle) error {
	var mutations []record.Mutation
	wanted := map[string]string{knowledge.FieldTitle: p.Title, knowledge.FieldBody: p.text}
	isKept, usesDraft := article.Archived, knowledge.IsPublished(article.State) || knowledge.HasDraft(article.State)
	for _, field := range knowledge.DraftedFields {
		switch {
		case article.working(field) == wanted[field]:
		case article.isEdited(field):
			isKept = true
		case usesDraft:
			mutations = append(mutations, knowledge.Write(article.State, knowledge.DraftOf[field], textValue(wanted[field])))
		default:
			mutations = append(mutations, knowledge.Write(article.State, field, textValue(wanted[field])))
		}
	}
	if usesDraft && len(mutations) > 0 {
		p.warn(i18n.T("imports.pageDrafted", "The changes go into the article's draft. Readers see them when it is published."))
	}
	for _, label := range p.source.Labels {
		if !slices.Contains(article.imported["tags"], label) && !slices.Contains(article.Texts("tags"), label) {
			mutations = append(mutations, record.Mutation{Op: record.OpAdd, Record: p.id, Field: "tags", Value: record.Text(label)})
		}
	}
	switch {
	case article.Archived, isKept && len(mutations) == 0:
		p.settle(outcomeSkip, pageEdited)
	case len(mutations) == 0 && len(p.filesMissingIn(article.State)) == 0:
		p.settle(outcomeSkip, pageExists)
	default:
		if p.Outcome = outcomeUpdate; isKept {
			p.warn(i18n.T("imports.pagePartlyKept", "The title or text that was edited in Holdfast is kept."))
		}
		return t.editArticle(p, article.State, mutations)
	}
	return nil
}

func textValue(text string) record.Value {
	if text == "" {
		return nil
	}
	return record.Text(text)
}

// createArticle queues a new article with the page's labels and files.
func (d *documentSource) createArticle(p *page, fields map[string]string) error {
	creation := desk.Creation{ID: p.holder, Kind: knowledge.Article, Fields: map[string]record.Value{}}
	for name, text := range fields {
		creation.Fields[name] = textValue(text)
	}
	if d.isForPortal(p) {
		creation.Fields[knowledge.FieldInPortal] = record.Flag(true)
	}
	for _, label := range p.source.Labels {
		creation.Elements = merged(creation.Elements, nil)
		creation.Elements["tags"] = append(creation.Elements["tags"], record.Text(label))
	}
	draft, _, err := d.config.Desk.CreationDraft(d.config.Actor, creation)
	if err != nil {
		return err
	}
	draft.Mutations = append(draft.Mutations, p.attaching(p.files)...)
	if err := d.config.Desk.CheckLocally("imports.createArticle", draft); err != nil {
		return err
	}
	d.queue(p, draft, p.files)
	return nil
}

// editArticle queues an edit that also attaches the page's new files.
func (d *documentSource) editArticle(p *page, article *record.State, mutations []record.Mutation) error {
	files := p.filesMissingIn(article)
	if len(article.Fields[attachment.Field].Items)+len(files) > limit.AttachmentsMax {
		return invalidDocuments(pageTooLarge)
	}
	intent := desk.Intent{Record: article.ID, Mutations: append(mutations, p.attaching(files)...)}
	drafts, err := d.config.Desk.EditDrafts(d.config.Actor, intent)
	if err != nil {
		return err
	}
	warned := map[string]bool{} // Each replacement of a picture leaves one more file of its name.
	for _, file := range attachment.Of(article) {
		if !p.hasFile(file.ID) && !warned[file.Name] {
			warned[file.Name] = true
			p.warn(i18n.T("imports.attachmentStays", "The earlier file “{{.name}}” stays attached.", "name", file.Name))
		}
	}
	d.queue(p, drafts[0], files)
	return nil
}

// filesMissingIn returns the files that an article has never had, so that an erased one does not return.
func (p *page) filesMissingIn(article *record.State) []pageFile {
	return slices.DeleteFunc(slices.Clone(p.files), func(file pageFile) bool {
		return slices.ContainsFunc(article.Fields[attachment.Field].Items, func(item record.Item) bool { return item.ID == file.ID })
	})
}

func (p *page) attaching(files []pageFile) (mutations []record.Mutation) {
	for _, file := range files {
		mutations = append(mutations, record.Mutation{
			Op: record.OpAppend, Record: p.holder, Field: attachment.Field, Item: file.ID, Value: file.Value(),
		})
	}
	return mutations
}

// queue puts the files' content before the edit, so that an interrupted import leaves no article without its pictures.
func (d *documentSource) queue(p *page, draft record.Draft, files []pageFile) {
	for _, file := range files {
		if d.queued[file.Blob] || d.config.Files.Has(file.Blob) {
			continue
		}
		d.queued[file.Blob] = true
		d.items = append(d.items, exchange.FileItems(p.number, file.File, file.content)...)
	}
	d.items = append(d.items, exchange.Item{
		Line: p.number, Title: p.Title, Kind: knowledge.Article, Space: draft.Space, Record: p.holder, Mutations: draft.Mutations,
		IsNew: draft.Mutations[0].Op == record.OpCreate,
	})
}
