package desk

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/approval"
)

// VotesOn returns a record's votes for display, with Vote.Imported set. It goes by the edits that brought them, which an imported file
// cannot influence and every release has recorded.
func (d Approvals) VotesOn(state *record.State) []approval.Vote {
	votes, imported := approval.VotesOn(state), map[string]bool{}
	for _, item := range state.Fields[trait.FieldVotes].Items {
		if item.On != 0 || item.Edit == state.Created.Edit {
			imported[item.Edit.String()] = true
		}
	}
	if len(imported) > 0 || len(votes) > 0 && wasImported(state) {
		// A move to another site backdates votes too. Without a history, they count as imported.
		rows, _ := d.lifecycle.History(state.ID)
		for _, row := range rows {
			imported[row.Edit.String()] = row.Action == ActionImport
		}
	}
	for i := range votes {
		votes[i].Imported = imported[votes[i].Tie]
	}
	return votes
}
