package program

import (
	"context"
	"time"

	"holdfast/app/node/backups"
	"holdfast/app/node/cluster"
	"holdfast/backend/core/i18n"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
)

// loadBackupSchedule creates the service for scheduled backups.
func (s *activeSite) loadBackupSchedule(context.Context) error {
	p := s.program
	s.backups = backups.New(backups.Config{
		Folder: p.folder, Source: cluster.NewBackupSource(s.cluster),
		Site:     func() string { return s.actor().Site },
		Now:      func() time.Time { return p.config.Wall().In(s.zone()) },
		OnChange: func() { p.changes.Send(site.ChangeEvent{IDs: []string{}, Kinds: []string{}, Sync: true}) },
	})
	return nil
}

// backupJob returns the job that starts a scheduled backup when it is due.
func (s *activeSite) backupJob() scheduler.Job {
	return scheduler.Job{
		Name: "scheduled-backup", Label: i18n.T("jobs.scheduledBackup", "Scheduled backups"),
		On: scheduler.OnEveryDevice, Pause: time.Minute, Applies: func() bool { return s.backups.Health().IsEnabled },
		Run: func(ctx context.Context, _ *scheduler.Env) error { return s.backups.RunIfDue(ctx) },
	}
}
