package connector

import "context"

// rerouteApprovals passes the pending approvals of inactive people on to others, and routes those without an approver.
func (c *Connector) rerouteApprovals(ctx context.Context) error {
	drafts, err := c.desk.Approvals().RerouteEdits()
	if err != nil {
		return err
	}
	return c.commit(ctx, drafts...)
}
