package erasure

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
)

// itemErasedField marks a note with what somebody added to a text that was erased meanwhile, and holds the name of that text's field.
const itemErasedField = "erased_field"

// KeepErased prevents mutations from bringing back a text that was erased without their author's knowledge. It turns such a mutation into
// a note with the lines that the author added, and omits one that only empties the text. Where those lines cannot be told from the rest,
// it returns the reason to park the edit. The erasure of a set without members is changed, in place, into that of its past.
func KeepErased(d *desk.Desk, state *record.State, e *record.Edit, mutations []record.Mutation) ([]record.Mutation, *record.Reason) {
	if IsErasure(e) && mutations[0].Record == state.ID {
		eraseHistoryOfEmptySet(state, &mutations[0])
	}
	isLate := func(m record.Mutation) bool { return m.Record == state.ID && len(ErasedFields(d, state, &m)) > 0 }
	if e.Author == (record.ID{}) || !slices.ContainsFunc(mutations, isLate) {
		return mutations, nil
	}
	var kept []record.Mutation
	for _, m := range mutations {
		switch list := rescueList(d, state.Kind); {
		case !isLate(m):
			kept = append(kept, m)
		case m.Op == record.OpText && m.Value.AsText() == "":
		case m.Op == record.OpTransition, len(m.Base) == 0, len(m.Base.AsNamed()) > 0, list == "",
			list != trait.FieldNotes && m.Op != record.OpText: // without a note, the history would show any other value than a text's
			return mutations, record.NewReason(ReasonErased, Meanwhile, nil)
		default:
			kept = append(kept, RescuingNote(d, e.ID, state, record.Pair{Field: m.Field, Value: m.Value}, m.Base))
		}
	}
	return kept, nil
}

// rescueList returns the list that keeps what people add to an erased text of a kind, or "" if it has none.
func rescueList(d *desk.Desk, kind string) string {
	if d.Kinds().Has(kind, trait.HasComments) {
		return trait.FieldNotes
	}
	return d.RulesOf(kind).Approval.RefusalList
}

// rescuedTexts returns the entries that RescuingNote has added to a record.
func rescuedTexts(d *desk.Desk, state *record.State) (rescued []record.Item) {
	for _, item := range state.Fields[rescueList(d, state.Kind)].Items {
		if bytes.Contains(item.Value, []byte(itemErasedField)) {
			rescued = append(rescued, item)
		}
	}
	return rescued
}

// RescuingNote returns the mutation that keeps as a note what an edit has added to the erased text base.
func RescuingNote(d *desk.Desk, edit record.EditID, state *record.State, written record.Pair, base record.Value) record.Mutation {
	id, added := state.ID, addedLines(base.AsText(), written.Value.AsText())
	if kind, known := d.Kinds().Kind(state.Kind); known {
		if field, _ := kind.Field(written.Field); field.Type == record.TypeText {
			added = markdown.Escape(added)
		}
	}
	list, text := rescueList(d, state.Kind), cmp.Or(added, record.Removed)
	if list != trait.FieldNotes {
		text = d.Locale().Text(i18n.T("desk.addedToErased", "Added to a text that was erased meanwhile:")) + "\n\n" + text
	}
	return record.Mutation{
		Op: record.OpAppend, Record: id, Field: list, Item: uuid.NewSHA1(id, []byte(edit.String()+written.Field)),
		Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(text), itemErasedField: record.Text(written.Field)}),
	}
}

// ShownPrefix and a field's name are the key under which a transition's Base holds the text that the transition replaces.
const ShownPrefix = "shown:"

// NoteShownTexts puts into a transition's Base the texts that it replaces, in case one is erased meanwhile. An approval has another Base.
func NoteShownTexts(state *record.State, m *record.Mutation) {
	shown := map[string]record.Value{}
	for _, pair := range m.With {
		if value := state.Shown(pair.Field); value.AsText() != "" && slices.Contains(m.Seen, state.Origin(pair.Field).Edit) {
			shown[ShownPrefix+pair.Field] = value
		}
	}
	if m.Op == record.OpTransition && len(m.Base) == 0 && len(shown) > 0 {
		m.Base = record.Named(shown)
	}
}

// shownMark precedes the id that NoteShownEdit puts into From, which has room for little more.
const shownMark = "@"

// NoteShownEdit names in From the edit whose text this device shows, if a script replaces that text without saying what it saw. Listing
// the edit in Seen would change how the texts merge.
func NoteShownEdit(d *desk.Desk, state *record.State, m *record.Mutation) {
	kind, known := d.Kinds().Kind(state.Kind)
	if !known || m.Op != record.OpSet && m.Op != record.OpText || len(m.Seen) > 0 || m.From != "" || d.IsClientAction() {
		return
	}
	field, _ := kind.Field(m.Field)
	shown := state.Shown(m.Field)
	if field.Hidden || !desk.IsErasable(state.Kind, &field) || shown.AsText() == "" || len(m.Base) > 0 && !m.Base.Equal(shown) {
		return
	}
	m.From = shownMark + state.Origin(m.Field).Edit.String()
	if m.Op == record.OpSet {
		m.Base = shown
	}
}

