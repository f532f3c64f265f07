// Package approvals asks approvers, takes their votes, and keeps an approval in step with its record. Who has to approve what is part
// of a record's workflow, and so of the desk.
package approvals

import "holdfast/backend/desk"

// Module returns the rules by which records are approved.
func Module() desk.Module {
	return desk.Module{
		Guards: []desk.Guard{
			{Stage: desk.Authorisation, Check: guardReassignments}, {Stage: desk.OnLeader, Check: refuseLateVote},
			{Stage: desk.ProtectedFacts, Check: guardVotes}, {Stage: desk.ProtectedFacts, Check: guardApprovalStatus},
			{Stage: desk.ProtectedFacts, Check: guardGainedApprovers}, {Stage: desk.ProtectedFacts, Check: guardImplementer},
		},
		Effects:          []desk.Effect{{Stage: desk.AtApproval, Derive: keepApproval}, {Stage: desk.AfterEdit, Derive: reapproveImported}},
		CompleteCreation: withSubmission,
		Jobs:             []desk.Job{outsideApproversJob(), distinctApproversJob()},
		Actions: map[string]desk.SystemAction{
			desk.ActionReroute: {IsObsolete: isRerouteObsolete},
			actionReportApprovers: {IsObsolete: func(c *desk.ProposalContext) (bool, error) {
				return c.State == nil || desk.IsSuperseded(c.State, c.Edit), nil
			}},
		},
	}
}
