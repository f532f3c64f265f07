package imports

import (
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/knowledge"
)

// reversal computes from a record's history how to revert the fields that an import updated.
type reversal struct {
	run     run
	kind    *record.Kind
	state   *record.State
	rows    []record.Change
	removed []record.Definition // the record's fields that the configuration no longer has
	phase   func(kind, state string) string
	locale  func() i18n.Locale // that of notes
}

// of returns the mutations that revert the fields, and lists those that are kept.
func (r reversal) of(fields []string) (mutations []record.Mutation, kept []ImportUndoKept) {
	// A restriction is saved as an edit of its own, which is not always among the import's.
	if by := r.state.Origin(record.FieldRestrictedTo); by.Author == r.run.Person && by.At >= clock.At(r.run.At) {
		field, _ := r.kind.Field(record.FieldRestrictedTo)
		kept = append(kept, ImportUndoKept{Field: field.Label, Reason: keptRestricted})
	}
	// The leader dates a changed price. Without its earlier date, the import's price would still be charged for the time until the undo.
	if !slices.Contains(fields, trait.FieldPriceFrom) {
		fields = append(slices.Clip(fields), trait.FieldPriceFrom)
	}
	for _, name := range fields {
		field, defined := r.kind.Field(name)
		first := slices.IndexFunc(r.rows, func(row record.Change) bool { return row.Field == name && r.run.Edits.has(row.Edit) })
		isUndone := slices.ContainsFunc(r.rows[first+1:], func(row record.Change) bool {
			return row.Field == name && r.run.Undo.has(row.Edit)
		})
		if !defined || first < 0 || isUndone || name == trait.FieldPhases || name == record.FieldRestrictedTo {
			continue
		}
		reverting := r.revert(field, first)
		rivals := r.rivalsOf(name)
		var reason i18n.Text
		switch {
		case field.Rule == record.RuleList:
			reason = keptEntries
		case len(rivals) == 1 && r.standsAlone(field) && !r.isMergedWithOthers(name):
			mutations = append(mutations, r.withdraw(field, rivals[0]))
		case len(rivals) > 0:
			reason = keptConflict
		case len(reverting) == 0:
		case r.isEditedSince(field, first, fields):
			reason = keptEdited
		default:
			mutations = append(mutations, reverting...)
		}
		if !reason.IsZero() && !field.Hidden && name != trait.FieldSource {
			kept = append(kept, ImportUndoKept{Field: field.Label, Reason: reason})
		}
	}
	for _, field := range r.removed {
		if r.run.Edits.has(r.state.Origin(field.Name).Edit) {
			kept = append(kept, ImportUndoKept{Field: field.Label, Reason: keptRemoved})
		}
	}
	for i := range mutations {
		mutations[i].Record = r.state.ID
		r.state.FillSeen(&mutations[i])
	}
	return mutations, kept
}

// rivalsOf returns the distinct values with which the import's value of a field is in a sync conflict.
func (r reversal) rivalsOf(name string) (rivals []record.Value) {
	values := r.state.Fields[name].Values
	own := slices.IndexFunc(values, func(held record.Held) bool { return r.run.Edits.has(held.Edit) })
	if own < 0 || !slices.ContainsFunc(values, func(held record.Held) bool { return !held.Value.Equal(values[own].Value) }) {
		return nil
	}
	for _, held := range values {
		if !r.run.Edits.has(held.Edit) && !slices.ContainsFunc(rivals, held.Value.Equal) {
			rivals = append(rivals, held.Value)
		}
	}
	return rivals
}

// isMergedWithOthers reports whether the import's text also holds somebody else's edit, which would be withdrawn with it.
func (r reversal) isMergedWithOthers(name string) bool {
	return slices.ContainsFunc(r.state.Fields[name].Values, func(held record.Held) bool {
		return r.run.Edits.has(held.Edit) && slices.ContainsFunc(held.Merged, func(id record.EditID) bool { return !r.run.Edits.has(id) })
	})
}

// withdraw returns the mutation that settles a conflict in favour of the other side. It has no date, like any value that somebody entered.
func (r reversal) withdraw(field record.Definition, rival record.Value) record.Mutation {
	m := r.state.SetMutation(field.Name, rival)
	if m.From = desk.ImportReversal; field.Rule == record.RuleText {
		m.Op, m.Base = record.OpText, r.state.Shown(field.Name)
	}
	return m
}

// standsAlone reports whether a field can be reverted by itself, unlike an amount and its currency.
func (r reversal) standsAlone(field record.Definition) bool {
	return !isMonetary(field) && !r.isPartOfStatus(field)
}

