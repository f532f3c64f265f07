package imports

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange"
	"holdfast/backend/itsm/migration"
)

// The reasons why an undo keeps something.
var (
	keptEdited     = i18n.T("imports.keptEdited", "Edited since the import.")
	keptConflict   = i18n.T("imports.keptConflict", "The imported value is in a sync conflict. Open the record and choose the right value.")
	keptShared     = i18n.T("imports.keptShared", "Somebody else imported it too. It stays until that import is undone as well.")
	keptInUse      = i18n.T("imports.keptInUse", "Used by another record or by the configuration.")
	keptRestricted = i18n.T("imports.keptRestriction", "Undo does not change who can read a record.")
	keptRemoved    = i18n.T("imports.keptRemoved", "The field has been removed from the configuration, so its value cannot be changed.")
	keptEntries    = i18n.T("imports.keptEntries", "Entries that were added to an existing record are not removed.")
)

// undoPlan decides what undoing an import does to each of its records.
type undoPlan struct {
	*Imports
	unfiltered Store // finds the records that are hidden from the person too
	run        run
	runs       []run // the whole journal
	steps      []*undoStep
	byID       map[record.ID]*undoStep
}

// undoStep is the part of an undo that concerns one record.
type undoStep struct {
	id          record.ID
	kind        string
	version     record.EditID // the record's newest edit when the step was planned
	isCreated   bool          // the import created the record, or would have if another had not been first
	hasCreation bool          // one of the import's edits tries to create it
	isHidden    bool          // the person cannot read it
	fields      []string      // those that the import updated
	draft       record.Draft  // has no mutations if there is nothing to do
	kept        []ImportUndoKept
	needs       []*undoStep // the created records that must stay if this one does
	leftBy      *undoPlan   // that of the earlier undo, if the record is one of its leftovers
}

func (s *undoStep) archives() bool {
	return s.isCreated && len(s.draft.Mutations) > 0 && len(s.kept) == 0
}

// keep leaves the whole record as it is.
func (s *undoStep) keep(reason i18n.Text) {
	s.draft.Mutations, s.kept = nil, []ImportUndoKept{{Reason: reason}}
}

// build plans all steps. runs are those that the person may undo.
func (p *undoPlan) build(ctx context.Context, runs []run) error {
	if err := p.findRecords(ctx); err != nil {
		return err
	}
	for _, step := range p.steps {
		if err := p.planStep(ctx, step); err != nil {
			return err
		}
	}
	if err := p.addLeftovers(ctx, runs); err != nil {
		return err
	}
	err := p.keepUsed(ctx)
	p.dropUnrelatedLeftovers()
	return err
}

// findRecords adds a step for each record that the import's edits name. If an edit's content is erased or sealed, the records
// themselves tell what it wrote.
func (p *undoPlan) findRecords(ctx context.Context) error {
	isComplete := true
	for _, edits := range p.run.Edits {
		for n := range edits.Count {
			edit, err := p.config.Store.Edit(edits.at(n))
			if err = cmp.Or(err, ctx.Err()); err != nil {
				return err
			}
			if edit == nil || len(edit.Mutations) == 0 || edit.IsEnvelope() {
				isComplete = false
				continue
			}
			for _, m := range edit.Mutations {
				if p.note(m.Record, m.Field); m.Op == record.OpCreate {
					p.byID[m.Record].hasCreation = true
				}
			}
		}
	}
	if isComplete {
		return nil
	}
	return p.unfiltered.EachViewOrPlaceholder(ctx, func(state *record.State) error {
		for name := range state.Fields {
			if p.run.created(state) || p.run.Edits.has(state.Origin(name).Edit) {
				p.note(state.ID, name)
			}
		}
		return nil
	})
}

func (p *undoPlan) note(id record.ID, field string) {
	step := p.byID[id]
	if step == nil {
		step = &undoStep{id: id}
		p.byID[id], p.steps = step, append(p.steps, step)
	}
	if !slices.Contains(step.fields, field) {
		step.fields = append(step.fields, field)
	}
}

