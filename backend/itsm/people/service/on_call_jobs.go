package service

import (
	"context"

	"holdfast/backend/core/i18n"
	"holdfast/backend/scheduler"
)

// OnCallJobs returns the leader's jobs that keep the on-call schedules current and page the people on call.
func OnCallJobs(p *scheduler.Poller) []scheduler.Job {
	return []scheduler.Job{
		p.Task("on-call-schedules", i18n.T("jobs.onCallSchedules", "Updating on-call schedules"), updateSchedules),
		p.Task("escalation", i18n.T("jobs.escalation", "Escalating to people on call"), pageOnCall),
	}
}

// updateSchedules commits the on-call schedule updates that are due.
func updateSchedules(ctx context.Context, p *scheduler.Poller) error {
	drafts, err := RotaUpdates(p.Desk, p.Now())
	if err != nil {
		return err
	}
	return p.Commit(ctx, drafts...)
}

// pageOnCall commits the edits that page the people who are on call.
func pageOnCall(ctx context.Context, p *scheduler.Poller) error {
	drafts, err := PagingEdits(p.Desk, p.Now())
	if err != nil {
		return err
	}
	return p.Commit(ctx, drafts...)
}
