package approvals

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/approval"
)

// VotesOn returns a record's votes for display, with Vote.Imported set. It goes by the edits that brought them, which an imported file
// cannot influence and every release has recorded.
func VotesOn(d *desk.Desk, state *record.State) []approval.Vote {
	votes, imported := approval.VotesOn(state), map[string]bool{}
	for _, item := range state.Fields[trait.FieldVotes].Items {
		if item.On != 0 || item.Edit == state.Created.Edit {
			imported[item.Edit.String()] = true
		}
	}
	if len(imported) > 0 || len(votes) > 0 && desk.WasImported(state) {
		// A move to another site backdates votes too. Without a history, they count as imported.
		rows, _ := d.History(state.ID)
		for _, row := range rows {
			imported[row.Edit.String()] = row.Action == desk.ActionImport
		}
	}
	for i := range votes {
		votes[i].Imported = imported[votes[i].Tie]
	}
	return votes
}

// reapproveImported returns the mutations that request approval again for the records in which a migration changes a field under approval.
func reapproveImported(c *desk.EffectContext) (derived []record.Mutation) {
	d, r, e := c.Desk, c.Reader, c.Edit
	if !d.IsMigration(r, e) {
		return nil
	}
	ordinary := *e
	ordinary.Action = "edit"
	for _, id := range desk.RecordsUpdatedBy(e) {
		before, err := r.Committed(id)
		state := c.Touched[id]
		if err != nil || before == nil || state == nil || !revisesDecision(d, before, state) {
			continue
		}
		back := revertApproval(d, r, &ordinary, state)
		derived = slices.Concat(derived, back, advanceApproval(d, r, &ordinary, state, back))
	}
	return derived
}

// revisesDecision reports whether an import changed a field that needs approval, on a record whose workflow or approval runs in Holdfast.
// before and state are the record before and after the import. It is false if the import also changed the status or the votes, because
// it then reports another tool's decision.
func revisesDecision(d *desk.Desk, before, state *record.State) bool {
	kind, known := d.Kinds().Kind(state.Kind)
	if !known || !desk.IsManagedHere(before) && approval.CurrentRound(before) == nil ||
		fieldDiffers(before, state, trait.FieldStatus) || fieldDiffers(before, state, trait.FieldVotes) {
		return false
	}
	return slices.ContainsFunc(kind.Fields, func(f record.Definition) bool { return f.Judged && fieldDiffers(before, state, f.Name) })
}
