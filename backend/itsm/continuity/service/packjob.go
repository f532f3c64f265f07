package service

import (
	"context"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/scheduler"
	"holdfast/backend/site/emergencypack"
)

// packInterval is short enough for a USB drive that is plugged in during a coffee break, and lets a starting device sync first.
const packInterval = 5 * time.Minute

// EmergencyPackJob returns the job that keeps this device's emergency pack current.
func EmergencyPackJob() scheduler.Job {
	return scheduler.Job{
		Name: "emergency-pack", Label: i18n.T("jobs.emergencyPack", "Updating the emergency pack"),
		On: scheduler.OnEveryDevice, Pause: packInterval,
		Run: func(ctx context.Context, env *scheduler.Env) error {
			pack := scheduler.State[emergencypack.Writer](env)
			pack.Refresh(ctx)
			state, err := pack.State()
			if err == nil && state.Folder != "" && !state.Trouble.IsZero() {
				return fault.New(fault.Unavailable, "continuity.EmergencyPackJob", state.Trouble)
			}
			return err
		},
	}
}
