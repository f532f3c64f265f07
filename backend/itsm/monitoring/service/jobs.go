package service

import (
	"context"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/scheduler"
)

// Jobs returns the leader's job that turns alerts into incidents, and the nodes' job that runs checks.
func Jobs() []scheduler.Job {
	correlation := func(sweep bool) func(context.Context, *scheduler.Env) error {
		return func(ctx context.Context, env *scheduler.Env) error {
			return scheduler.State[correlator](env).run(ctx, env, sweep)
		}
	}
	return []scheduler.Job{
		{
			Name: "alert-correlation", Label: i18n.T("jobs.alertCorrelation", "Creating incidents from alerts"),
			Interval: time.Minute, Run: correlation(true), OnChange: correlation(false),
			Debounce: correlationDelay,
		},
		{
			Name: "checks", Label: i18n.T("jobs.checks", "Monitoring checks"),
			On: scheduler.OnNodes, Pause: checkInterval, Run: runChecks,
		},
	}
}
