package cluster

import (
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/sync/syncer"
)

// outageView returns the API form of a period without a working leader, or nil if there is none. Its sentence gives the cause and the start
// in zone, with the date unless that is today.
func outageView(outage syncer.Outage, now time.Time, zone *time.Location) *site.Outage {
	if outage.IsZero() {
		return nil
	}
	since := clockTime(outage.Since, now, zone)
	view := &site.Outage{Cause: string(outage.Cause), Since: outage.Since}
	switch outage.Cause {
	case syncer.OutageNoNode:
		view.Sentence = i18n.T("cluster.outageNoNode", "No sync node has been reachable since {{.time}}.", "time", since)
	case syncer.OutageNoLeader:
		view.Sentence = i18n.T("cluster.outageNoLeader", "The cluster has had no leader since {{.time}}.", "time", since)
	case syncer.OutageStalled:
		view.Sentence = i18n.T(
			"cluster.outageStalled", "A sync node is reachable, but it has committed no edits since {{.time}}.", "time", since,
		)
	case syncer.OutageDrill:
		view.Sentence = i18n.T("cluster.outageDrill", "Drill: this laptop has ignored the sync nodes since {{.time}}.", "time", since)
	case syncer.OutagePaused:
		view.Sentence = i18n.T(
			"cluster.outagePaused", "You are working offline, and no sync node has been contacted since {{.time}}.", "time", since,
		)
	}
	return view
}

// ProvisionalDevices returns the devices that joined without a node and whose admission is not committed yet.
func (s *Service) ProvisionalDevices() ([]record.DeviceID, error) {
	return s.replica.ProvisionalDevices()
}