// isEditedSince reports whether a field has several values, or whether it or one that belongs with it was written after the row first. The
// members of a set are reverted one by one instead.
func (r reversal) isEditedSince(field record.Definition, first int, imported []string) bool {
	isLater := func(row record.Change) bool {
		other, _ := r.kind.Field(row.Field)
		isPrice := isMonetary(field) && isMonetary(other) && (other.Denominates || slices.Contains(imported, r.kind.CurrencyField()))
		isPublication := r.kind.Name == knowledge.Article && knowledge.DraftOf[row.Field] == field.Name
		return !r.run.Edits.has(row.Edit) &&
			(row.Field == field.Name || isPrice || isPublication || r.isPartOfStatus(field) && r.isPartOfStatus(other))
	}
	return field.Rule != record.RuleSet && (len(r.state.Fields[field.Name].Values) > 1 || slices.ContainsFunc(r.rows[first:], isLater))
}

func isMonetary(field record.Definition) bool {
	return field.Denominates || field.Type == record.TypeMoney || field.Name == trait.FieldPriceFrom
}

func (r reversal) isPartOfStatus(field record.Definition) bool {
	return field.Rule == record.RuleState || field.Name == trait.FieldResolvedAt || field.Name == trait.FieldClosedAt ||
		r.kind.Name == asset.Asset && field.Name == asset.FieldUser
}

// revert returns the mutations that give a field the value from before the row first, or none if it has that value.
func (r reversal) revert(field record.Definition, first int) []record.Mutation {
	shown := r.state.Shown(field.Name)
	m := r.state.SetMutation(field.Name, r.rows[first].From)
	m.On = r.earlierDate(first)
	if r.standsAlone(field) { // The leader must not drop one of several fields that belong together.
		m.From = desk.ImportReversal
	}
	switch {
	case field.Rule == record.RuleSet:
		return r.revertSet(field.Name)
	case field.Rule == record.RuleCounter:
		return r.revertCount(field.Name, m.Value.AsInteger())
	case shown.Equal(m.Value):
		return nil
	case field.Rule == record.RuleText:
		m.Op, m.Base = record.OpText, shown
	case field.Rule == record.RuleState:
		m.Op, m.From = record.OpTransition, shown.AsText()
		return append([]record.Mutation{m}, r.revertPhase(m.Value.AsText())...)
	}
	return []record.Mutation{m}
}

// earlierDate returns the date for the value from before the row first. Later imports tell by that date whether they may replace it,
// so a value that somebody entered gets none.
func (r reversal) earlierDate(first int) clock.Stamp {
	for _, row := range slices.Backward(r.rows[:first]) {
		switch {
		case row.Field != r.rows[first].Field:
		case row.Action == exchange.Action, row.Edit == r.state.Created.Edit && r.kind.Name != asset.Asset:
			return row.At
		default:
			return 0
		}
	}
	return r.state.Created.When()
}

// revertCount restores a counter. Its dated note tells later imports that nobody has counted by hand.
func (r reversal) revertCount(name string, earlier int64) []record.Mutation {
	sum := r.state.Fields[name].Sum
	if sum == earlier {
		return nil
	}
	mutations := []record.Mutation{{Op: record.OpCount, Field: name, Delta: earlier - sum}}
	if _, hasNotes := r.kind.Field(trait.FieldNotes); !hasNotes {
		return mutations
	}
	text := r.locale().Text(i18n.T(
		"imports.countUndone", "Undoing an import changed the quantity from {{.before}} to {{.after}}.", "before", sum, "after", earlier,
	))
	return append(mutations, record.Mutation{
		Op: record.OpAppend, Field: trait.FieldNotes, Item: uuid.NewSHA1(r.state.ID, []byte(r.run.ID+name)), On: r.state.Changed.At + 1,
		Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(text)}),
	})
}

// revertSet removes the members that only the import added, and adds those that it removed unless they have been edited since.
func (r reversal) revertSet(name string) (mutations []record.Mutation) {
	for _, element := range r.state.Fields[name].Elements {
		if !slices.ContainsFunc(element.Adds, func(id record.EditID) bool { return !r.run.Edits.has(id) }) {
			mutations = append(mutations, record.Mutation{Op: record.OpRemove, Field: name, Value: element.Value})
		}
	}
	for i, row := range r.rows {
		isSame := func(later record.Change) bool { return later.Field == name && later.To.Equal(row.From) }
		if row.Field == name && len(row.From) > 0 && r.run.Edits.has(row.Edit) && !slices.ContainsFunc(r.rows[i:], isSame) {
			mutations = append(mutations, record.Mutation{Op: record.OpAdd, Field: name, Value: row.From})
		}
	}
	return mutations
}

// revertPhase ends the phase that the import began at the moment of its beginning, so that the SLA clocks run as before.
func (r reversal) revertPhase(status string) []record.Mutation {
	phases := r.state.Fields[trait.FieldPhases].Items
	if !slices.ContainsFunc(phases, func(item record.Item) bool { return r.run.Edits.has(item.Edit) }) {
		return nil
	}
	return []record.Mutation{{
		Op: record.OpAppend, Field: trait.FieldPhases, Item: uuid.NewSHA1(r.state.ID, []byte(r.run.ID)), On: phases[len(phases)-1].When(),
		Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(r.phase(r.kind.Name, status))}),
	}}
}
