package program

import (
	"context"
	"time"

	"holdfast/app/api"
	"holdfast/app/backups"
	"holdfast/app/cluster"
	"holdfast/app/scheduler"
)

// loadBackupSchedule creates the service for scheduled backups.
func (s *site) loadBackupSchedule(context.Context) error {
	p := s.program
	s.backups = backups.New(backups.Config{
		Folder: p.folder, Source: cluster.NewBackupSource(s.cluster),
		Site:     func() string { return s.actor().Site },
		Now:      func() time.Time { return p.config.Wall().In(s.zone()) },
		OnChange: func() { p.changes.Send(api.ChangeEvent{IDs: []string{}, Kinds: []string{}, Sync: true}) },
	})
	return nil
}

// backupJob returns the job that starts a scheduled backup when it is due.
func (s *site) backupJob() scheduler.Job {
	return scheduler.Job{
		Name: "scheduled-backup", On: scheduler.OnEveryDevice, Interval: time.Minute,
		Run:     func(ctx context.Context, _ *scheduler.Env) error { return s.backups.RunIfDue(ctx) },
		Failure: "the scheduled backup did not complete; holdfast backups status shows why",
	}
}
