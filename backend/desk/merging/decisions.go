package merging

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
)

// A decision, such as a loan, is a status with the fields that are decided together. A merge, a late edit and an undo keep it whole.

// parkLateDecision parks a duplicate's late decision, such as a loan, if it would have prevented the merge. Carrying it over would mix it
// with the survivor's.
func parkLateDecision(c *desk.GuardContext) (*record.Reason, error) {
	if !desk.IsPersonsAction(c.Author, c.Action) {
		return nil, nil
	}
	records := c.Desk.CommittedRecords()
	for _, id := range desk.RecordsUpdatedBy(c.Edit) {
		duplicate, err := c.Reader.Committed(id)
		if err != nil || !isMerged(duplicate) {
			records.Fail(err)
			continue
		}
		kept, together := lineage.Current(records, duplicate, lineage.RecordMerge|lineage.Move), c.Desk.RulesOf(duplicate.Kind).Together
		decides := slices.ContainsFunc(c.Mutations, func(m record.Mutation) bool { return m.Record == id && m.Writes(together...) })
		hasOwn := slices.ContainsFunc(together, func(field string) bool { return !kept.Shown(field).Equal(duplicate.Shown(field)) })
		if decides && hasOwn && !MergeObstacle(c.Desk, record.Fold(id, duplicate, []*record.Edit{c.Edit}), kept).IsZero() {
			return record.NewReason(fault.Conflict, i18n.T(
				"merge.lateDecision",
				"{{.duplicate}} was merged into {{.kept}} in the meantime, which had other values. While the two are merged, applying this action replaces those. If they are not the same, have the merge undone first.",
				"duplicate", c.Desk.NumberOrTitle(duplicate), "kept", c.Desk.NumberOrTitle(kept),
			), nil), nil
		}
	}
	return nil, records.Err()
}

// continuedDecision returns a record's status and the fields that are decided together, if some edits have brought that status and others
// have written one of those fields since. Taking back only a part would leave a borrower without a loan.
func continuedDecision(d *desk.Desk, state *record.State, rows []record.Change, edits []record.EditID) []string {
	together := d.RulesOf(state.Kind).Together
	brought := slices.IndexFunc(rows, func(row record.Change) bool {
		return row.Field == trait.FieldStatus && slices.Contains(edits, row.Edit)
	})
	if brought < 0 || !slices.ContainsFunc(rows[brought:], func(row record.Change) bool {
		return slices.Contains(together, row.Field) && !slices.Contains(edits, row.Edit) && !desk.KeepsMeaning(row.Author, row.Action)
	}) {
		return nil
	}
	return append(slices.Clip(together), trait.FieldStatus)
}

// endedDecision returns the mutations that end a restored duplicate's decision if the survivor has continued it, as by a check-in. It
// would otherwise be in force again, or twice.
func endedDecision(c *desk.RecordCache, duplicate, survivor *record.State) (mutations []record.Mutation) {
	rules := c.Desk().RulesOf(duplicate.Kind)
	if rules.PrevailingFields == nil || duplicate.Origin(trait.FieldStatus).At > duplicate.Origin(record.FieldArchived).At {
		return nil
	}
	rows, err := c.Desk().AppliedHistory(survivor.ID)
	c.Fail(err)
	rows = duringLastMerge(rows, duplicate.ID)
	edits := lineage.CopyingEdits(duplicate, lineage.Past{History: rows}, lineage.RecordMerge)
	fields := continuedDecision(c.Desk(), survivor, rows, edits)
	if len(fields) == 0 {
		return nil
	}
	status := survivor.Shown(trait.FieldStatus)
	if status.Equal(duplicate.Shown(trait.FieldStatus)) {
		status = rows[slices.IndexFunc(rows, func(row record.Change) bool { return row.Field == trait.FieldStatus })].From
	}
	for _, field := range slices.Compact(slices.Sorted(slices.Values(append(fields, rules.PrevailingFields(duplicate, survivor)...)))) {
		if field != trait.FieldStatus && len(duplicate.Shown(field)) > 0 {
			mutations = append(mutations, duplicate.SetMutation(field, nil))
		}
	}
	if !status.Equal(duplicate.Shown(trait.FieldStatus)) {
		mutations = append(mutations, desk.TransitionTo(duplicate, status.AsText()))
	}
	return mutations
}

// duringLastMerge returns a survivor's history from its last merge with a duplicate until that was undone.
func duringLastMerge(rows []record.Change, duplicate record.ID) []record.Change {
	var first record.EditID
	end, mark := len(rows), record.Text(duplicate.String())
	for i, row := range rows {
		switch {
		case row.Field != succession.FieldDuplicates:
		case row.From.Equal(mark):
			end = i
		case row.To.Equal(mark) && (first.IsZero() || end < i):
			first, end = row.Edit, len(rows)
		}
	}
	if start := slices.IndexFunc(rows, func(row record.Change) bool { return row.Edit == first }); start >= 0 {
		return rows[start:end]
	}
	return nil
}

// parkAfterUndo parks a decision, such as a check-in, whose author saw a status that came with a merge and has left with its undo. Only a
// person can tell which of the two records it concerns.
func parkAfterUndo(c *desk.GuardContext) (*record.Reason, error) {
	for _, m := range c.Mutations {
		if m.Op != record.OpTransition || len(m.Seen) == 0 || !desk.IsPersonsAction(c.Author, c.Action) {
			continue
		}
		state, err := c.Reader.Committed(m.Record)
		if state == nil {
			return nil, err
		}
		by := state.Origin(m.Field)
		if by.Author != (record.ID{}) || slices.Contains(m.Seen, by.Edit) || c.Desk.RulesOf(state.Kind).PrevailingFields == nil {
			continue
		}
		rows, _ := c.Desk.History(state.ID) // without it, the edit is judged like any other
		if slices.ContainsFunc(rows, func(row record.Change) bool {
			return row.Edit == by.Edit && row.Action == desk.ActionFollowUnmerge
		}) {
			return record.NewReason(fault.Conflict, i18n.T(
				"merge.undoneMeanwhile", "A merge into this record was undone in the meantime. Check which of the two records this action concerns.",
			), nil), nil
		}
	}
	return nil, nil
}
