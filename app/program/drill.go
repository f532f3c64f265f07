package program

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/drill"
	"holdfast/sync/syncer"
)

// newDrillRunner builds this device's part in drills. Its job must not run before syncing has started.
func (s *activeSite) newDrillRunner() *drill.Runner {
	p := s.program
	return &drill.Runner{Config: drill.Config{
		Desk: s.desk, Device: p.folder.Device.ID(), IsNode: s.replica.IsNode(), Now: p.config.Wall, PendingOf: s.store.PendingOf,
		Contact: s.drillContact, PollInterval: p.config.PollInterval,
		Isolate: func(id record.ID, devices []record.DeviceID) (string, map[record.DeviceID]string) {
			return s.cluster.Syncer().SetDrill(syncer.Drill{ID: id, Devices: devices})
		},
	}}
}

func (s *activeSite) drillContact() drill.Contact {
	status, node := s.cluster.Syncer().Status(), s.cluster.Node()
	contact := drill.Contact{
		IsLeader: node != nil && node.IsDeciding(), IsCutOff: !status.Outage.IsZero() && status.Outage.Cause != syncer.OutageDrill,
	}
	hasCaughtUp := status.State == syncer.UpToDate || status.State == syncer.Waiting
	contact.IsCurrent = contact.IsLeader || hasCaughtUp && !s.isLeaderless()
	for _, peer := range status.Peers {
		if peer.Connected {
			contact.Connected = append(contact.Connected, peer.Device)
		}
	}
	return contact
}
