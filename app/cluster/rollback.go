package cluster

import (
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/i18n"
)

// checkRolledBack names the notice that this device was rolled back to an earlier copy.
const checkRolledBack = "put_back"

// restoreNoticePeriod is how long notices about restored data and renumbered records are shown.
const restoreNoticePeriod = 7 * 24 * time.Hour

// rollbackChecks returns a notice if this device's data was replaced by an earlier copy, which peers revealed by holding later edits of
// it.
func (r *Replica) rollbackChecks() []api.Check {
	found, err := r.Store.LastRollback()
	if err != nil || found.DetectedAt == 0 || r.wall().Sub(found.DetectedAt.Time()) > restoreNoticePeriod {
		return nil
	}
	return []api.Check{{
		Name: checkRolledBack,
		Sentence: i18n.Verbatim("This device's data was put back to how it was on " + found.RestoredTo.Time().
			Local().
			Format("2006-01-02, 15:04") +
			". What you had shared since then comes back " +
			"from other devices, each change once. What you had not shared is only in the data that was replaced: if you still have it, start Holdfast on it once with --data, " +
			"wait until it is up to date, then go on here."),
	}}
}
