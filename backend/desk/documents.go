package desk

import (
	"context"
	"slices"

	"holdfast/backend/engine/record"
)

// AbandonDrafts returns the drafts that dismiss the parked edits in a space which only add to a document that will never be created.
func (d *Desk) AbandonDrafts(actor Actor, space record.Space, document record.ID) (drafts []record.Draft, err error) {
	if d.spaces == nil {
		return nil, nil
	}
	doesMore := func(m record.Mutation) bool { return m.Record != document || m.Op == record.OpCreate }
	err = d.spaces.EachParkedIn(space, func(e *record.Edit, _ *record.Outcome) {
		if len(e.Mutations) > 0 && !slices.ContainsFunc(e.Mutations, doesMore) {
			drafts = append(drafts, settlingDraft(actor, e))
		}
	})
	return drafts, err
}

// ArchivedDocuments returns the archived records of a kind whose set field refers to the record id, such as the receipts of repeated
// actions. No list has them, so it reads all records, which is slow.
func (d Restrictions) ArchivedDocuments(kind, field string, id record.ID) (states []*record.State, err error) {
	if d.spaces == nil {
		return nil, nil
	}
	err = d.spaces.EachView(context.Background(), func(state *record.State) error {
		if state.Kind == kind && state.Archived && slices.Contains(state.Refs(field), id) {
			states = append(states, state)
		}
		return nil
	})
	return states, err
}
