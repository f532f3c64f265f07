package desk

import (
	"encoding/binary"
	"slices"

	"holdfast/backend/core/limit"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
)

// actionReplace is the action of the system edits that move work from a record of an undone import to its replacement.
const actionReplace = "replace_undone"

// copiesLateWork reports whether an edit repeats work whose rules, messages and phases have already followed on the undone record.
func copiesLateWork(e *record.Edit) bool { return e.Action == actionReplace && e.Author == record.ID{} }

// OriginOfCopy returns the origin of an author's value that an edit has copied from an undone record to its replacement. It reports false
// for any other edit.
func (d *Desk) OriginOfCopy(e *record.Edit, field string, author record.ID) (record.Origin, bool) {
	if !copiesLateWork(e) || len(e.Mutations) == 0 || e.Mutations[0].Field != succession.Field {
		return record.Origin{}, false
	}
	undone := d.Records().Get(e.Mutations[0].Record)
	if undone == nil {
		return record.Origin{}, false
	}
	for _, held := range undone.Fields[field].Values {
		if held.Author == author && held.Edit != e.ID {
			return held.Origin, true
		}
	}
	return record.Origin{}, false
}

// replacementStep is the distance between the ids of an undone record and its replacement. Unlike a hash, it can be followed both ways.
const replacementStep = 0x1e3779b9

// ReplacementID returns the id under which an undone record is imported again. Only the last four bytes differ.
func ReplacementID(undone record.ID) record.ID { return shiftedID(undone, replacementStep) }

func shiftedID(id record.ID, by int32) record.ID {
	binary.BigEndian.PutUint32(id[12:], binary.BigEndian.Uint32(id[12:])+uint32(by))
	return id
}

// WasArchived reports whether a record is archived or has ever been. It is false for nil.
func WasArchived(state *record.State) bool {
	return state != nil && len(state.Fields[record.FieldArchived].Values) > 0
}

// ReplacementOf returns the active record that a later import has created in place of an undone one, or nil. state may be nil.
func (c *RecordCache) ReplacementOf(state *record.State) (latest *record.State) {
	if !WasArchived(state) || state.IsPlaceholder() || state.Archived && !IsUndoneImport(state) {
		return nil
	}
	for next := c.Get(ReplacementID(state.ID)); next != nil; next = c.Get(ReplacementID(next.ID)) {
		if !next.Archived {
			latest = next
		}
	}
	if latest == nil || latest.Space.Site() != state.Space.Site() ||
		latest.Kind != state.Kind && (!c.desk.RulesOf(state.Kind).IsTicket || !c.desk.RulesOf(latest.Kind).IsTicket) {
		return nil
	}
	rows, err := c.desk.AppliedHistory(state.ID)
	c.Fail(err)
	isUndone := false
	for _, row := range rows {
		switch {
		case row.Field != record.FieldArchived:
		case row.Action == ActionImport && row.To.AsFlag():
			isUndone = true
		case row.Author != record.ID{} && row.From.AsFlag() && !row.To.AsFlag() && row.Result == record.Applied &&
			row.At >= latest.Created.At && c.restoresByHand(row.Edit):
			isUndone = false // somebody has restored it beside its replacement
		}
	}
	rows, err = c.desk.AppliedHistory(latest.ID)
	if c.Fail(err); !isUndone || !slices.ContainsFunc(rows, func(row record.Change) bool { return row.Action == ActionImport }) {
		return nil
	}
	return latest
}

// restoresByHand reports whether an edit that made a record active was meant to, unlike late work. A missing edit counts as such.
func (c *RecordCache) restoresByHand(id record.EditID) bool {
	edit := c.storedEdit(id)
	return edit == nil || slices.ContainsFunc(edit.Mutations, func(m record.Mutation) bool { return m.Op == record.OpRestore })
}

// storedEdit returns an edit, or nil if this device does not have it.
func (c *RecordCache) storedEdit(id record.EditID) *record.Edit {
	if c.desk.spaces == nil {
		return nil
	}
	edit, err := c.desk.spaces.Edit(id)
	c.Fail(err)
	return edit
}

func mayBeReplacedOrReplace(d *Desk, state *record.State) bool {
	tables, former := d.Tables(), shiftedID(state.ID, -replacementStep)
	if WasArchived(state) || tables == nil || state.ID.Version() != derivedIDVersion {
		return state.ID.Version() == derivedIDVersion
	}
	if table := tables.For(state.Kind); table != nil { // Kinds that may replace each other share a table.
		if _, isListed := table.Row(former); isListed {
			return true
		}
	}
	return tables.IsRetired(former)
}

// derivedIDVersion is the UUID version of the ids that imports derive.
const derivedIDVersion = 5

// proposeReplacements looks from both the undone record and its replacement, because a change of either may arrive last.
func proposeReplacements(c *JobContext) (drafts []record.Draft, _ error) {
	records := c.Desk.RecordsFrom(c.Reader)
	for state := c.State; state != nil; state = records.Get(shiftedID(state.ID, -replacementStep)) {
		drafts = append(drafts, records.replacing(state)...)
		if len(state.Shown(succession.Field)) > 0 && IsUndoneImport(state) {
			for _, use := range c.Desk.UsesOf(state, succession.Everything) {
				for _, id := range use.Records {
					drafts = append(drafts, records.rebinding(records.Get(id))...)
				}
			}
		}
	}
	drafts = append(drafts, records.rebinding(c.State)...)
	return drafts, records.Err()
}

