package api

import (
	"net/http"

	"holdfast/backend/site/operations"
	"holdfast/backend/web"
)

// registerBackups adds the routes for scheduled backups.
func (s *routes) registerBackups(router *web.Router) {
	web.Handle(router, http.MethodGet, "/backups/schedule", "get-backup-schedule", "Get this device's backup schedule and its status",
		method(s.backups, operations.ScheduledBackups.Status))
	web.Handle(router, http.MethodPut, "/backups/schedule", "put-backup-schedule", "Test the target and save this device's backup schedule",
		methodWithBody(s.backups, operations.ScheduledBackups.Configure))
	web.Handle(router, http.MethodPost, "/backups/disable", "disable-backup-schedule", "Turn off this device's scheduled backups",
		method(s.backups, operations.ScheduledBackups.Disable))
	web.Handle(router, http.MethodPost, "/backups/run", "run-scheduled-backup", "Run the scheduled backup now and wait for it",
		method(s.backups, operations.ScheduledBackups.RunNow))
	web.Handle(router, http.MethodGet, "/backups", "list-backups", "List the scheduled backups in this device's target",
		method(s.backups, operations.ScheduledBackups.List))
}
