package imports

import (
	"cmp"
	"context"
	"io"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/pagematch"
	"holdfast/backend/format/document"
	"holdfast/backend/itsm/knowledge"
)

// documentSource turns converted documents into articles or runbooks.
type documentSource struct {
	*Imports
	view     ImportDocuments
	pages    []*page
	byPath   map[string]*page
	items    []exchange.Item // those that Next has not returned yet
	queued   map[record.Hash]bool
	runbooks *runbookTarget // nil for articles

	toRemember map[string]rememberedAnswers
}

// pageTarget is where pages are stored.
type pageTarget interface {
	// existing returns the versions of what is stored already, at least those with the path or title of a document.
	existing(ctx context.Context, sources []document.Page) ([]pagematch.Page, error)
	// undone returns for each version the article of an undone import that it replaces, if any.
	undone(versions []pagematch.Page) []pagematch.Match
	// addressOf returns the link to a page that has its id.
	addressOf(p *page) string
	// plan sets a page's outcome and queues its items. An error concerns only that page.
	plan(p *page) error
}

// openDocuments makes s read the job's upload as documents. The corrections are kept in the job.
func (im *Imports) openDocuments(ctx context.Context, j *job, s *source, corrections *ImportCorrections) error {
	d := &documentSource{Imports: im, byPath: map[string]*page{}, queued: map[record.Hash]bool{}}
	d.view = ImportDocuments{
		Kind: cmp.Or(j.request.Kind, knowledge.Article), Pages: []ImportPage{}, Skipped: []ImportSkippedFile{},
		PageAnswers: map[string]string{},
	}
	if earlier := j.view.Documents; earlier != nil {
		d.view.ImportsRestricted, d.view.ReplacesNamesakes = earlier.ImportsRestricted, earlier.ReplacesNamesakes
		if earlier.Kind == d.view.Kind {
			d.view.Readers = earlier.Readers
		}
		maps.Copy(d.view.PageAnswers, earlier.PageAnswers)
	}
	if err := d.applyAnswers(corrections.Answers); err != nil {
		return err
	}
	target, err := d.chooseTarget()
	if err != nil {
		return err
	}
	im.update(j, func(view *Import) { view.Documents = new(d.view) })
	collection, err := readDocuments(ctx, s.file, j.request)
	if err != nil {
		return err
	}
	for _, skipped := range collection.Skipped {
		d.view.Skipped = append(d.view.Skipped, ImportSkippedFile{Path: skipped.Path, Reason: skipped.Reason})
	}
	existing, err := target.existing(ctx, collection.Pages)
	if err != nil {
		return err
	}
	d.recallAnswers(collection.Pages, existing)
	titled := map[string]string{}
	for i := range collection.Pages {
		p := newPage(&collection.Pages[i], i+1, &d.view)
		if other := titled[p.Title]; other != "" && !p.isLeftOut {
			p.Warnings = append(slices.Clip(p.Warnings), i18n.T(
				"imports.titleRepeated", "The document “{{.name}}” has the same title. Rename one of the two.", "name", other,
			))
		}
		if !p.isLeftOut {
			titled[p.Title] = p.Path
		}
		d.pages, d.byPath[p.Path] = append(d.pages, p), p
	}
	if err := d.dropStrayAnswers(); err != nil {
		return err
	}
	d.toRemember = d.answersToRemember(collection.Pages)
	d.identify(target, existing)
	for _, p := range d.pages {
		if err := ctx.Err(); err != nil {
			return err
		}
		d.plan(p, target)
	}
	d.askAboutReaders()
	s.Source, s.documents = d, d
	return nil
}

func (d *documentSource) applyAnswers(answers map[string]string) error {
	for about, answer := range answers {
		switch {
		case pageAnswer.MatchString(about + "\x00" + answer):
			d.view.PageAnswers[about] = strings.Join(strings.Fields(answer), " ")
		case about == "restricted" && (answer == "import" || answer == "skip"):
			d.view.ImportsRestricted = answer == "import"
		case about == "namesakes" && (answer == "replace" || answer == "keep"):
			d.view.ReplacesNamesakes = answer == "replace"
		case about == questionReaders && (answer == readersAgents || answer == readersPortal && d.view.Kind == knowledge.Article):
			d.view.Readers = answer
		case about != exchange.QuestionKind:
			return invalidDocuments(i18n.T(
				"imports.documentAnswers",
				"For documents, the answers are readers=agents or (for articles) portal, restricted=import or skip, "+
					"namesakes=replace or keep, title:PATH=TITLE, and page:PATH=import or skip. Mark headings in the document itself.",
			))
		}
	}
	return nil
}

