package desk

import (
	"regexp"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/reference"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
)

// categoryName is the name of both the kind of imported categories and the choice that holds the title of one.
const categoryName = "category"

// IsUndoneImport reports whether undoing an import archived a record. A person's archiving has no date of its own, and one from an export
// is dated before the record was created here.
func IsUndoneImport(state *record.State) bool {
	return state != nil && state.Archived && isUndoOfCreation(state, state.Origin(record.FieldArchived))
}

func isUndoOfCreation(state *record.State, archival record.Origin) bool {
	return archival.On > state.Created.At && archival.Edit != state.Created.Edit && archival.Author != record.ID{}
}

// ImportUndoneAt returns the time of the undo of an import to which a row of a record's history belongs, or zero. The row's own time may be
// that of the value which it restores. An archiving is recognised even if its edit is gone or comes from an earlier release.
func (c *RecordCache) ImportUndoneAt(id record.ID, row *record.Change) clock.Stamp {
	state := c.Get(id)
	if row.Action != ActionImport || state == nil || row.Edit == state.Created.Edit {
		return 0
	}
	if row.Field == record.FieldArchived && row.To.AsFlag() &&
		isUndoOfCreation(state, record.Origin{Edit: row.Edit, Author: row.Author, On: row.At}) {
		return row.At
	}
	if edit := c.storedEdit(row.Edit); edit != nil && edit.UndoesImport {
		return edit.Time
	}
	return 0
}

// conflictsWithUndo reports whether a record is active because of work that the undo of its import did not see, and still has the sync
// conflict about that. Nobody needs to decide it, because the undo would have kept the record.
func (c *RecordCache) conflictsWithUndo(state *record.State) bool {
	archivals := state.Fields[record.FieldArchived]
	return IsInConflict(state, record.FieldArchived) && !slices.ContainsFunc(archivals.Conflicts(), func(held record.Held) bool {
		return !isUndoOfCreation(state, held.Origin) && !slices.ContainsFunc(c.repeatedCreations(state), func(creation *record.Edit) bool {
			return creation.ID.Device == held.Edit.Device && held.On > creation.Time
		})
	})
}

// ReturnsWhenUsed reports whether a record is archived only because the undo of its import knew of no use.
func ReturnsWhenUsed(state *record.State) bool {
	return IsUndoneImport(state) && len(state.Shown(succession.Field)) == 0 && !state.IsPlaceholder() && !state.IsInTransit()
}

func isCategoryChoice(field *record.Definition) bool {
	return field.Name == categoryName && field.Type == record.TypeChoice
}

var idInAddress = regexp.MustCompile(`/[0-9a-f-]{36}`)

// LinkedIn returns the ids in the addresses of a text's links and pictures.
func LinkedIn(text string) (ids []record.ID) {
	for _, found := range idInAddress.FindAllString(text, -1) {
		if id, err := uuid.Parse(found[1:]); err == nil {
			ids = append(ids, id)
		}
	}
	return ids
}

// UsesOfImported returns all references to a record, including the choices that hold the title of a category.
func (d *Desk) UsesOfImported(state *record.State) []Use {
	uses := d.UsesOf(state, succession.Everything)
	if state.Kind != categoryName || d.Tables() == nil {
		return uses
	}
	for _, kind := range d.Kinds() {
		field, _ := kind.Field(categoryName)
		if table := d.Tables().For(kind.Name); table != nil && isCategoryChoice(&field) {
			ids, _ := table.Referrers(query.Referral{Kind: kind.Name, Field: field.Name, Key: state.Text(trait.FieldTitle)})
			uses = append(uses, Use{Kind: &kind, Field: &field, Records: ids})
		}
	}
	return uses
}

// revivalCandidates returns the retired records that an active one refers to. It includes bindings, categories and links in texts.
func (d *Desk) revivalCandidates(state *record.State) []record.ID {
	tables := d.Tables()
	kind, known := d.Kinds().Kind(state.Kind)
	if !known || state.Archived || tables == nil || tables.RetiredRevision() == 0 {
		return nil
	}
	ids := d.retiredTargets(state)
	for i := range kind.Fields {
		switch field := &kind.Fields[i]; {
		case isCategoryChoice(field):
			ids = append(ids, d.retiredNamed(categoryName, state.Text(field.Name))...)
		case field.Type == record.TypeMarkdown:
			linked := LinkedIn(state.Text(field.Name))
			ids = append(ids, slices.DeleteFunc(linked, func(id record.ID) bool { return !tables.IsRetired(id) })...)
		case field.IsReference() && field.Meaning == record.Binding:
			for _, value := range ValuesIn(state, field.Name) {
				if id := TargetOf(field, value); tables.IsRetired(id) {
					ids = append(ids, id)
				}
			}
		}
	}
	return sortedSet(ids)
}

