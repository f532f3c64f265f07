package merging

import (
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
)

// Reconcile adapts, in place, the mutations of a record whose author missed a merge or whose merge missed an edit. A duplicate stays
// archived either way, and removing it from a set removes the survivor that has replaced it there.
func Reconcile(d *desk.Desk, r record.Reader, state *record.State, mutations []record.Mutation) {
	kind, known := d.Kinds().Kind(state.Kind)
	if !known {
		return
	}
	isDuplicate := kind.Has(succession.Mergeable) && (isMerged(state) || mergesRecord(mutations, state.ID))
	for i := range mutations {
		switch m := &mutations[i]; {
		case m.Record != state.ID:
		case isDuplicate && (m.Op == record.OpArchive || m.Op == record.OpRestore):
			m.Seen = slices.Concat(m.Seen, state.SeenAll())
		case isDuplicate && m.Op == record.OpSet && !isLateBesideValue(state, m): // an undo shows the conflict
			m.Seen = slices.Concat(m.Seen, state.SeenIn(m.Field))
		case isDuplicate:
			state.FillSeen(m)
		case m.Op == record.OpRemove && !desk.HasElement(state, m.Field, m.Value):
			field, _ := kind.Field(m.Field)
			survivor := d.RecordsFrom(r).Successor(desk.TargetOf(&field, m.Value), succession.Everything)
			if now := desk.Retargeted(&field, m.Value, survivor); field.Meaning != record.Binding && desk.HasElement(state, m.Field, now) {
				*m = desk.Removal(state, m.Field, now)
			}
		}
	}
}

// isLateBesideValue reports whether a mutation of a merged record meets a value that a person entered before the merge.
func isLateBesideValue(duplicate *record.State, m *record.Mutation) bool {
	return isMerged(duplicate) && len(duplicate.Shown(m.Field)) > 0 && !slices.Contains(desk.UnmergedFields, m.Field) &&
		duplicate.Origin(m.Field).Author != record.ID{}
}

// OnlyFollows reports whether a value has merely replaced, after a merge or a rename, the one that the author of m saw, or comes from a
// hand-over to a successor while m comes from a person.
func OnlyFollows(d *desk.Desk, state *record.State, field string, held *record.Held, e *record.Edit, m *record.Mutation) bool {
	kind, known := d.Kinds().Kind(state.Kind)
	if !known || held.Author != (record.ID{}) {
		return false
	}
	if definition, _ := kind.Field(field); !definition.IsReference() {
		return false
	}
	rows, _ := d.AppliedHistory(state.ID)
	follows := false
	for _, row := range slices.Backward(rows) {
		switch {
		case row.Field != field, !follows && row.Edit != held.Edit:
		case row.Action == desk.ActionSucceed && row.Author == record.ID{} && e.By(m) != record.ID{} && !slices.Contains(m.Seen, row.Edit):
			return true
		case desk.KeepsMeaning(row.Author, row.Action) && !slices.Contains(m.Seen, row.Edit):
			follows = true
		default:
			return follows && slices.Contains(m.Seen, row.Edit)
		}
	}
	return false
}

// carriedMutation stores that some edits of a duplicate, and the earlier ones of their incarnations, need not be carried over.
func carriedMutation(duplicate *record.State, edits []record.EditID) record.Mutation {
	slices.SortFunc(edits, func(a, b record.EditID) int { return b.Compare(a) })
	var newest []string
	for _, edit := range slices.CompactFunc(edits, func(a, b record.EditID) bool { return a.Incarnation == b.Incarnation }) {
		newest = append(newest, edit.String())
	}
	return duplicate.SetMutation(succession.FieldCarried, record.Text(strings.Join(newest, " ")))
}

// mergeEditsIn returns the edits in a duplicate's history that belong to its merges.
func mergeEditsIn(rows []record.Change) (edits []record.EditID) {
	for i := range rows {
		if rows[i].Field == succession.FieldCarried {
			edits = append(edits, rows[i].Edit)
		}
	}
	return edits
}

// carryOverLateEdit proposes to repeat on the survivor the first edit of a duplicate that its merge had not seen. Committing that queues
// the duplicate again.
func carryOverLateEdit(c *desk.JobContext) (drafts []record.Draft, _ error) {
	duplicate := c.State
	if !isMerged(duplicate) || duplicate.IsInTransit() || duplicate.Text(succession.FieldCarried) == "" ||
		slices.ContainsFunc(c.Desk.TentativeEdits(duplicate.ID), erasure.IsErasure) { // it would take the survivor's own value with it
		return nil, nil
	}
	var carried []record.EditID
	for text := range strings.FieldsSeq(duplicate.Text(succession.FieldCarried)) {
		if edit, err := record.ParseEditID(text); err == nil {
			carried = append(carried, edit)
		}
	}
	rows, err := c.Desk.AppliedHistory(duplicate.ID)
	own := mergeEditsIn(rows)
	// If the merge itself came from a full export, that has brought the survivor's values too.
	isRestored := !slices.ContainsFunc(rows, func(row record.Change) bool { return row.Action == desk.ActionMergeRecords })
	rows = slices.DeleteFunc(rows, func(row record.Change) bool {
		covers := func(e record.EditID) bool {
			return e.Incarnation == row.Edit.Incarnation && e.Sequence >= row.Edit.Sequence
		}
		return row.Result == "" || isRestored && row.Action == desk.ActionImport || slices.Contains(own, row.Edit) ||
			slices.ContainsFunc(carried, covers)
	})
	if len(rows) == 0 {
		return nil, err
	}
	late, records := rows[0].Edit, c.Desk.RecordsFrom(c.Reader)
	survivor := records.Get(records.Successor(duplicate.ID, succession.Everything))
	rows = slices.DeleteFunc(rows, func(row record.Change) bool { return row.Edit != late })
	if draft := carriedOver(records, duplicate, survivor, rows); len(draft.Mutations) > 1 {
		drafts = append(drafts, draft)
	}
	progress := append(desk.ReleaseUniqueValues(c.Desk, duplicate), carriedMutation(duplicate, append(carried, late)))
	return append(drafts, desk.SystemDraft(duplicate.Space, desk.ActionCarryOver, progress)), records.Err()
}

