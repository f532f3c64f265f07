package api

import (
	"context"
	"net/http"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerBackups adds the routes for scheduled backups.
func (s *routes) registerBackups(router *web.Router) {
	web.Handle(router, http.MethodGet, "/backups/schedule", "get-backup-schedule", "Get this device's backup schedule and its status",
		backupHandler(s, site.ScheduledBackups.Status))
	web.Handle(router, http.MethodPut, "/backups/schedule", "put-backup-schedule", "Test the target and save this device's backup schedule",
		s.putBackupSchedule)
	web.Handle(router, http.MethodPost, "/backups/disable", "disable-backup-schedule", "Turn off this device's scheduled backups",
		backupHandler(s, site.ScheduledBackups.Disable))
	web.Handle(router, http.MethodPost, "/backups/run", "run-scheduled-backup", "Run the scheduled backup now and wait for it",
		backupHandler(s, site.ScheduledBackups.RunNow))
	web.Handle(router, http.MethodGet, "/backups", "list-backups", "List the scheduled backups in this device's target",
		backupHandler(s, site.ScheduledBackups.List))
}

// backupHandler serves a method of ScheduledBackups that takes no input.
func backupHandler[T any](
	s *routes, method func(site.ScheduledBackups, context.Context) (T, error),
) func(context.Context, *web.None) (*web.Body[T], error) {
	return func(ctx context.Context, _ *web.None) (*web.Body[T], error) {
		v, err := s.Services(ctx, "api.backups")
		if err != nil {
			return nil, err
		}
		return web.Respond(method(v.Backups, ctx))
	}
}

// putBackupSchedule saves the schedule and responds with its status.
func (s *routes) putBackupSchedule(ctx context.Context, in *web.Body[site.BackupScheduleRequest]) (*web.Body[site.BackupStatus], error) {
	v, err := s.Services(ctx, "api.putBackupSchedule")
	if err != nil {
		return nil, err
	}
	return web.Respond(v.Backups.Configure(ctx, in.Body))
}
