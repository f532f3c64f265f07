package api

import (
	"context"
	"net/http"

	"holdfast/backend/site/operations"
	"holdfast/backend/web"
)

// registerBackups adds the routes for scheduled backups.
func (s *routes) registerBackups(router *web.Router) {
	web.Handle(router, http.MethodGet, "/backups/schedule", "get-backup-schedule", "Get this device's backup schedule and its status",
		backupHandler(s, operations.ScheduledBackups.Status))
	web.Handle(router, http.MethodPut, "/backups/schedule", "put-backup-schedule", "Test the target and save this device's backup schedule",
		web.WithBody(s.backups, putBackupSchedule))
	web.Handle(router, http.MethodPost, "/backups/disable", "disable-backup-schedule", "Turn off this device's scheduled backups",
		backupHandler(s, operations.ScheduledBackups.Disable))
	web.Handle(router, http.MethodPost, "/backups/run", "run-scheduled-backup", "Run the scheduled backup now and wait for it",
		backupHandler(s, operations.ScheduledBackups.RunNow))
	web.Handle(router, http.MethodGet, "/backups", "list-backups", "List the scheduled backups in this device's target",
		backupHandler(s, operations.ScheduledBackups.List))
}

// backupHandler serves a method of ScheduledBackups that takes no input.
func backupHandler[T any](
	s *routes, method func(operations.ScheduledBackups, context.Context) (T, error),
) func(context.Context, *web.None) (*web.Body[T], error) {
	return web.WithoutInput(s.backups, func(ctx context.Context, b operations.ScheduledBackups) (T, error) { return method(b, ctx) })
}

// putBackupSchedule saves the schedule and responds with its status.
func putBackupSchedule(
	ctx context.Context, backups operations.ScheduledBackups, in *operations.BackupScheduleRequest,
) (operations.BackupStatus, error) {
	return backups.Configure(ctx, *in)
}
