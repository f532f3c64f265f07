package desk

import (
	"bytes"
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/record/textmerge"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
)

// itemErasedField marks a note with what somebody added to a text that was erased meanwhile, and holds the name of that text's field.
const itemErasedField = "erased_field"

// keepErased prevents mutations from bringing back a text that was erased without their author's knowledge. It turns such a mutation into
// a note with the lines that the author added, and omits one that only empties the text. Where those lines cannot be told from the rest,
// it returns the reason to park the edit.
func (d *Decider) keepErased(state *record.State, e *record.Edit, mutations []record.Mutation) ([]record.Mutation, *record.Reason) {
	kept := make([]record.Mutation, 0, len(mutations))
	for _, m := range mutations {
		switch list := d.desk.rescueList(state.Kind); {
		case m.Record != state.ID || e.Author == (record.ID{}) || len(d.erasedFields(state, &m)) == 0:
			kept = append(kept, m)
		case m.Op == record.OpText && m.Value.AsText() == "":
		case m.Op == record.OpTransition, len(m.Base) == 0, len(m.Base.AsNamed()) > 0, list == "",
			list != trait.FieldNotes && m.Op != record.OpText: // without a note, the history would show any other value than a text's
			return mutations, record.NewReason(ReasonErased, erasedMeanwhile, nil)
		default:
			kept = append(kept, d.rescuingNote(e, state, record.Pair{Field: m.Field, Value: m.Value}, m.Base))
		}
	}
	return kept, nil
}

// onlyEditsErased reports whether all that an edit writes is based on texts that were erased since. keepErased makes notes of it, which
// follow a moved record.
func (d *Decider) onlyEditsErased(r record.Reader, e *record.Edit) bool {
	return !slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool {
		state, _ := r.Committed(m.Record)
		return !isAllowedAfterMove(&m) && (state == nil || m.Op == record.OpTransition || len(d.erasedFields(state, &m)) == 0)
	})
}

// rescueList returns the list that keeps what people add to an erased text of a kind, or "" if it has none.
func (d *Desk) rescueList(kind string) string {
	if d.Kinds().Has(kind, trait.HasComments) {
		return trait.FieldNotes
	}
	return d.RulesOf(kind).Approval.RefusalList
}

// rescuedTexts returns the entries that rescuingNote has added to a record.
func (d *Desk) rescuedTexts(state *record.State) (rescued []record.Item) {
	for _, item := range state.Fields[d.rescueList(state.Kind)].Items {
		if bytes.Contains(item.Value, []byte(itemErasedField)) {
			rescued = append(rescued, item)
		}
	}
	return rescued
}

// rescuingNote returns the mutation that keeps as a note what an edit has added to the erased text base.
func (d *Decider) rescuingNote(e *record.Edit, state *record.State, written record.Pair, base record.Value) record.Mutation {
	id, added := state.ID, addedLines(base.AsText(), written.Value.AsText())
	if kind, known := d.desk.Kinds().Kind(state.Kind); known {
		if field, _ := kind.Field(written.Field); field.Type == record.TypeText {
			added = markdown.Escape(added)
		}
	}
	list, text := d.desk.rescueList(state.Kind), cmp.Or(added, record.Removed)
	if list != trait.FieldNotes {
		text = d.desk.Locale().Text(i18n.T("desk.addedToErased", "Added to a text that was erased meanwhile:")) + "\n\n" + text
	}
	return record.Mutation{
		Op: record.OpAppend, Record: id, Field: list, Item: uuid.NewSHA1(id, []byte(e.ID.String()+written.Field)),
		Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(text), itemErasedField: record.Text(written.Field)}),
	}
}

// shownPrefix and a field's name are the key under which a transition's Base holds the text that the transition replaces.
const shownPrefix = "shown:"

// noteShownTexts puts into a transition's Base the texts that it replaces, in case one is erased meanwhile. An approval has another Base.
func noteShownTexts(state *record.State, m *record.Mutation) {
	shown := map[string]record.Value{}
	for _, pair := range m.With {
		if value := state.Shown(pair.Field); value.AsText() != "" && slices.Contains(m.Seen, state.Origin(pair.Field).Edit) {
			shown[shownPrefix+pair.Field] = value
		}
	}
	if m.Op == record.OpTransition && len(m.Base) == 0 && len(shown) > 0 {
		m.Base = record.Named(shown)
	}
}

