package visibility

import (
	"maps"
	"slices"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// WithoutNotes returns a filter that also hides internal notes and their files.
func (f *Filter) WithoutNotes(kinds record.Catalogue) *Filter {
	return &Filter{store: f.store, member: f.member, requester: f.requester, hidesNotes: true, kinds: kinds}
}

// HidesNotes reports whether the reader may not read internal notes.
func (f *Filter) HidesNotes() bool { return f.hidesNotes }

// withoutHiddenNotes returns a record without the notes and files that the reader may not see, or the same record if it has none. The files
// of bookkeeping records are hidden too, because they include the original of an email that became a note.
func (f *Filter) withoutHiddenNotes(state *record.State) *record.State {
	if !f.hidesNotes || state == nil {
		return state
	}
	isBookkeeping := f.kinds.Has(state.Kind, trait.Internal)
	if !isBookkeeping && len(state.Fields[trait.FieldNotes].Items) == 0 {
		return state
	}
	public := map[record.ID]bool{}
	for _, file := range entryfile.Of(state).WithoutNotes() {
		public[file.ID] = !isBookkeeping
	}
	shown := *state
	shown.Fields = maps.Clone(state.Fields)
	keepItems(&shown, trait.FieldNotes, nil)
	keepItems(&shown, attachment.Field, public)
	return &shown
}

// keepItems removes the other entries of a list. Their edits still count as seen, or the reader could never archive the record.
func keepItems(state *record.State, list string, kept map[record.ID]bool) {
	field := state.Fields[list]
	if len(field.Items) == 0 {
		return
	}
	all := field.Items
	field.Items, field.Replaced = nil, slices.Clone(field.Replaced)
	for _, item := range all {
		if kept[item.ID] {
			field.Items = append(field.Items, item)
		} else {
			field.Replaced = append(field.Replaced, item.Edit)
		}
	}
	state.Fields[list] = field
}

// HidesPartOf reports whether a field of a record may hold a note or a file that the reader may not see.
func (f *Filter) HidesPartOf(id record.ID, field string) bool {
	if !f.hidesNotes || field != attachment.Field {
		return f.hidesNotes && field == trait.FieldNotes
	}
	state, err := f.store.View(id)
	return err != nil || state == nil || len(f.withoutHiddenNotes(state).Fields[field].Items) < len(state.Fields[field].Items)
}

// hidesEntry reports whether a value that was written to a field is a note or a file that the reader may not see.
func (f *Filter) hidesEntry(id record.ID, field string, value record.Value) bool {
	if !f.HidesPartOf(id, field) {
		return false
	}
	state, err := f.store.View(id)
	return err != nil || state == nil ||
		!slices.ContainsFunc(f.withoutHiddenNotes(state).Fields[field].Items, func(own record.Item) bool { return own.Value.Equal(value) })
}

// History returns the rows of a record's history that the reader may see.
func (f *Filter) History(id record.ID, rows []record.Change) []record.Change {
	if f.HidesID(id) {
		return nil
	}
	if !f.hidesNotes {
		return rows
	}
	return slices.DeleteFunc(slices.Clone(rows), func(row record.Change) bool { return f.hidesEntry(id, row.Field, row.To) })
}