// WithoutErased returns a copy of a parked edit's mutations without the placeholders that erasures have left in them.
func WithoutErased(mutations []record.Mutation) (rest []record.Mutation) {
	for _, m := range mutations {
		m.With = slices.DeleteFunc(slices.Clone(m.With), func(pair record.Pair) bool { return pair.Value.IsErased() })
		if !m.Value.IsErased() {
			rest = append(rest, m)
		}
	}
	return rest
}

// ErasedFields returns the fields in which a mutation's text is based on one that a person has erased since, also at a site to which
// the record has moved.
func ErasedFields(d *desk.Desk, state *record.State, m *record.Mutation) (fields []string) {
	if here, _ := lineage.Next(d.Store(), state, lineage.Move); here != nil && (m.Op == record.OpText || m.Op == record.OpSet) {
		followed := *m
		if followed.Seen = lineage.SeenAfterCopy(state, here, m); len(m.Base) > 0 && len(ErasedFields(d, here, &followed)) > 0 {
			return []string{m.Field}
		}
	}
	if (m.Op == record.OpText || m.Op == record.OpSet) && missedErasure(d, state, m) {
		return []string{m.Field}
	}
	for field, draft := range d.RulesOf(state.Kind).Drafts { // a first draft starts from its field's text
		isFirst := m.Field == draft && (len(state.Shown(draft)) == 0 || len(m.Seen) == 0 && !m.Base.Equal(state.Shown(draft)))
		if isFirst && len(m.Base) > 0 && !m.Base.IsErased() && state.Shown(field).IsErased() {
			return []string{draft}
		}
	}
	for _, pair := range m.With {
		field, shown := state.Fields[pair.Field], m.Base.AsNamed()[ShownPrefix+pair.Field]
		if slices.ContainsFunc(m.Seen, field.HasArrived) &&
			missedErasure(d, state, &record.Mutation{Field: pair.Field, Value: pair.Value, Base: shown, Seen: m.Seen}) {
			fields = append(fields, pair.Field)
		}
	}
	return fields
}

// ReasonErased is the code of an edit that may contain a text which was erased without its author's knowledge.
const ReasonErased = "erased"

var Meanwhile = i18n.T(
	"desk.erasedMeanwhile",
	"This text was erased permanently while it was being edited. Enter again what is still needed.",
)

// missedErasure reports whether a mutation's text is based on one that a person has erased since.
func missedErasure(d *desk.Desk, state *record.State, m *record.Mutation) bool {
	// The leader empties the reason of a status that is left. An author who still saw a text knew that edit, but not this effect.
	saw := func(id record.EditID, value record.Value) bool {
		if len(m.Seen) == 0 && len(m.Base) > 0 && slices.Equal(strings.Fields(m.Base.AsText()), strings.Fields(value.AsText())) {
			return true // a script's base need not be what its device showed
		}
		return (slices.Contains(m.Seen, id) || m.From == shownMark+id.String()) && (len(value) > 0 || len(m.Base) == 0)
	}
	values, sawNothing := state.Fields[m.Field].Values, len(m.Seen)+len(m.Base) == 0 && !strings.HasPrefix(m.From, shownMark)
	hasText := m.Value.AsText() != "" || m.Op == record.OpText && m.Base.AsText() != ""
	if sawNothing || len(values) == 0 || saw(values[0].Edit, values[0].Value) || !hasText || m.Base.Equal(erasedText) {
		return false
	}
	if values[0].Value.AsText() == record.Removed { // the erasure may be too new for the history
		return true
	}
	rows, _ := d.History(state.ID)
	for _, row := range slices.Backward(rows) {
		switch {
		case row.Field != m.Field || row.Commit == 0 && !wasJustApplied(d, state, &row):
		case saw(row.Edit, row.To) && !isRescued(&row):
			return false
		case row.Action == record.ActionRedact && row.Author != (record.ID{}):
			return true
		}
	}
	return false
}

// wasJustApplied reports whether the leader has applied the value of a history row that is still tentative.
func wasJustApplied(d *desk.Desk, state *record.State, row *record.Change) bool {
	field := state.Fields[row.Field]
	return field.HasArrived(row.Edit) &&
		!slices.ContainsFunc(rescuedTexts(d, state), func(note record.Item) bool { return note.Edit == row.Edit })
}

// isRescued reports whether a history row is that of a text or entry that was not applied, because it was erased.
func isRescued(row *record.Change) bool {
	return row.Result == record.Merged && row.To.IsErased()
}
