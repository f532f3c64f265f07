package program

import (
	"context"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
)

// alertRefreshJob returns the job that tells clients to fetch again when an alert falls due; see site.RefreshTimer. It compares wall-clock
// times, because a timer stands still while a laptop sleeps.
func (s *activeSite) alertRefreshJob() scheduler.Job {
	return scheduler.Job{
		Name: "alert-refresh", Label: i18n.T("jobs.alertRefresh", "Showing alerts when they are due"),
		On: scheduler.OnEveryDevice, Pause: time.Second,
		Run: func(_ context.Context, env *scheduler.Env) error {
			if s.services.Refresh.TakeDue(env.Now()) {
				s.program.changes.Send(site.ChangeEvent{IDs: []string{}, Kinds: []string{ticket.Incident}})
			}
			return nil
		},
	}
}
