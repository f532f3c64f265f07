package imports

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/migration"
	migrationservice "holdfast/backend/itsm/migration/service"
	"holdfast/backend/site"
)

// PastImports lists the imports that a person may undo, newest first.
type PastImports struct {
	Imports []PastImport `json:"imports"`
}

// ImportUndo is what undoing an import would do or has done.
type ImportUndo struct {
	Archived  map[string]int   `json:"archived" doc:"the number of created records, by kind"`
	Reverted  int              `json:"reverted" doc:"the number of updated records that get earlier values back"`
	Kept      []ImportUndoKept `json:"kept" doc:"the first 1,000"`
	KeptCount int              `json:"keptCount"`
	Runbooks  int              `json:"runbooks,omitempty" doc:"the number of runbooks removed or reverted in the configuration's draft"`

	Withdrawn int `json:"withdrawn,omitempty" doc:"how many of keptCount stay only until somebody else undoes their import of them"`

	// Restricted records are not in Kept, because the reader may not know which they are.
	Restricted int `json:"restricted" doc:"how many of keptCount the reader cannot read"`
}

// ImportUndoProgress counts the records that an undo has dealt with.
type ImportUndoProgress struct {
	Done  int `json:"done"`
	Total int `json:"total"`
}

// ImportUndoKept is a record, or one field of it, that an undo leaves as it is.
type ImportUndoKept struct {
	Record site.Ref  `json:"record"`
	Field  string    `json:"field,omitempty" doc:"the field's label"`
	Reason i18n.Text `json:"reason"`
}

const keptMax = 1000

// Past returns the reader's own imports on this device, or everybody's and the API imports for an administrator.
func (im *Imports) Past(r *site.ReadContext) (PastImports, error) {
	past := PastImports{Imports: []PastImport{}}
	runs, err := im.runsOf(r)
	for _, run := range slices.Backward(runs) {
		if progress, found := im.undoing.Load(run.ID); found {
			run.Undoing = progress.(*ImportUndoProgress)
		}
		past.Imports = append(past.Imports, run.PastImport)
	}
	return past, err
}

// runsOf returns the imports that a person may undo. A file import that is still running is not among them.
func (im *Imports) runsOf(r *site.ReadContext) ([]run, error) {
	person := r.Actor.Person
	if allowed, err := im.config.May(person, policy.TicketImport); err != nil || !allowed {
		return nil, err
	}
	isAdministrator, err := im.config.May(person, policy.RoleGrant)
	runs := slices.DeleteFunc(im.journal.all(), func(r run) bool { return r.ByAPI })
	if isAdministrator {
		runs = append(runs, apiRuns(r)...)
		slices.SortStableFunc(runs, func(a, b run) int { return a.At.Compare(b.At) })
	}
	im.mu.Lock()
	defer im.mu.Unlock()
	return slices.DeleteFunc(runs, func(r run) bool {
		j := im.jobs[r.ID]
		return r.Person != person && !isAdministrator || j != nil && j.view.State == "running"
	}), err
}

// Undo archives what an import created and reverts what it updated, apart from what has been edited or used since. It works from the
// current records, so repeating it does only what is left. With dryRun it changes nothing.
func (im *Imports) Undo(ctx context.Context, r *site.ReadContext, id string, dryRun bool) (ImportUndo, error) {
	im.undoMu.Lock()
	defer im.undoMu.Unlock()
	runs, err := im.runsOf(r)
	if err != nil {
		return ImportUndo{}, err
	}
	at := slices.IndexFunc(runs, func(r run) bool { return r.ID == id })
	if at < 0 {
		return ImportUndo{}, fault.New(fault.NotFound, "imports.Undo", i18n.T(
			"imports.noPastImport", "This device has no such import that you can undo. Choose one from the list of past imports.",
		))
	}
	plan := &undoPlan{
		Imports: im.forRequest(ctx), unfiltered: im.config.Store, run: runs[at], runs: im.journal.all(), byID: map[record.ID]*undoStep{},
	}
	if plan.run.ByAPI {
		if err := plan.loadAPIRun(ctx, r); err != nil {
			return ImportUndo{}, err
		}
	}
	if err := plan.build(ctx, runs); err != nil {
		return ImportUndo{}, err
	}
	runbooks, kept, err := plan.undoRunbooks(ctx, dryRun)
	if err == nil && !dryRun {
		if err = plan.apply(ctx, r); err == nil {
			err = im.mappings.forget(id)
		}
	}
	result := plan.summary(r)
	result.Runbooks, result.Kept, result.KeptCount = runbooks, append(result.Kept, kept...), result.KeptCount+len(kept)
	return result, err
}

