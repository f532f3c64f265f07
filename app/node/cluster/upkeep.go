package cluster

import (
	"context"
	"errors"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/membership"
	"holdfast/backend/scheduler"
)

const (
	maintenanceInterval = 24 * time.Hour
	// defaultKeepLogDays is how long a desktop keeps individual commits unless the user has chosen otherwise. A node keeps them
	// forever, for auditors.
	defaultKeepLogDays = 90
)

// startUpkeep starts the jobs that keep this device's data and certificates in order.
func (s *Service) startUpkeep(ctx context.Context) {
	afterChanges := func(name string, label i18n.Text, do func(context.Context) error) scheduler.Job {
		run := scheduler.WithoutEnv(do)
		return scheduler.Job{
			Name: name, Label: label, On: scheduler.OnEveryDevice, AtStart: true, Retry: time.Second, Run: run, OnChange: run,
		}
	}
	s.purging = make(chan struct{}, 1)
	s.onClose(s.finishPurge)
	s.config.Scheduler.Start(ctx, &s.running,
		afterChanges("purge", i18n.T("jobs.purge", "Removing erased data from the disk"), s.purgeErased),
		afterChanges("clones", i18n.T("jobs.clones", "Recording cloned devices"), s.replica.reportClones),
		s.replica.setAsideJob(),
		s.grantJob(ctx),
		scheduler.Job{
			Name: "certificate", Label: i18n.T("jobs.certificate", "Renewing the device certificate"),
			On: scheduler.OnEveryDevice, AtStart: true, Pause: renewalCheckInterval, Retry: renewalRetryInterval, Run: s.renewIfDue,
		},
		scheduler.Job{
			Name: "maintenance", Label: i18n.T("jobs.maintenance", "Daily maintenance"),
			On: scheduler.OnEveryDevice, AtStart: true, Interval: maintenanceInterval,
			Run: func(ctx context.Context, _ *scheduler.Env) error {
				err := s.replica.MaintainStore(ctx, s.config.Prefs.Get().KeepLogDays)
				return errors.Join(err, s.config.Configuration.VerifyAndRepair(ctx))
			},
		},
		scheduler.Job{ // the start has read the tables already
			Name: "database-check", Label: i18n.T("jobs.databaseCheck", "Checking the database"),
			On: scheduler.OnEveryDevice, Interval: maintenanceInterval,
			Run: func(context.Context, *scheduler.Env) error { return s.replica.Store.CheckTables() },
		},
	)
}

// MaintainStore trims commits older than days, drops this device's own edits that a backup of the current generation covers, and frees disk
// space. If days is 0, a desktop keeps defaultKeepLogDays and a node keeps all commits.
func (r *Replica) MaintainStore(ctx context.Context, days int) error {
	if days == 0 && !r.IsNode() {
		days = defaultKeepLogDays
	}
	if days > 0 {
		since := clock.At(r.wall().AddDate(0, 0, -days))
		for _, f := range r.Store.Frontiers() {
			first, err := r.Store.LogSince(f.Space, since)
			if err != nil {
				return err
			}
			if err := r.Store.TrimLog(ctx, f.Space, first); err != nil {
				return err
			}
		}
	}
	for _, f := range r.Store.Frontiers() {
		covered, err := membership.BackupCoverage(r.Desk, f.Space)
		if err != nil {
			return err
		}
		// A backup of an earlier generation may hold a different history from this device's.
		if covered.Generation == f.Generation {
			if err := r.Store.DropOwn(ctx, f.Space, f.Generation, covered.Commit); err != nil {
				return err
			}
		}
	}
	return r.Store.CollectGarbage(ctx)
}