func (d *documentSource) chooseTarget() (pageTarget, error) {
	switch d.view.Kind {
	case knowledge.Article:
		return &articleTarget{d, map[record.ID]*storedArticle{}}, nil
	case ImportRunbook:
		d.runbooks = &runbookTarget{documentSource: d}
		return d.runbooks, d.requireRunbookRights()
	}
	return nil, invalidDocuments(i18n.T("imports.documentKind", "Documents become articles or runbooks. Choose article or runbook."))
}

// identify gives each page its id and address before any text is written, because pages link to later ones.
func (d *documentSource) identify(target pageTarget, existing []pagematch.Page) {
	taken := map[record.ID]bool{}
	for _, version := range existing {
		taken[version.ID] = true
	}
	var versions []pagematch.Page
	for _, p := range d.pages {
		versions = append(versions, p.version)
	}
	undone := target.undone(versions)
	for i, match := range pagematch.Find(versions, existing) {
		p := d.pages[i]
		p.id, p.exists = match.ID, match != pagematch.Match{} && (!match.IsNamesake || d.view.ReplacesNamesakes)
		if !p.exists && p.Outcome != "" {
			continue
		}
		if !p.exists && undone[i] != (pagematch.Match{}) && !undone[i].IsNamesake &&
			pagematch.PathOf(undone[i].ID) == pagematch.PathOf(p.version.ID) {
			p.id = d.unusedID(undone[i].ID, taken)
		} else if !p.exists {
			p.id = d.unusedID(p.version.ID, taken)
		}
		if p.Namesake = match.IsNamesake; p.Namesake {
			p.warnOfNamesake(existing[slices.IndexFunc(existing, func(other pagematch.Page) bool { return other.ID == match.ID })].Title)
		}
		taken[p.id], p.holder, p.address = true, d.unusedID(p.id, nil), target.addressOf(p)
	}
}

// unusedID returns the id or the first variant of it that is neither taken nor that of an undone record.
func (d *documentSource) unusedID(id record.ID, taken map[record.ID]bool) record.ID {
	for {
		switch {
		case taken[id]:
			id = pagematch.Vary(id, "imported again")
		case desk.IsUndoneImport(d.config.Desk.Records().Get(id)):
			id = desk.ReplacementID(id)
		default:
			return id
		}
	}
}

// plan queues what a page stores, or the reason why it stores nothing.
func (d *documentSource) plan(p *page, target pageTarget) {
	if p.Outcome == "" {
		p.writeText(d.byPath)
		if err := target.plan(p); err != nil {
			p.settle(outcomeFail, fault.MessageOf(err))
		}
	}
	if p.Restricted && p.exists && !d.view.ImportsRestricted {
		p.settle(outcomeSkip, pageExposed)
	}
	switch p.Outcome {
	case outcomeSkip:
		d.items = append(d.items, exchange.Item{Line: p.number, Record: p.id, Skip: *p.Reason})
	case outcomeFail:
		d.items = append(d.items, exchange.Item{Line: p.number, Problem: *p.Reason})
	}
}

// Next implements exchange.Source.
func (d *documentSource) Next() (exchange.Item, error) {
	if len(d.items) == 0 {
		return exchange.Item{}, io.EOF
	}
	item := d.items[0]
	d.items = d.items[1:]
	return item, nil
}

// finish completes a dry run or, given a store, an import whose items are stored. It moves the summary's problems to their pages, saves and
// counts the runbooks, and lists the pages in the job.
func (d *documentSource) finish(ctx context.Context, j *job, summary *exchange.Summary, store *runStore) error {
	for _, problem := range summary.Problems {
		d.pages[problem.Line-1].settle(outcomeFail, problem.Reason)
	}
	summary.Problems = nil
	delete(summary.Create, exchange.KindFile) // Pictures and attachments are parts of their pages.
	if store != nil {
		store.run.PageAnswers = d.toRemember
	}
	if d.runbooks != nil {
		if err := d.runbooks.save(ctx, summary, store); err != nil {
			return err
		}
	}
	if store == nil {
		renderPreviews(d.pages)
	}
	for _, p := range d.pages {
		d.view.Pages = append(d.view.Pages, p.ImportPage)
	}
	d.update(j, func(view *Import) { view.Documents = new(d.view) })
	return nil
}
