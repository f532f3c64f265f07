// Package restriction puts edits into the spaces of their records, and transfers a record when its restriction changes.
package restriction

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// Module returns the rules that move a record when its restriction changes, apply default restrictions to existing records, and
// keep assignees within a restricted record's team. It holds an index of one desk's records.
func Module() desk.Module {
	index := &dependants{}
	transfers := desk.Job{
		MayHaveWork: mayHaveWork, IsPersistent: hasLastingWork, RunsInTransit: true,
		Propose: func(c *desk.JobContext) ([]record.Draft, error) { return followUp(c.Desk, c, index) },
	}
	return desk.Module{
		Guards:  []desk.Guard{{Stage: desk.WholeEdit, Check: guardDefaultRestrictions}},
		Effects: []desk.Effect{{Stage: desk.BeforeDerivedFields, Derive: deriveDefaultRestriction}},
		Jobs:    []desk.Job{transfers, outsideAssigneeJob(), {MayHaveWork: mayHaveOpenSplit, Propose: reportOpenSplits}},
		Actions: map[string]desk.SystemAction{
			actionRestrictKind: {IsObsolete: func(c *desk.ProposalContext) (bool, error) {
				return c.State == nil || c.State.RestrictedTo() != record.ID{} ||
					c.Desk.DefaultRestrictions().Kinds[c.State.Kind] == "", nil
			}},
			actionUnassignOutsider: {IsObsolete: func(c *desk.ProposalContext) (bool, error) {
				return c.State == nil || !hasOutsideAssignee(c.Desk, c.Reader, c.State), nil
			}},
			actionReportLifted:            {IsObsolete: desk.IsProposalSuperseded},
			desk.ActionInheritRestriction: {IsObsolete: desk.IsProposalSuperseded},
		},
	}
}