// carriedOver returns the draft that repeats the rows of one edit on the survivor, after its mergeMark. It has only what both their author
// and the merging people may do by hand. Who is responsible for a system edit is unknown here, so none passes to a person or team.
func carriedOver(c *desk.RecordCache, duplicate, survivor *record.State, rows []record.Change) record.Draft {
	author := rows[0].Author
	if survivor == nil || survivor.RestrictedTo() != duplicate.RestrictedTo() ||
		author == (record.ID{}) && (survivor.Kind == identity.Person || survivor.Kind == identity.Team) {
		return record.Draft{}
	}
	kind, _ := c.Desk().Kinds().Kind(survivor.Kind)
	choice, _ := succession.Of(duplicate)
	draft := desk.SystemDraft(survivor.Space, desk.ActionCarryOver, []record.Mutation{mergeMark(duplicate, survivor)})
	draft.Mutations[0].Item = uuid.NewSHA1(duplicate.ID, []byte(rows[0].Edit.String())) // tells apart the proposals for one survivor
	draft.OnBehalfOf = duplicate.Origin(succession.Field).Author
	repeat := func(mutations []record.Mutation) {
		byAuthor := draft
		byAuthor.Mutations, byAuthor.OnBehalfOf = mutations, author
		if len(mutations) > 0 && mayPassAlongChain(c, duplicate, survivor, byAuthor) &&
			c.MayPassOn(survivor, byAuthor, succession.Choice{Scope: choice.Scope}) {
			for _, m := range mutations {
				m.By = author
				draft.Mutations = append(draft.Mutations, m)
			}
		}
	}
	joint, whole := lateAmounts(c, duplicate, survivor, rows[0].Edit)
	repeat(whole)
	for i := range rows {
		if field, defined := kind.Field(rows[i].Field); defined && desk.IsMergedField(&field) && !slices.Contains(joint, field.Name) {
			repeat(repeatedOn(survivor, duplicate, &field, &rows[i]))
		}
	}
	return draft
}

// mayPassAlongChain reports whether everybody who made one of the merges from duplicate to survivor could make a draft's edit.
func mayPassAlongChain(c *desk.RecordCache, duplicate, survivor *record.State, draft record.Draft) bool {
	for n := 0; duplicate != nil && n < desk.SuccessorsMax; n++ {
		choice, _ := succession.Of(duplicate)
		draft.OnBehalfOf = duplicate.Origin(succession.Field).Author
		if may := c.MayPassOn(survivor, draft, choice); !may || choice.To == survivor.ID {
			return may
		}
		duplicate = c.Get(choice.To)
	}
	return false
}

// repeatedOn returns the mutation, if any, that repeats a row of the duplicate's history on the survivor. Where that has a value which the
// author did not replace, the two become a sync conflict.
func repeatedOn(survivor, duplicate *record.State, field *record.Definition, row *record.Change) []record.Mutation {
	own := survivor.Shown(field.Name)
	m, held := desk.Replacement(survivor, field, row.To), survivor.Fields[field.Name].Values
	replaced := slices.IndexFunc(held, func(h record.Held) bool { return h.Value.Equal(row.From) })
	switch {
	case isAddressField(survivor.Kind, field.Name):
		return formerAddresses(duplicate, survivor, nil)
	case row.To.AsText() == record.Removed, row.To.Equal(row.From), desk.TargetOf(field, row.To) == survivor.ID:
		return nil
	case field.Rule == record.RuleSet && len(row.To) > 0 && !desk.HasElement(survivor, field.Name, row.To):
		m = desk.Addition(survivor, field.Name, row.To)
	case field.Rule == record.RuleSet && desk.HasElement(survivor, field.Name, row.From):
		m = desk.Removal(survivor, field.Name, row.From)
	case field.Rule == record.RuleSet, own.Equal(row.To):
		return nil
	case replaced >= 0 && desk.IsInConflict(survivor, field.Name): // the other values stay in conflict with it
		m.Seen, m.Base = append(held[replaced].Seen(), survivor.SeenIn(record.FieldArchived)...), row.From
	case len(own) == 0, own.Equal(row.From) && row.Result != record.Conflict:
	case field.Rule == record.RuleState, field.Hidden, field.Routine, len(row.To) == 0, row.Author == record.ID{}:
		return nil
	default:
		m.Seen, m.Base = survivor.SeenIn(record.FieldArchived), nil
	}
	return []record.Mutation{m}
}

// isCarryOverObsolete reports whether the merge has been undone, or another proposal has recorded the same progress.
func isCarryOverObsolete(c *desk.ProposalContext) (bool, error) {
	first := &c.Edit.Mutations[0]
	if first.Field != succession.FieldDuplicates {
		return !isMerged(c.State) || desk.IsSuperseded(c.State, c.Edit), nil
	}
	id, _ := uuid.Parse(first.Value.AsText()) // no record has the zero id
	duplicate, err := c.Desk.Store().Committed(id)
	return !isMerged(duplicate), err
}