// shownMark precedes the id that noteShownEdit puts into From, which has room for little more.
const shownMark = "@"

// noteShownEdit names in From the edit whose text this device shows, if a script replaces that text without saying what it saw. Listing
// the edit in Seen would change how the texts merge.
func noteShownEdit(d *Desk, state *record.State, m *record.Mutation) {
	kind, known := d.Kinds().Kind(state.Kind)
	if !known || m.Op != record.OpSet && m.Op != record.OpText || len(m.Seen) > 0 || m.From != "" || !d.clientActedAt.IsZero() {
		return
	}
	field, _ := kind.Field(m.Field)
	shown := state.Shown(m.Field)
	if field.Hidden || !IsErasable(state.Kind, &field) || shown.AsText() == "" || len(m.Base) > 0 && !m.Base.Equal(shown) {
		return
	}
	m.From = shownMark + state.Origin(m.Field).Edit.String()
	if m.Op == record.OpSet {
		m.Base = shown
	}
}

// withoutErased returns a copy of a parked edit's mutations without the placeholders that erasures have left in them.
func withoutErased(mutations []record.Mutation) (rest []record.Mutation) {
	for _, m := range mutations {
		m.With = slices.DeleteFunc(slices.Clone(m.With), func(pair record.Pair) bool { return pair.Value.IsErased() })
		if !m.Value.IsErased() {
			rest = append(rest, m)
		}
	}
	return rest
}

// erasedFields returns the fields in which a mutation's text is based on one that a person has erased since, also at a site to which
// the record has moved.
func (d *Decider) erasedFields(state *record.State, m *record.Mutation) (fields []string) {
	if here, _ := lineage.Next(d.desk.store, state, lineage.Move); here != nil && (m.Op == record.OpText || m.Op == record.OpSet) {
		followed := *m
		if followed.Seen = seenAfterMove(state, here, m); len(m.Base) > 0 && len(d.erasedFields(here, &followed)) > 0 {
			return []string{m.Field}
		}
	}
	if (m.Op == record.OpText || m.Op == record.OpSet) && d.missedErasure(state, m) {
		return []string{m.Field}
	}
	for field, draft := range d.desk.RulesOf(state.Kind).Drafts { // a first draft starts from its field's text
		if m.Field == draft && len(state.Shown(draft)) == 0 && len(m.Base) > 0 && !m.Base.IsErased() && state.Shown(field).IsErased() {
			return []string{draft}
		}
	}
	for _, pair := range m.With {
		field, shown := state.Fields[pair.Field], m.Base.AsNamed()[shownPrefix+pair.Field]
		if slices.ContainsFunc(m.Seen, field.HasArrived) &&
			d.missedErasure(state, &record.Mutation{Field: pair.Field, Value: pair.Value, Base: shown, Seen: m.Seen}) {
			fields = append(fields, pair.Field)
		}
	}
	return fields
}

// ReasonErased is the code of an edit that may contain a text which was erased without its author's knowledge.
const ReasonErased = "erased"

var erasedMeanwhile = i18n.T(
	"desk.erasedMeanwhile",
	"This text was erased permanently while it was being edited. Enter again what is still needed.",
)

// missedErasure reports whether a mutation's text is based on one that a person has erased since.
func (d *Decider) missedErasure(state *record.State, m *record.Mutation) bool {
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
	rows, _ := d.desk.History(state.ID)
	for _, row := range slices.Backward(rows) {
		switch {
		case row.Field != m.Field || row.Commit == 0 && !d.wasJustApplied(state, &row):
		case saw(row.Edit, row.To) && !isRescued(&row):
			return false
		case row.Action == record.ActionRedact && row.Author != (record.ID{}):
			return true
		}
	}
	return false
}

// wasJustApplied reports whether the leader has applied the value of a history row that is still tentative.
func (d *Decider) wasJustApplied(state *record.State, row *record.Change) bool {
	field := state.Fields[row.Field]
	return field.HasArrived(row.Edit) &&
		!slices.ContainsFunc(d.desk.rescuedTexts(state), func(note record.Item) bool { return note.Edit == row.Edit })
}

// isRescued reports whether a history row is that of a text which keepErased did not apply.
func isRescued(row *record.Change) bool {
	return row.Result == record.Merged && row.To.AsText() == record.Removed
}

