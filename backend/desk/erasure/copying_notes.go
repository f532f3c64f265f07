package erasure

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
)

// copyingNote is a note in which the leader kept a text of a parked edit, and the field that the text was meant for.
type copyingNote struct {
	record.Item
	field string
	// isRescued says that the note holds what its author added to an erased text. Others have not seen that in the field.
	isRescued bool
}

// copyingNotes returns the record's notes that still hold a field of a parked transition, an addition to an erased text, or a withheld
// reply that is erased.
func copyingNotes(d *desk.Desk, state *record.State) (notes []copyingNote) {
	var withheld []record.ID
	for _, reply := range state.Fields[trait.FieldReplies].Items {
		if bytes.Contains(reply.Value, []byte(record.Removed)) && reply.Value.AsNamed()[trait.ItemText].AsText() == record.Removed {
			withheld = append(withheld, trait.WithheldID(reply.ID))
		}
	}
	kind, known := d.Kinds().Kind(state.Kind)
	for _, note := range state.Fields[trait.FieldNotes].Items {
		if !known || note.ID.Version() != NameBased && !bytes.Contains(note.Value, []byte(record.KeptFieldPrefix)) ||
			note.Value.IsErased() {
			continue
		}
		if slices.Contains(withheld, note.ID) {
			notes = append(notes, copyingNote{Item: note, field: trait.FieldReplies})
		}
		entry := note.Value.AsNamed()
		if field := entry[itemErasedField].AsText(); field != "" {
			notes = append(notes, copyingNote{note, field, true})
		}
		text := entry[trait.ItemText].AsText()
		for i := range kind.Fields {
			rest, hasLabel := strings.CutPrefix(text, kind.Fields[i].Label)
			if entry[record.KeptFieldPrefix+kind.Fields[i].Name].AsFlag() ||
				hasLabel && strings.HasPrefix(rest, ": ") && record.IsKeptNote(state.ID, &note) {
				notes = append(notes, copyingNote{Item: note, field: kind.Fields[i].Name})
			}
		}
	}
	return notes
}

// NameBased is the UUID version of the notes that the leader makes.
const NameBased = 5

// notesRepeating returns the ids of the other notes in which the leader has kept the text of a reply or note. They must be found before
// that entry is erased, because only the text connects them.
func notesRepeating(state *record.State, field string, id record.ID) (ids []record.ID) {
	entries := state.Fields[field].Items
	at := slices.IndexFunc(entries, func(entry record.Item) bool { return entry.ID == id })
	if at < 0 || field != trait.FieldNotes && field != trait.FieldReplies {
		return nil
	}
	read := func(entry *record.Item) (text string, isKept bool) {
		text, isKept = entry.Value.AsNamed()[trait.ItemText].AsText(), record.IsKeptNote(state.ID, entry)
		if isKept {
			_, text, _ = strings.Cut(text, ": ") // the field's label
		}
		return text, isKept
	}
	erased, _ := read(&entries[at])
	for _, note := range state.Fields[trait.FieldNotes].Items {
		if note.ID == id || note.ID.Version() != NameBased || note.Value.IsErased() {
			continue
		}
		text, isKept := read(&note)
		if isKept && repeats(erased, text) || (isKept || note.Edit == entries[at].Edit) && repeats(text, erased) {
			ids = append(ids, note.ID)
		}
	}
	return ids
}

// originalsOfNote returns the erasures of the replies and fields that have the text of a note which kept them during a sync conflict. It
// returns none for any other erasure.
func originalsOfNote(d *desk.Desk, state *record.State, r Request) (originals []Request) {
	notes := state.Fields[trait.FieldNotes].Items
	at := slices.IndexFunc(notes, func(note record.Item) bool { return note.ID == r.Item })
	if at < 0 || r.Field != trait.FieldNotes || r.KeepSplitCopies {
		return nil
	}
	for _, reply := range state.Fields[trait.FieldReplies].Items {
		if trait.WithheldID(reply.ID) == r.Item && !reply.Value.IsErased() {
			originals = append(originals, Request{Field: trait.FieldReplies, Item: reply.ID, Why: r.Why})
		}
	}
	kept := notes[at].Value.AsNamed()[trait.ItemText].AsText()
	for _, note := range copyingNotes(d, state) {
		if note.ID == r.Item && !note.isRescued && repeats(kept, state.Text(note.field)) {
			originals = append(originals, Request{Field: note.field, Why: r.Why})
		}
	}
	return originals
}

// repeats is like record.RepeatsText, where either text may be Markdown and the other plain, such as a reply and a reason.
func repeats(entry, text string) bool {
	return record.RepeatsText(entry, text) || record.RepeatsText(markdown.Unescape(entry), text) ||
		record.RepeatsText(entry, markdown.Unescape(text))
}

func hasCopyingNotes(d *desk.Desk, state *record.State) bool { return len(copyingNotes(d, state)) > 0 }

// eraseCopyingNotes proposes to erase the notes whose original a person has erased since. The leader does it, because that person's device
// may not have had the note. The note with which a moved record arrived also goes with an erasure that the leader has repeated.
func eraseCopyingNotes(c *desk.JobContext) (drafts []record.Draft, err error) {
	notes := copyingNotes(c.Desk, c.State)
	if len(notes) == 0 {
		return nil, nil
	}
	rows, _ := c.Desk.History(c.State.ID)
	why := record.Named(map[string]record.Value{trait.ItemText: record.Text("This note repeated an erased text.")})
	for _, note := range notes {
		since := rows[slices.IndexFunc(rows, func(row record.Change) bool { return row.Edit == note.Edit })+1:]
		if slices.ContainsFunc(since, func(row record.Change) bool {
			return row.Action == record.ActionRedact && row.Field == note.field && row.Commit > 0 &&
				(row.Author != record.ID{} || note.Edit == c.State.Created.Edit) && (!note.isRescued || row.Author == note.Author)
		}) {
			drafts = append(drafts, desk.SystemDraft(c.State.Space, record.ActionRedact, []record.Mutation{{
				Op: record.OpRedact, Record: c.State.ID, Field: trait.FieldNotes, Item: note.ID, Value: why,
			}}))
		}
	}
	return slices.CompactFunc(drafts, func(a, b record.Draft) bool { return a.Mutations[0].Item == b.Mutations[0].Item }), nil
}

// NamingKeptNotes returns a retry's settlement, followed by a copy for each note in which the leader has kept one of the retried texts. If
// the retry is parked too, it then leaves no second note, and is erased with the first.
func NamingKeptNotes(state *record.State, settlement record.Mutation, retried []record.Mutation) []record.Mutation {
	all := []record.Mutation{settlement}
	for i := range retried {
		for _, pair := range WrittenBy(&retried[i]) {
			text := cmp.Or(pair.Value.AsText(), pair.Value.AsNamed()[trait.ItemText].AsText())
			if settlement.Item = state.NoteHolding(text); settlement.Item.Version() == NameBased && text != record.Removed {
				all = append(all, settlement)
			}
		}
	}
	return all
}

// WrittenBy returns the values and list entries that a mutation writes.
func WrittenBy(m *record.Mutation) []record.Pair {
	return append(slices.Clip(m.With), record.Pair{Field: m.Field, Value: m.Value})
}
