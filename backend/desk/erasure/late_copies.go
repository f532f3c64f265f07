package erasure

import (
	"maps"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// mayHaveLateCopies reports whether an edit may have met an erasure in a record.
func mayHaveLateCopies(d *desk.Desk, state *record.State) bool {
	for name := range state.Fields {
		if state.Shown(name).Equal(erasedText) {
			return true
		}
	}
	return len(rescuedTexts(d, state))+len(state.Shown(trait.FieldSplitFrom)) > 0
}

// eraseLateCopies proposes to erase a field's past again if an edit has arrived since that was parked or turned into a note. That
// edit's payload still holds the erased text.
func eraseLateCopies(c *desk.JobContext) (drafts []record.Draft, err error) {
	if !mayHaveLateCopies(c.Desk, c.State) && !hasParkedEdits(c.Desk, c.State.ID) {
		return nil, nil
	}
	rows, _ := c.Desk.History(c.State.ID)
	due := map[string]bool{} // has every field that was ever erased, so that typing the placeholder gives nobody the right to erase
	for _, row := range rows {
		if row.Action == record.ActionRedact {
			due[row.Field] = false
			if draft := c.Desk.RulesOf(c.State.Kind).Drafts[row.Field]; draft != "" && !due[draft] {
				due[draft] = false // a first draft repeats the text, although there was no draft to erase
			}
		} else if _, wasErased := due[row.Field]; wasErased && isRescued(&row) {
			due[row.Field] = true
		}
	}
	if len(due) > 0 && c.Desk.Spaces() != nil {
		if err := markParkedCopies(c, rows, due); err != nil {
			return nil, err
		}
	}
	maps.DeleteFunc(due, func(_ string, isDue bool) bool { return !isDue })
	for _, field := range slices.Sorted(maps.Keys(due)) {
		for _, m := range erasuresOfPast(c.State, field) {
			drafts = append(drafts, desk.SystemDraft(c.State.Space, record.ActionRedact, []record.Mutation{m}))
		}
	}
	return drafts, nil
}

// erasuresOfPast returns the mutations that erase a field's earlier values, or a list's erased entries once more.
func erasuresOfPast(state *record.State, field string) (mutations []record.Mutation) {
	m := record.Mutation{
		Op: record.OpRedactSparing, Record: state.ID, Field: field, Value: record.Text("An offline edit repeated the erased text."),
	}
	if state.Fields[field].Rule != record.RuleList {
		return []record.Mutation{m}
	}
	m.Value = record.Named(map[string]record.Value{record.EntryText: m.Value})
	for _, item := range state.Fields[field].Items {
		if m.Item = item.ID; item.Value.IsErased() {
			mutations = append(mutations, m)
		}
	}
	return mutations
}

func hasParkedEdits(d *desk.Desk, id record.ID) bool {
	if d.Tables() == nil {
		return false
	}
	row, isListed := d.Tables().Row(id)
	return !isListed || row.Parked > 0
}

// markParkedCopies sets due for those of its fields whose erased text a parked edit may repeat, even one that has been settled.
func markParkedCopies(c *desk.JobContext, rows []record.Change, due map[string]bool) error {
	mark := func(e *record.Edit, _ *record.Outcome) {
		for _, field := range staleFields(c.Desk, c.State, e) {
			if _, wasErased := due[field]; wasErased {
				due[field] = true
			}
		}
	}
	for _, row := range rows {
		if row.Action == record.ActionRedact && row.Commit == 0 {
			delete(due, row.Field) // its erasure is under way
		}
		if row.Result == record.Parked && row.Field == "" {
			if edit, _ := c.Desk.Spaces().Edit(row.Edit); edit != nil { // otherwise it has left the log
				mark(edit, nil)
			}
		}
	}
	return c.Desk.Spaces().EachParkedIn(c.State.Space, mark)
}

// staleFields returns the fields of a record whose erased text a parked edit may repeat, also in a copy that it was to make.
func staleFields(d *desk.Desk, state *record.State, parked *record.Edit) (fields []string) {
	holders := record.Continuations(state.ID, parked.Mutations)
	for _, m := range WithoutErased(parked.Mutations) {
		isCopy := slices.Contains(holders, m.Record) && (parked.Creates(m.Record) || !conversion.IsFormer(state))
		if m.Record == state.ID {
			fields = append(fields, ErasedFields(d, state, &m)...)
		} else if isCopy && isStaleCopy(d, state, &m) {
			fields = append(fields, m.Field)
		}
	}
	return fields
}

// isStaleCopy reports whether a mutation of another record has or builds on a value that an erasure has taken from the original's history.
func isStaleCopy(d *desk.Desk, original *record.State, m *record.Mutation) bool {
	if len(m.Value) == 0 || m.Op == record.OpAppend || m.Base.IsErased() {
		return false
	}
	rows := editsOfField(d, original, m.Field)
	return slices.ContainsFunc(rows, func(row record.Change) bool { return row.To.IsErased() }) &&
		!slices.ContainsFunc(rows, func(row record.Change) bool { return row.To.Equal(m.Value) || len(m.Base) > 0 && row.To.Equal(m.Base) })
}

// MayRepeatErased reports whether the edits of a parked action hold a text that is based on one which has been erased since.
func MayRepeatErased(d *desk.Desk, parked ...*record.Edit) bool {
	records := d.CommittedRecords()
	return slices.ContainsFunc(parked, func(e *record.Edit) bool {
		former, _ := conversion.In(parked[0].Mutations)
		return slices.ContainsFunc(append(desk.RecordsUpdatedBy(e), former), func(id record.ID) bool {
			return records.Get(id) != nil && len(staleFields(d, records.Get(id), e)) > 0 || records.Err() != nil
		})
	})
}

// rescueAfterConversion keeps as notes what people added to an erased text after a parked conversion, when the leader erases those edits.
func rescueAfterConversion(c *desk.EffectContext) (notes []record.Mutation) {
	if !IsErasure(c.Edit) || c.Edit.Author != (record.ID{}) || c.Edit.Mutations[0].Op != record.OpRedactSparing || c.Desk.Spaces() == nil {
		return nil
	}
	erasure := &c.Edit.Mutations[0]
	state, converted := c.Touched[erasure.Record], record.ConvertedID(erasure.Record)
	_ = c.Desk.Spaces().EachParkedIn(state.Space, func(e *record.Edit, _ *record.Outcome) { // the erasure must not wait for a rescue
		for _, m := range WithoutErased(e.Mutations) {
			if m.Record == converted && m.Field == erasure.Field && m.Base.AsText() != "" {
				note := RescuingNote(c.Desk, e.ID, state, record.Pair{Field: m.Field, Value: m.Value}, m.Base)
				note.By = e.Author
				notes = append(notes, note)
			}
		}
	})
	return notes
}
