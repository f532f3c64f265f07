package offline

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// reconcileReversals lets a person's edit of a field win over the undo of an import that did not know of it, whichever arrives first. That
// is what the undo does with an edit that it knows.
func reconcileReversals(d *desk.Desk, state *record.State, e *record.Edit, mutations []record.Mutation) []record.Mutation {
	missed := func(m *record.Mutation, fits func(*record.Edit) bool) (ids []record.EditID) {
		if m.Record != state.ID || d.Spaces() == nil {
			return nil
		}
		for _, held := range state.Fields[m.Field].Values {
			for _, id := range held.Seen() {
				if id == state.Created.Edit || slices.Contains(m.Seen, id) {
					continue
				}
				if other, _ := d.Spaces().Edit(id); other != nil && fits(other) { // without it, both values stay
					ids = append(ids, id)
				}
			}
		}
		return ids
	}
	if e.Action == desk.ActionImport {
		return slices.DeleteFunc(mutations, func(m record.Mutation) bool {
			return desk.IsReversal(m) &&
				missed(&m, func(other *record.Edit) bool { return desk.IsPersonsAction(other.Author, other.Action) }) != nil
		})
	}
	for i := range mutations {
		if m := &mutations[i]; desk.IsPersonsAction(e.Author, e.Action) && (m.Op == record.OpSet || m.Op == record.OpText) {
			m.Seen = append(slices.Clip(m.Seen), missed(m, func(other *record.Edit) bool {
				return other.Action == desk.ActionImport && slices.ContainsFunc(other.Mutations, func(undo record.Mutation) bool {
					return desk.IsReversal(undo) && undo.Record == m.Record && undo.Field == m.Field
				})
			})...)
		}
	}
	return mutations
}
