package connector

import (
	"context"
	"slices"

	"holdfast/backend/core/limit"
)

// rerouteApprovals passes the pending approvals of inactive people on to others, and routes those without an approver.
func (c *Connector) rerouteApprovals(ctx context.Context) error {
	drafts, err := c.desk.Approvals().RerouteEdits()
	if err != nil {
		return err
	}
	return c.commit(ctx, drafts...)
}

// unassignOutsiders removes the assignees of restricted records who have left the team.
func (c *Connector) unassignOutsiders(ctx context.Context) error {
	drafts, err := c.desk.Restrictions().OutsiderEdits()
	if err != nil {
		return err
	}
	for batch := range slices.Chunk(drafts, limit.BatchEdits) {
		if err := c.commit(ctx, batch...); err != nil {
			return err
		}
	}
	return nil
}