// addedLines returns the lines of edited that erased lacks. They may repeat parts of the erased text, so the words of replaced lines are
// masked, and so is any other word with a digit or symbol, which could be a password or an address. Case is ignored.
func addedLines(erased, edited string) string {
	var added, secrets []string
	for _, line := range textmerge.Diff(erased, edited) {
		if line.Change == textmerge.Added {
			added = append(added, line.Text)
			continue
		}
		for word := range strings.FieldsSeq(line.Text) {
			word = strings.TrimFunc(word, unicode.IsPunct)
			if word != "" && (line.Change == textmerge.Removed || lineage.MayBeSecret(word)) {
				secrets = append(secrets, strings.ToLower(word))
			}
		}
	}
	return strings.TrimSpace(wordPattern.ReplaceAllStringFunc(strings.Join(added, "\n"), func(word string) string {
		lower := strings.ToLower(word)
		if slices.ContainsFunc(secrets, func(secret string) bool {
			return secret == strings.TrimFunc(lower, unicode.IsPunct) ||
				len(secret) >= lineage.SecretBytesMin && strings.Contains(lower, secret)
		}) {
			return "…"
		}
		return word
	}))
}

var wordPattern = regexp.MustCompile(`\S+`)

// mayHaveLateCopies reports whether an edit may have met an erasure in a record.
func mayHaveLateCopies(d *Desk, state *record.State) bool {
	for name := range state.Fields {
		if state.Shown(name).Equal(erasedText) {
			return true
		}
	}
	return len(d.rescuedTexts(state)) > 0
}

// eraseLateCopies proposes to erase a field's past again if an edit has arrived since that was parked or turned into a note. That
// edit's payload still holds the erased text.
func eraseLateCopies(c *JobContext) (drafts []record.Draft, err error) {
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
	if len(due) > 0 && c.Desk.spaces != nil {
		if err := markParkedCopies(c, rows, due); err != nil {
			return nil, err
		}
	}
	maps.DeleteFunc(due, func(_ string, isDue bool) bool { return !isDue })
	for _, field := range slices.Sorted(maps.Keys(due)) {
		drafts = append(drafts, SystemDraft(c.State.Space, record.ActionRedact, []record.Mutation{{
			Op: record.OpRedactSparing, Record: c.State.ID, Field: field, Value: record.Text("An offline edit repeated the erased text."),
		}}))
	}
	return drafts, nil
}

func hasParkedEdits(d *Desk, id record.ID) bool {
	if d.tables() == nil {
		return false
	}
	row, isListed := d.tables().Row(id)
	return !isListed || row.Parked > 0
}

// markParkedCopies sets due for those of its fields whose erased text a parked edit may repeat, even one that has been settled.
func markParkedCopies(c *JobContext, rows []record.Change, due map[string]bool) error {
	mark := func(e *record.Edit, _ *record.Outcome) {
		copied := record.CopyIn(e.Mutations, c.State.ID)
		for _, m := range withoutErased(e.Mutations) {
			var stale []string
			isIntact := func(row record.Change) bool { return row.Field == m.Field && row.To.Equal(m.Value) }
			if m.Record == c.State.ID {
				stale = c.Desk.Decider().erasedFields(c.State, &m)
			} else if m.Record == copied && len(m.Value) > 0 && !slices.ContainsFunc(rows, isIntact) {
				stale = []string{m.Field}
			}
			for _, field := range stale {
				if _, wasErased := due[field]; wasErased {
					due[field] = true
				}
			}
		}
	}
	for _, row := range rows {
		if row.Action == record.ActionRedact && row.Commit == 0 {
			delete(due, row.Field) // its erasure is under way
		}
		if row.Result == record.Parked && row.Field == "" {
			if edit, _ := c.Desk.spaces.Edit(row.Edit); edit != nil { // otherwise it has left the log
				mark(edit, nil)
			}
		}
	}
	return c.Desk.spaces.EachParkedIn(c.State.Space, mark)
}

// MayRepeatErased reports whether a parked edit holds a text that is based on one which has been erased since.
func (d *Desk) MayRepeatErased(parked *record.Edit) bool {
	return slices.ContainsFunc(withoutErased(parked.Mutations), func(m record.Mutation) bool {
		state, err := d.store.Committed(m.Record)
		return err != nil || state != nil && len(d.Decider().erasedFields(state, &m)) > 0
	})
}
