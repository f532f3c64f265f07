package offline

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Lifting a restriction publishes only what the person could see. Of a lifting and a confidential entry that missed each other, the second
// waits in the team's space.

// ReasonUnseenEntries is the code of a lifting of a restriction whose author had not seen all of the record's notes, replies and files.
const ReasonUnseenEntries = "unseen_entries"

func liftsRestriction(state *record.State, m *record.Mutation) bool {
	return m.Op == record.OpSet && m.Record == state.ID && m.Field == record.FieldRestrictedTo && len(m.Value) == 0 &&
		state.RestrictedTo() != record.ID{}
}

// countEntriesOfOthers counts the notes, replies and files of a record that other people than author have added.
func countEntriesOfOthers(state *record.State, author record.ID) (count int64) {
	for _, field := range []string{trait.FieldNotes, trait.FieldReplies, attachment.Field} {
		for _, item := range state.Fields[field].Items {
			if item.Author != author && item.Author != (record.ID{}) {
				count++
			}
		}
	}
	return count
}

// noteSeenEntries puts that count into the Base of a mutation that lifts a restriction. Lists only grow, so it tells what its author saw.
func noteSeenEntries(state *record.State, author record.ID, m *record.Mutation) {
	if liftsRestriction(state, m) {
		m.Base = record.Integer(countEntriesOfOthers(state, author))
	}
}

// refuseUninformedLifting returns the reason to park an edit that would publish entries which its author has not seen.
func refuseUninformedLifting(state *record.State, e *record.Edit) *record.Reason {
	for i := range e.Mutations {
		m := &e.Mutations[i]
		if liftsRestriction(state, m) && len(m.Base) > 0 && m.Base.AsInteger() < countEntriesOfOthers(state, e.Author) {
			return record.NewReason(ReasonUnseenEntries, i18n.T(
				"desk.unseenEntries",
				"Somebody added a note, reply or file in the meantime, so the restriction was not lifted. Read it before you apply this edit.",
			), nil)
		}
	}
	return nil
}
