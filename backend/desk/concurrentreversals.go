package desk

import (
	"slices"

	"holdfast/backend/engine/record"
)

// ImportReversal is the From of a mutation with which the undo of an import restores a field that stands alone.
const ImportReversal = "import_reversal"

func isReversal(m record.Mutation) bool {
	return m.From == ImportReversal && m.Op != record.OpTransition
}

// reconcileReversals lets a person's edit of a field win over the undo of an import that did not know of it, whichever arrives first. That
// is what the undo does with an edit that it knows.
func (d *Desk) reconcileReversals(state *record.State, e *record.Edit, mutations []record.Mutation) []record.Mutation {
	missed := func(m *record.Mutation, fits func(*record.Edit) bool) (ids []record.EditID) {
		if m.Record != state.ID || d.spaces == nil {
			return nil
		}
		for _, held := range state.Fields[m.Field].Values {
			for _, id := range held.Seen() {
				if id == state.Created.Edit || slices.Contains(m.Seen, id) {
					continue
				}
				if other, _ := d.spaces.Edit(id); other != nil && fits(other) { // without it, both values stay
					ids = append(ids, id)
				}
			}
		}
		return ids
	}
	if e.Action == ActionImport {
		return slices.DeleteFunc(mutations, func(m record.Mutation) bool {
			return isReversal(m) && missed(&m, func(other *record.Edit) bool { return isPersonsAction(other.Author, other.Action) }) != nil
		})
	}
	for i := range mutations {
		if m := &mutations[i]; isPersonsAction(e.Author, e.Action) && (m.Op == record.OpSet || m.Op == record.OpText) {
			m.Seen = append(slices.Clip(m.Seen), missed(m, func(other *record.Edit) bool {
				return other.Action == ActionImport && slices.ContainsFunc(other.Mutations, func(undo record.Mutation) bool {
					return isReversal(undo) && undo.Record == m.Record && undo.Field == m.Field
				})
			})...)
		}
	}
	return mutations
}
