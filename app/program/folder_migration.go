package program

import (
	"context"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/scheduler"
)

// folderMigrationJob returns the leader's job that empties the former folders of the configuration. It reads each version only once.
func (s *activeSite) folderMigrationJob() scheduler.Job {
	return scheduler.Job{
		Name: "folder-migration", Label: i18n.T("jobs.folderMigration", "Moving rules and dashboards to their folders"),
		Interval: 5 * time.Second,
		Run: func(ctx context.Context, _ *scheduler.Env) error {
			return s.config.MigrateFolders(ctx, s.replica.AllDevicesSupport)
		},
	}
}
