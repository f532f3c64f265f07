package offline

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// actionGiveUp is the action of an edit that abandons other edits which wait for a missing record.
const actionGiveUp = "give_up"

// GiveUp abandons tentative edits that wait for a record which no longer exists. The leader then decides them as they are, which
// unblocks the edits behind them. It saves one edit for each space. It fails with fault.Conflict if an edit waits for no missing
// record, and with fault.Forbidden.
func GiveUp(ctx context.Context, d *desk.Desk, actor desk.Actor, edits []*record.Edit) error {
	const op = "desk.GiveUp"
	var drafts []record.Draft
	for _, edit := range edits {
		missingID, err := missingRecord(d, edit)
		if err != nil {
			return err
		}
		at := slices.IndexFunc(drafts, func(draft record.Draft) bool { return draft.Space == edit.Space })
		if at < 0 {
			at = len(drafts)
			drafts = append(drafts, record.Draft{Space: edit.Space, Author: actor.Person, Action: actionGiveUp})
		}
		drafts[at].Mutations = append(drafts[at].Mutations, record.Mutation{
			Op: record.OpSettle, Record: missingID, Seen: []record.EditID{edit.ID},
		})
	}
	for _, draft := range drafts {
		if err := d.CheckLocally(op, draft); err != nil {
			return err
		}
	}
	if len(drafts) == 0 {
		return nil
	}
	_, err := d.Store().Append(ctx, drafts...)
	return err
}

// missingRecord returns the first record that an edit needs and that does not exist. It fails with fault.Conflict if none is missing.
func missingRecord(d *desk.Desk, edit *record.Edit) (record.ID, error) {
	missing, err := record.MissingRecords(d.Store(), edit)
	if err != nil {
		return record.ID{}, err
	}
	if len(missing) == 0 {
		return record.ID{}, fault.New(
			fault.Conflict, "desk.GiveUp",
			i18n.T(
				"desk.editNotBlocked", "This edit does not depend on a missing record and will sync automatically. Nothing was discarded.",
			),
		)
	}
	return missing[0], nil
}
