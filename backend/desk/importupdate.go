package desk

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/approval"
)

// isManagedHere reports whether a record was created or last changed its status in Holdfast, rather than in the tool that it was
// imported from. An import that updates such a record is an ordinary edit, not history.
func isManagedHere(state *record.State) bool {
	status := state.Origin(trait.FieldStatus)
	return !wasImported(state) || isFilled(state, trait.FieldStatus) && status.On == 0 && status.Edit != state.Created.Edit
}

// wasImported reports whether a record came from an import: its creation is backdated, or it has a source system or source number.
func wasImported(state *record.State) bool {
	return state.Created.On != 0 || isFilled(state, trait.FieldSource) || isFilled(state, trait.FieldSourceNumber)
}

// reapproveImported returns the mutations that request approval again for the records in which an import changes a field under approval.
// touched holds the records as they are after the edit.
func (d timedDecider) reapproveImported(r record.Reader, e *record.Edit, touched map[record.ID]*record.State) (derived []record.Mutation) {
	ordinary := *e
	ordinary.Action = "edit"
	for _, id := range RecordsUpdatedBy(e) {
		before, err := r.Committed(id)
		state := touched[id]
		if err != nil || before == nil || state == nil || !d.revisesDecision(before, state) {
			continue
		}
		back := d.desk.Approvals().revertApproval(r, &ordinary, state)
		derived = slices.Concat(derived, back, d.desk.Approvals().advanceApproval(r, &ordinary, state, back))
	}
	return derived
}

// revisesDecision reports whether an import changed a field that needs approval, on a record whose workflow or approval runs in Holdfast.
// before and state are the record before and after the import. It is false if the import also changed the status or the votes, because
// it then reports another tool's decision.
func (d timedDecider) revisesDecision(before, state *record.State) bool {
	kind, known := d.desk.Kinds().Kind(state.Kind)
	if !known || !isManagedHere(before) && approval.CurrentRound(before) == nil ||
		fieldDiffers(before, state, trait.FieldStatus) || fieldDiffers(before, state, trait.FieldVotes) {
		return false
	}
	return slices.ContainsFunc(kind.Fields, func(f record.Definition) bool { return f.Judged && fieldDiffers(before, state, f.Name) })
}

// RecordsUpdatedBy returns the records that an edit changes without creating them, in the order of its mutations.
func RecordsUpdatedBy(e *record.Edit) (ids []record.ID) {
	seen := map[record.ID]bool{}
	for i := range e.Mutations {
		m := &e.Mutations[i]
		if !seen[m.Record] && m.Op != record.OpCreate {
			ids = append(ids, m.Record)
		}
		seen[m.Record] = true
	}
	return ids
}