// replacing returns the next edit, if any, that makes one record of an undone one and its replacement. They first get the same restriction,
// so that a single edit can then copy the late work and archive the undone record. If any of that work cannot be copied, both stay,
// and are linked.
func (c *RecordCache) replacing(undone *record.State) []record.Draft {
	to := c.ReplacementOf(undone)
	if to == nil || to.IsInTransit() || undone.IsInTransit() {
		return nil
	}
	late, wasRefused := c.lateRows(undone)
	isDue := !undone.Archived || len(late) > 0 && succession.MergedInto(undone) != record.ID{}
	restricts := func(row record.Change) bool { return row.Field == record.FieldRestrictedTo }
	switch {
	case wasRefused:
		return nil
	case to.Space == undone.Space:
	case to.Space.IsRestricted() && (!undone.Space.IsRestricted() || isDue && !slices.ContainsFunc(late, restricts)):
		return []record.Draft{InheritanceDraft(undone, to.RestrictedTo())}
	case isDue && !to.Space.IsRestricted():
		return []record.Draft{InheritanceDraft(to, undone.RestrictedTo())}
	default:
		return c.linking(undone, to)
	}
	if !isDue || c.desk.IsWorkedOnElsewhere(c.from, to) || c.desk.IsWorkedOnElsewhere(c.from, undone) {
		return c.linking(undone, to)
	}
	work, isComplete := c.lateWork(undone, to, late)
	if number := undone.Shown(record.FieldNumber); len(number) > 0 && !HasElement(to, record.FieldFormerNumbers, number) {
		work = append(work, Addition(to, record.FieldFormerNumbers, number)) // Whoever did the work knows only this one.
	}
	importer := c.importerOf(to)
	choice := succession.Choice{To: to.ID, Scope: succession.Everything, ByAdministrator: c.desk.IsAdministrator(c.from, importer)}
	succeeding := undone.SetMutation(succession.Field, choice.Value())
	succeeding.By = importer // references follow within this person's rights
	mutations := slices.Concat([]record.Mutation{succeeding}, ReleaseUniqueValues(c.desk, undone), work, []record.Mutation{{
		Op: record.OpArchive, Record: undone.ID, Seen: append(undone.SeenAll(), undone.Changed.Edit),
		By: importer, On: max(undone.Changed.At, to.Created.At) + 1, // see IsUndoneImport
	}})
	if !isComplete || len(mutations) > limit.MutationsMax {
		return c.linking(undone, to)
	}
	return []record.Draft{SystemDraft(to.Space, actionReplace, mutations)}
}

// linking returns the edit, if any, that marks an undone record which stays active as a duplicate of its replacement. A link that somebody
// has removed does not return.
func (c *RecordCache) linking(undone, to *record.State) []record.Draft {
	kind, known := c.desk.Kinds().Kind(undone.Kind)
	if !known || undone.Archived || c.desk.IsWorkedOnElsewhere(c.from, undone) {
		return nil
	}
	rows, err := c.desk.AppliedHistory(undone.ID)
	c.Fail(err)
	value := record.Link{As: link.DuplicateOf, To: to.ID}.Value()
	wasLinked := slices.ContainsFunc(rows, func(row record.Change) bool { return row.Result != "" && row.To.Equal(value) })
	if _, hasLinks := kind.Field(record.FieldLinks); !hasLinks || wasLinked || HasElement(undone, record.FieldLinks, value) {
		return nil
	}
	return []record.Draft{SystemDraft(undone.Space, actionReplace, []record.Mutation{Addition(undone, record.FieldLinks, value)})}
}

// importerOf returns who imported a record. Its creation may name an author from the source instead.
func (c *RecordCache) importerOf(state *record.State) record.ID {
	edit := c.storedEdit(state.Created.Edit)
	if edit == nil || edit.Responsible() == (record.ID{}) {
		return state.Created.Author
	}
	return edit.Responsible()
}

// rebinding returns the edit, if any, that moves a task or a similar record from a replaced record to the replacement. Such references do
// not follow a successor. holder may be nil.
func (c *RecordCache) rebinding(holder *record.State) []record.Draft {
	if holder == nil || holder.Archived || holder.IsInTransit() {
		return nil
	}
	kind, known := c.desk.Kinds().Kind(holder.Kind)
	for i := 0; known && i < len(kind.RestrictedWith); i++ {
		name := kind.RestrictedWith[i]
		undone := c.Get(holder.Ref(name))
		if to := c.ReplacementOf(undone); to != nil && to.ID != holder.ID && succession.MergedInto(undone) == to.ID {
			if _, wasRefused := c.lateRows(holder); !wasRefused {
				moving := holder.SetMutation(name, record.Ref(to.ID))
				return []record.Draft{SystemDraft(holder.Space, actionReplace, []record.Mutation{moving})}
			}
		}
	}
	return nil
}

// isReplacingObsolete reports whether the committed records no longer call for exactly the proposed edit.
func isReplacingObsolete(c *ProposalContext) (bool, error) {
	records := c.Desk.RecordsFrom(c.Reader)
	isDue := slices.ContainsFunc(append(records.replacing(c.State), records.rebinding(c.State)...), func(draft record.Draft) bool {
		return slices.EqualFunc(draft.Mutations, c.Edit.Mutations, func(a, b record.Mutation) bool {
			return a.Op == b.Op && a.Field == b.Field && a.Value.Equal(b.Value) && len(a.Seen) == len(b.Seen) &&
				!slices.ContainsFunc(a.Seen, func(id record.EditID) bool { return !slices.Contains(b.Seen, id) })
		})
	})
	return !isDue, records.Err()
}