// planStep decides a step from its record alone, whatever refers to that record.
func (p *undoPlan) planStep(ctx context.Context, step *undoStep) error {
	step.draft, step.kept = record.Draft{}, nil
	state, err := p.unfiltered.View(step.id)
	if err != nil || state == nil {
		return err
	}
	step.kind, step.version, step.isCreated = state.Kind, state.Changed.Edit, p.run.Edits.has(state.Created.Edit)
	kind, known := p.config.Kinds().Kind(state.Kind)
	if !known || !state.IsPlaceholder() && (state.Archived && step.isCreated || desk.IsUndoneImport(state)) {
		return nil
	}
	if state, err = p.config.Store.View(step.id); err != nil || state == nil {
		return err
	}
	rows, err := p.config.Store.History(ctx, step.id)
	if err = cmp.Or(err, ctx.Err()); err != nil {
		return err
	}
	rows = p.effectiveRows(rows)
	step.isCreated = step.isCreated || step.hasCreation && p.repeatsCreation(state, rows)
	isShared := false
	if step.isCreated {
		records := p.config.Desk.Records()
		if rows, isShared = records.WithoutOtherImports(state, rows, p.isOwn); records.Err() != nil {
			return records.Err()
		}
	}
	var item exchange.Item
	switch {
	case state.IsPlaceholder():
		step.keep(recordHidden)
		step.isHidden = true
	case !step.isCreated:
		removed := desk.RemovedFieldsOf(p.config.Desk, kind, state)
		item.Mutations, step.kept = reversal{p.run, kind, state, rows, removed, p.config.Phase, p.noteLocale}.of(step.fields)
	case state.Archived:
	case slices.ContainsFunc(rows, p.isLaterWork):
		step.keep(keptEdited)
	case isShared:
		step.keep(keptShared)
		if !slices.ContainsFunc(rows, func(row record.Change) bool { return p.run.Undo.has(row.Edit) }) {
			item.Mutations = []record.Mutation{desk.ImportWithdrawal(state)}
			step.draft = item.Draft(state.Space, p.config.Actor.Person)
		}
		return nil
	case state.Kind == identity.Site:
		step.keep(keptInUse)
	default:
		item.Mutations = []record.Mutation{exchange.UndoCreation(state, clock.At(p.config.Wall()))}
	}
	if len(item.Mutations) == 0 {
		return nil
	}
	step.draft = item.Draft(state.Space, p.config.Actor.Person)
	return p.keepIfRefused(step, state)
}

// repeatsCreation reports whether another import created a record, and the leader has not parked this import's creation of it.
func (p *undoPlan) repeatsCreation(state *record.State, rows []record.Change) bool {
	isImported := func(row record.Change) bool { return row.Edit == state.Created.Edit && row.Action == exchange.Action }
	return slices.ContainsFunc(rows, isImported) &&
		slices.ContainsFunc(rows, func(row record.Change) bool { return p.run.Edits.has(row.Edit) })
}

// isOwn reports whether an edit belongs to the import or to its undo.
func (p *undoPlan) isOwn(id record.EditID) bool { return p.run.Edits.has(id) || p.run.Undo.has(id) }

// keepIfRefused keeps a record if the leader would refuse the step, or if the person could not archive the record by hand.
func (p *undoPlan) keepIfRefused(step *undoStep, state *record.State) error {
	refusal, err := p.config.refusalOf(step.draft)
	if err == nil && refusal.IsZero() && step.isCreated && !migration.IsCopy(state) { // nobody archives a copy by hand
		byHand := desk.Intent{Record: step.id, Action: "archive", Mutations: []record.Mutation{{Op: record.OpArchive}}}
		if _, refused := p.config.Desk.EditDrafts(p.config.Actor, byHand); refused != nil {
			refusal = fault.MessageOf(refused)
		}
	}
	if !refusal.IsZero() {
		step.keep(refusal)
	}
	return err
}

// effectiveRows omits what has left no value in a record: parked imports, and the fields of other imports that were undone.
func (p *undoPlan) effectiveRows(rows []record.Change) []record.Change {
	rows = slices.DeleteFunc(slices.Clone(rows), func(row record.Change) bool {
		return row.Action == exchange.Action && row.Result == record.Parked || row.Action == record.ActionRewrite
	})
	for _, other := range p.runs {
		var undone []string
		for i := 0; i < len(rows) && len(other.Undo) > 0 && other.ID != p.run.ID; i++ {
			if other.Undo.has(rows[i].Edit) {
				undone = append(undone, rows[i].Field)
			}
		}
		if len(undone) > 0 {
			rows = slices.DeleteFunc(rows, func(row record.Change) bool {
				isGone := slices.Contains(undone, row.Field) || row.From.Equal(row.To) // An undo does not revert what stayed the same.
				return other.Undo.has(row.Edit) || other.Edits.has(row.Edit) && isGone
			})
		}
	}
	return rows
}

// isLaterWork reports whether a history row is a reason to keep a created record. The system's own work, such as an SLA breach, is
// none, unless it brings a message or data from outside. Neither is what an undone import has left, such as a note, or the move to
// the successor of a removed choice.
func (p *undoPlan) isLaterWork(row record.Change) bool {
	isFromOutside := row.Action == desk.ActionImport || row.Action == desk.ActionUpsert ||
		row.Field == trait.FieldReplies || row.Field == trait.FieldNotes
	isUndone := slices.ContainsFunc(p.runs, func(r run) bool { return r.UndoneAt != nil && r.Edits.has(row.Edit) })
	return !p.isOwn(row.Edit) && !isUndone && row.Action != desk.ActionReplaceRemoved && (row.Author != record.ID{} || isFromOutside)
}
