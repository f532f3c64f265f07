package service

import (
	"context"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
)

// PolledJobs returns the leader's jobs that apply access rules and record the results of controls. v computes the controls' metrics.
func PolledJobs(p *scheduler.Poller, v *site.Services) []scheduler.Job {
	recordResults := func(ctx context.Context, p *scheduler.Poller) error { return recordControlResults(ctx, p, v) }
	return []scheduler.Job{
		p.Task("access-rules", i18n.T("jobs.accessRules", "Access grants and reviews"),
			scheduler.WhenChanged(applyAccessRules, governance.KindGrant, governance.KindCampaign, identity.Person)),
		p.Task("control-results", i18n.T("jobs.controlResults", "Recording control results"),
			scheduler.WhenChanged(recordResults, governance.KindControl, governance.KindEvidence)),
	}
}

// applyAccessRules commits the edits that access grants and review campaigns currently require.
func applyAccessRules(ctx context.Context, p *scheduler.Poller) error {
	drafts, err := AccessEdits(p.Desk, p.SiteOrFirst(p.Desk.CommittedRecords(), record.ID{}), p.Now())
	if err != nil {
		return err
	}
	return p.CommitInBatches(ctx, drafts)
}

// recordControlResults records when a control becomes effective or ineffective, so that reports can show when it last was effective.
func recordControlResults(ctx context.Context, p *scheduler.Poller, v *site.Services) error {
	updates, err := ControlStatusUpdates(ctx, v)
	if err != nil || len(updates) == 0 {
		return err
	}
	return p.Upsert(ctx, updates...)
}
