package cluster

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/sync/enrol"
	"holdfast/sync/syncer"
)

// Handover tells how far a node that is about to rejoin has got with passing on what only it holds.
type Handover struct{ *Service }

// IsDamaged reports whether the node has stopped applying commits, or is rebuilding its data.
func (h Handover) IsDamaged() bool { return len(h.haltChecks()) > 0 }

// Progress returns a status message for a node that is passing the data that only it holds to the cluster, before it rejoins as a new
// device. The message says that it is waiting for a node or is sending, with the number of pending edits.
func (h Handover) Progress() i18n.Text {
	if !h.IsFenced() {
		return i18n.T("cluster.handoverWaiting", "Waiting for a node of the recovered cluster. {{.status}}", "status", h.Status().Sentence)
	}
	if waiting := h.replica.Store.PendingCount(); waiting > 0 {
		return i18n.T(
			"cluster.handoverPending", "Handing over the data that only this node has to the cluster. Pending edits: {{.pending}}.",
			"pending", waiting,
		)
	}
	return i18n.T("cluster.handover", "Handing over the data that only this node has to the cluster.")
}

// ReachesRecoveredCluster reports whether a session is open with a node that no recovery has left behind.
func (h Handover) ReachesRecoveredCluster() bool {
	return slices.ContainsFunc(h.syncer.Status().Peers, func(peer syncer.PeerStatus) bool {
		return peer.Role == enrol.Node && peer.Connected && !h.replica.isFormerNode(peer.Device)
	})
}

// IsInSyncWith reports whether this node has fully synced with a node at one of the addresses without learning of a recovery that left
// it behind. The other node would have told it.
func (h Handover) IsInSyncWith(addresses []string) bool {
	return !h.IsFenced() && slices.ContainsFunc(h.syncer.Status().Peers, func(peer syncer.PeerStatus) bool {
		return peer.Role == enrol.Node && peer.Connected && peer.Covered && slices.Contains(addresses, peer.Address)
	})
}

// IsComplete reports whether a recovery left this node behind, all of its spaces have reached the newest generation, and a connected node
// of the recovered cluster holds all of its data.
func (h Handover) IsComplete() bool {
	if !h.IsFenced() {
		return false
	}
	newest := h.replica.Generations.Generation()
	for _, f := range h.replica.Store.Frontiers() {
		if f.Generation != newest {
			return false
		}
	}
	return h.IsCovered()
}

// IsCovered reports whether a connected node, other than one that a recovery has left behind, holds all of this node's data.
func (h Handover) IsCovered() bool {
	return slices.ContainsFunc(h.syncer.Status().Peers, func(peer syncer.PeerStatus) bool {
		return peer.Role == enrol.Node && peer.Connected && peer.Covered && !h.replica.isFormerNode(peer.Device)
	})
}