// apply stores the steps in reverse order, so that an interruption leaves no ticket whose requester is archived already.
func (p *undoPlan) apply(ctx context.Context, r *site.ReadContext) error {
	defer p.undoing.Delete(p.run.ID)
	if err := p.saveStatus(ctx, r, time.Time{}); err != nil {
		return err
	}
	steps, done := slices.Clone(p.steps), 0
	slices.Reverse(steps)
	for batch := range slices.Chunk(steps, limit.BatchEdits/2) {
		p.undoing.Store(p.run.ID, &ImportUndoProgress{done, len(steps)})
		done += len(batch)
		if err := ctx.Err(); err != nil {
			return err
		}
		var drafts []record.Draft
		for _, step := range batch {
			if err := p.refresh(ctx, step); err != nil {
				return err
			}
			if len(step.draft.Mutations) > 0 {
				step.draft.UndoesImport = true
				drafts = append(drafts, step.draft)
			}
		}
		if len(drafts) == 0 {
			continue
		}
		ids, err := p.config.Store.Append(ctx, drafts...)
		if err != nil {
			return err
		}
		p.run.Undo = p.run.Undo.with(ids...)
		if err := p.journal.checkpoint(p.run); err != nil {
			return err
		}
	}
	p.run.InUse = p.leftovers()
	return p.saveStatus(ctx, r, p.config.Wall())
}

// saveStatus notes when the undo ended or, with the zero time, that it has begun.
func (p *undoPlan) saveStatus(ctx context.Context, r *site.ReadContext, ended time.Time) error {
	if p.run.PartlyUndone, p.run.UndoneAt = ended.IsZero(), nil; !ended.IsZero() {
		p.run.UndoneAt = &ended
	}
	if p.run.ByAPI {
		if err := migrationservice.SaveUndo(ctx, r, p.run.settings.ID, migration.Undo{ID: uuid.NewString(), Ended: ended}); err != nil {
			return err
		}
	}
	return p.journal.save(p.run)
}

// refresh plans a step again if its record has changed while the undo was under way.
func (p *undoPlan) refresh(ctx context.Context, step *undoStep) error {
	state, err := p.config.Store.View(step.id)
	if err != nil || len(step.draft.Mutations) == 0 || state != nil && state.Changed.Edit == step.version {
		return err
	}
	err = cmp.Or(step.leftBy, p).planStep(ctx, step)
	p.keepNeededBy(step)
	return err
}

func (p *undoPlan) summary(r *site.ReadContext) ImportUndo {
	result := ImportUndo{Archived: map[string]int{}, Kept: []ImportUndoKept{}}
	isVisible := func(m record.Mutation) bool { return m.Field != trait.FieldSource }
	for _, step := range p.steps {
		if step.archives() {
			result.Archived[step.kind]++
		} else if !step.isCreated && slices.ContainsFunc(step.draft.Mutations, isVisible) {
			result.Reverted++
		} else if step.isCreated && len(step.draft.Mutations) > 0 {
			result.Withdrawn++
		}
		result.KeptCount += len(step.kept)
		if step.isHidden {
			result.Restricted++
			continue
		}
		for _, kept := range step.kept[:min(len(step.kept), keptMax-len(result.Kept))] {
			for _, kept.Record = range r.Refs([]record.ID{step.id}) {
				result.Kept = append(result.Kept, kept)
			}
		}
	}
	return result
}
