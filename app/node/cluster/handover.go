package cluster

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/syncer"
)

// IsDamaged reports whether the node has stopped applying commits, or is rebuilding its data.
func (s *Service) IsDamaged() bool { return len(s.haltChecks()) > 0 }

// HandoverProgress returns a status message for a node that is passing the data that only it holds to the cluster, before it rejoins as a
// new device. The message says that it is waiting for a node or is sending, with the number of pending edits.
func (s *Service) HandoverProgress() i18n.Text {
	// The status is read first, because that of a node which is fenced meanwhile would advise the rejoin that is already running.
	if status := s.Status().Sentence; !s.IsFenced() {
		return i18n.T("cluster.handoverWaiting", "Waiting for a node of the recovered cluster. {{.status}}", "status", status)
	}
	if waiting := s.replica.Store.PendingCount(); waiting > 0 {
		return i18n.T(
			"cluster.handoverPending", "Handing over the data that only this node has to the cluster. Pending edits: {{.pending}}.",
			"pending", waiting,
		)
	}
	return i18n.T("cluster.handover", "Handing over the data that only this node has to the cluster.")
}

// ReachesRecoveredCluster reports whether a session is open with a node that no recovery has left behind.
func (s *Service) ReachesRecoveredCluster() bool {
	return slices.ContainsFunc(s.syncer.Status().Peers, func(peer syncer.PeerStatus) bool {
		return peer.Role == enrol.Node && peer.Connected && !s.replica.isFormerNode(peer.Device)
	})
}

// IsInSyncWith reports whether this node has fully synced with a node at one of the addresses without learning of a recovery that left
// it behind. The other node would have told it.
func (s *Service) IsInSyncWith(addresses []string) bool {
	return !s.IsFenced() && slices.ContainsFunc(s.syncer.Status().Peers, func(peer syncer.PeerStatus) bool {
		return peer.Role == enrol.Node && peer.Connected && peer.Covered && slices.Contains(addresses, peer.Address)
	})
}

// IsHandoverComplete reports whether a recovery left this node behind, all of its spaces have reached the newest generation, and a
// connected node of the recovered cluster holds all of its data.
func (s *Service) IsHandoverComplete() bool {
	if !s.IsFenced() {
		return false
	}
	newest := s.replica.Generations.Generation()
	return !slices.ContainsFunc(s.replica.Store.Frontiers(), func(f record.Frontier) bool { return f.Generation != newest }) &&
		s.IsCovered()
}

// IsCovered reports whether a connected node, other than one that a recovery has left behind, holds all of this node's data.
func (s *Service) IsCovered() bool {
	return slices.ContainsFunc(s.syncer.Status().Peers, func(peer syncer.PeerStatus) bool {
		return peer.Role == enrol.Node && peer.Connected && peer.Covered && !s.replica.isFormerNode(peer.Device)
	})
}
