// Package offline judges an edit by what its author had seen, and lets people apply or dismiss the edits that had to be parked.
package offline

import (
	"holdfast/backend/desk"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/record"
)

// Module returns the rules by which a device notes what its user saw, and the leader refuses what has come too late.
func Module() desk.Module {
	return desk.Module{NoteSeen: noteSeen, Guards: []desk.Guard{
		{Stage: desk.OnLeader, Check: parkEditOfMoved}, {Stage: desk.OnLeader, Check: refuseVoteOnMerged},
	}}
}

// noteSeen puts into mutations all that Reconcile needs to know of what their author saw.
func noteSeen(d *desk.Desk, state *record.State, author record.ID, mutations []record.Mutation) {
	for i := range mutations {
		m := &mutations[i]
		erasure.NoteShownEdit(d, state, m) // these two tell a script, which names no edits, from a screen
		noteShownCopy(state, m)
		if !d.IsClientAction() || len(m.Seen) == 0 { // a phone has not seen an archiving that only its node knows
			state.FillSeen(m)
		}
		bindToRestatement(d, author, m)
		bindReplyToDecision(d, author, m)
		noteShownValue(d, state, m)
		desk.NoteSeenForMerge(d, state, m)
		erasure.NoteShownTexts(state, m)
		noteShownAmounts(d, state, m)
		erasure.NoteSeenErasures(d, m)
		noteSeenReplies(d, state, author, m)
		noteSeenEntries(state, author, m)
	}
	noteReversals(d, state, mutations)
}
