package erasure

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// An erasure that was saved offline can arrive after edits of its field that its author never saw. It names in Seen the field's last
// committed edit, and then the tentative ones, so that the leader can tell those additions from what is meant to go.

// seenByErasure returns the Seen of a person's erasure of a field.
func seenByErasure(d *desk.Desk, state *record.State, field string, eraser record.ID) (seen []record.EditID) {
	for _, row := range editsOfField(d, state, field) {
		if row.Commit > 0 {
			seen = []record.EditID{row.Edit}
		} else if row.Author != eraser && len(seen) > 0 {
			seen = append(seen, row.Edit)
		}
	}
	return seen
}

// editsOfField returns the history rows of a field and its draft.
func editsOfField(d *desk.Desk, state *record.State, field string) []record.Change {
	rows, _ := d.History(state.ID) // without it, an erasure takes the whole field
	draft := cmp.Or(d.RulesOf(state.Kind).Drafts[field], field)
	return slices.DeleteFunc(slices.Clone(rows), func(row record.Change) bool {
		return row.Field != field && row.Field != draft || row.Action == record.ActionRedact
	})
}

// missedBy returns the last text of each person that an erasure has missed, and the lines that it is meant for.
func missedBy(d *desk.Desk, state *record.State, e *record.Edit, m *record.Mutation) (missed []record.Change, meant string) {
	if m.Op != record.OpRedact || len(m.Seen) == 0 || m.Item != (record.ID{}) {
		return nil, ""
	}
	rows, isSet := editsOfField(d, state, m.Field), state.Fields[m.Field].Rule == record.RuleSet
	texts, hasReachedSeen := map[string]string{}, false
	for _, row := range rows {
		field, isFirstSeen := state.Fields[row.Field], row.Edit == m.Seen[0]
		switch hasReachedSeen = hasReachedSeen || isFirstSeen; {
		case row.To.IsErased(), row.Commit == 0 && !field.HasArrived(row.Edit): // KeepErased meets an edit that arrives later
		case (isFirstSeen || !hasReachedSeen) && !isSet:
			texts[row.Field] = row.To.AsText()
		case !hasReachedSeen, slices.Contains(m.Seen, row.Edit), row.Author == e.Author, row.Author == record.ID{}:
			meant += "\n" + newLines(row.From.AsText(), row.To.AsText())
		case row.Action == desk.ActionUndo, row.Action == desk.ActionUnmerge: // it only brings back a part of the erased past
		case isSet:
			missed = append(missed, row)
		default:
			if len(missed) == 0 { // a merged text has lines that the last row which was seen lacks
				meant += "\n" + newLines(texts[row.Field], row.From.AsText())
			}
			missed = append(slices.DeleteFunc(missed, func(earlier record.Change) bool { return earlier.Author == row.Author }), row)
		}
	}
	return missed, strings.Join(slices.Collect(maps.Values(texts)), "\n") + meant
}

// rescueMissedAdditions keeps, in their authors' names, the lines that people added to a text before its erasure arrived. They become
// notes, or the field's value in a record without notes.
func rescueMissedAdditions(c *desk.EffectContext) (rescued []record.Mutation) {
	if !IsErasure(c.Edit) {
		return nil
	}
	m := &c.Edit.Mutations[0]
	state, _ := c.Reader.Committed(m.Record) // the evaluation has just read it
	if state == nil {
		return nil
	}
	missed, meant := missedBy(c.Desk, state, c.Edit, m)
	for _, row := range missed {
		added, field := addedLines(meant, row.To.AsText()), record.Definition{Name: row.Field, Rule: state.Fields[row.Field].Rule}
		switch {
		case added == "":
		case rescueList(c.Desk, state.Kind) != "":
			note := RescuingNote(c.Desk, row.Edit, state, record.Pair{Field: row.Field, Value: row.To}, record.Text(meant))
			note.By, note.Item = row.Author, uuid.NewSHA1(note.Item, []byte(strconv.Itoa(len(rescued)))) // one edit may add several tags
			rescued, meant = append(rescued, note), meant+"\n"+newLines(meant, row.To.AsText())
		case field.Rule == record.RuleText, field.Rule != record.RuleSet && added == strings.TrimSpace(row.To.AsText()):
			value := desk.Replacement(c.Touched[state.ID], &field, record.Text(added))
			value.By = row.Author
			rescued = []record.Mutation{value}
		}
	}
	return rescued
}