func mayNeedRevival(d *Desk, state *record.State) bool {
	return ReturnsWhenUsed(state) || IsInConflict(state, record.FieldArchived) || len(d.revivalCandidates(state)) > 0
}

// proposeRevivals restores the records of undone imports that turn out to be edited, in use or imported by somebody else too. It looks
// from both ends of a reference, because either the undo or the use may arrive last. A restored record is queued again, so what it uses
// follows.
func proposeRevivals(c *JobContext) (drafts []record.Draft, err error) {
	d, records := c.Desk, c.Desk.RecordsFrom(c.Reader)
	propose := func(target *record.State) {
		drafts = append(drafts, SystemDraft(target.Space, ActionSucceed, Restoration(target)))
	}
	restore := func(target *record.State) {
		// Anybody can refer to a record, so the guards judge this as the edit of an unknown person without roles.
		refusal, err := d.guard(ProtectedFacts, GuardContext{
			Reader: c.Reader, Records: records, Author: uuid.Max, Action: ActionSucceed, Mutations: Restoration(target),
		})
		if records.Fail(err); refusal == nil {
			propose(target)
		}
	}
	for _, id := range d.revivalCandidates(c.State) {
		if target := records.Get(id); ReturnsWhenUsed(target) && d.needsUndone(c.State, target) {
			restore(target)
		}
	}
	isNeeded := func(use Use) bool {
		return slices.ContainsFunc(use.Records, func(id record.ID) bool { return d.needsUndone(records.Get(id), c.State) })
	}
	switch {
	case records.conflictsWithUndo(c.State) && len(records.replacing(c.State)) == 0:
		restore(c.State)
	case !ReturnsWhenUsed(c.State):
	case records.isImportedByOthers(c.State):
		propose(c.State)
	case slices.ContainsFunc(d.UsesOfImported(c.State), isNeeded):
		restore(c.State)
	}
	return drafts, records.Err()
}

func Restoration(state *record.State) []record.Mutation {
	return []record.Mutation{{Op: record.OpRestore, Record: state.ID, Seen: state.SeenAll()}}
}

// needsUndone reports whether holder is active and uses a record of an undone import. An undo arrives in several edits, so the import's
// own references count only in a holder that has outlived its archiving, or that its importer cannot read, which the undo cannot see into.
// A holder that is about to be replaced needs nothing, unlike one that stays beside its replacement.
func (d *Desk) needsUndone(holder, target *record.State) bool {
	if holder == nil || holder.Archived || len(d.Records().replacing(holder)) > 0 {
		return false
	}
	isKept := WasArchived(holder) || holder.Space.IsRestricted() && holder.Origin(record.FieldRestrictedTo).At > holder.Created.At ||
		d.isOutsider(holder.Created.Author, holder)
	kind, known := d.Kinds().Kind(holder.Kind)
	return known && slices.ContainsFunc(kind.Fields, func(field record.Definition) bool {
		return slices.ContainsFunc(ValuesIn(holder, field.Name), func(value record.Value) bool {
			return d.meansUndone(holder, &field, value, target) && (isKept || !d.isImportedWith(holder, field.Name, value, target))
		})
	})
}

// meansUndone reports whether a value refers to target. A category's title does so only while no active category has it.
func (d *Desk) meansUndone(holder *record.State, field *record.Definition, value record.Value, target *record.State) bool {
	if field.Type == record.TypeMarkdown {
		return slices.Contains(LinkedIn(value.AsText()), target.ID)
	}
	if target.Kind == categoryName && isCategoryChoice(field) {
		title := target.Text(trait.FieldTitle)
		return reference.Key(value.AsText()) == reference.Key(title) && len(d.Tables().For(categoryName).FindByTitle(title)) == 0
	}
	return field.CanReferTo(target.Kind) && d.Means(holder, field, value, target)
}

// isImportedWith reports whether only imports on the device that imported target have put a value into a field of holder.
func (d *Desk) isImportedWith(holder *record.State, field string, value record.Value, target *record.State) bool {
	edits := []record.EditID{holder.Origin(field).Edit}
	for _, element := range holder.Fields[field].Elements {
		if element.Value.Equal(value) {
			edits = element.Adds
		}
	}
	rows, _ := d.History(holder.ID)
	return !slices.ContainsFunc(edits, func(edit record.EditID) bool {
		return edit.Device != target.Created.Edit.Device ||
			slices.ContainsFunc(rows, func(row record.Change) bool { return row.Edit == edit && row.Action != ActionImport })
	})
}
