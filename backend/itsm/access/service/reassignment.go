package service

import (
	"context"

	"holdfast/backend/desk/approvals"
	"holdfast/backend/desk/restriction"
	"holdfast/backend/scheduler"
)

// rerouteApprovals passes the pending approvals of inactive people on to others, and routes those without an approver.
func rerouteApprovals(ctx context.Context, p *scheduler.Poller) error {
	drafts, err := approvals.RerouteEdits(p.Desk)
	if err != nil {
		return err
	}
	return p.Commit(ctx, drafts...)
}

// unassignOutsiders removes the assignees of restricted records who have left the team.
func unassignOutsiders(ctx context.Context, p *scheduler.Poller) error {
	drafts, err := restriction.OutsiderEdits(p.Desk)
	if err != nil {
		return err
	}
	return p.CommitInBatches(ctx, drafts)
}
