// Package service moves tickets and assets between sites, and empties closed sites.
package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
	"holdfast/backend/itsm/asset"
)

// Module returns what the relocation area adds to the desk.
func Module() desk.Module {
	departure := desk.SystemAction{IsObsolete: func(c *desk.ProposalContext) (bool, error) {
		return c.State == nil || sitemove.MovedTo(c.State) != "" || succession.MergedInto(c.State) != record.ID{}, nil
	}}
	return desk.Module{
		Guards: []desk.Guard{
			{Stage: desk.ProtectedFacts, Check: guardClosing},
			{Stage: desk.ProtectedFacts, Check: guardSiteCodes},
		},
		Jobs: []desk.Job{moveJob()},
		Actions: map[string]desk.SystemAction{
			desk.ActionMove:      departure,
			desk.ActionMoveTasks: departure,
			desk.ActionArrive:    {IsObsolete: func(c *desk.ProposalContext) (bool, error) { return isArrivalObsolete(c.Reader, c.Edit) }},
			desk.ActionForward: {IsObsolete: func(c *desk.ProposalContext) (bool, error) {
				return isForwardingObsolete(c.Reader, c.State)
			}},
			desk.ActionCopyEntries: {IsObsolete: func(c *desk.ProposalContext) (bool, error) {
				return c.State == nil || desk.HasAllEntries(c.State, c.Edit.Mutations), nil // no record: its arrival was refused
			}},
		},
	}
}

// moveJob completes the move of a record to another site, together with its tasks, parts, visits, merged tickets and late edits.
func moveJob() desk.Job {
	concerned := func(_ *desk.Desk, state *record.State) bool {
		return isPartOfMove(state) || parentOf(state) != (record.ID{}) || succession.MergedInto(state) != (record.ID{}) ||
			conversion.IsFormer(state)
	}
	return desk.Job{
		MayHaveWork:  concerned,
		IsPersistent: isPartOfMove,
		Propose: func(c *desk.JobContext) ([]record.Draft, error) {
			if !concerned(c.Desk, c.State) {
				return nil, nil
			}
			drafts, err := MoveEdits(c.Desk, c.Reader, c.State.ID, c.RecoverySettled)
			if err != nil || sitemove.MovedTo(c.State) == "" || !isForwarded(c.State) {
				return drafts, err
			}
			late, err := offline.LateEditDrafts(c.Desk, c.State)
			return append(drafts, late...), err
		},
	}
}

// isMovedAsset reports whether a record, which may be nil, is what the completed move of an asset left behind.
func isMovedAsset(state *record.State) bool {
	return state != nil && state.Kind == asset.Asset && isForwarded(state)
}
