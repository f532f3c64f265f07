package cluster

import (
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
)

// checkRolledBack names the notice that this device was rolled back to an earlier copy.
const checkRolledBack = "put_back"

// restoreNoticePeriod is how long notices about restored data and renumbered records are shown.
const restoreNoticePeriod = 7 * 24 * time.Hour

// rollbackChecks returns a notice for one week after peers revealed, by holding later edits of this device, that its data was replaced by
// an earlier copy.
func (r *Replica) rollbackChecks() []site.Check {
	found, err := r.Store.LastRollback()
	if err != nil || found.DetectedAt == 0 || r.wall().Sub(found.DetectedAt.Time()) > restoreNoticePeriod {
		return nil
	}
	return []site.Check{{
		Name: checkRolledBack,
		Sentence: i18n.T(
			"cluster.rolledBack",
			"This device's data was rolled back to {{.at}}. Edits that you synced after that will be recovered from other devices, without duplicates. Edits that were not synced exist only in the data that was replaced. If you still have that data, start Holdfast on it once with --data, wait until it is up to date, then continue here.",
			"at", found.RestoredTo.Time().Local(),
		),
	}}
}
