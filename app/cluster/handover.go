package cluster

import (
	"fmt"
	"slices"

	"holdfast/sync/enrol"
	"holdfast/sync/syncer"
)

// Handover tells how far a node that is about to rejoin has got with passing on what only it holds.
type Handover struct{ *Service }

// IsDamaged reports whether the node has stopped applying commits, or is rebuilding its data.
func (s Handover) IsDamaged() bool { return len(s.haltChecks()) > 0 }

// Progress describes for the user how far the handover has got.
func (s Handover) Progress() string {
	if !s.IsFenced() {
		return "Waiting for a node of the recovered cluster. " + s.Status().Sentence
	}
	if waiting := s.replica.Store.PendingCount(); waiting > 0 {
		return fmt.Sprintf("The nodes of the cluster take over what only this one has. Changes that wait for it: %d.", waiting)
	}
	return "The nodes of the cluster take over what only this one has."
}

// ReachesRecoveredCluster reports whether a session is open with a node that no recovery has left behind.
func (s Handover) ReachesRecoveredCluster() bool {
	former := s.replica.formerNodes()
	return slices.ContainsFunc(s.syncer.Status().Peers, func(peer syncer.PeerStatus) bool {
		return peer.Role == enrol.Node && peer.Connected && !former[peer.Device]
	})
}

// IsInSyncWith reports whether this node has fully synced with a node at one of the addresses without learning of a recovery that left
// it behind. The other node would have told it.
func (s Handover) IsInSyncWith(addresses []string) bool {
	return !s.IsFenced() && slices.ContainsFunc(s.syncer.Status().Peers, func(peer syncer.PeerStatus) bool {
		return peer.Role == enrol.Node && peer.Connected && peer.Covered && slices.Contains(addresses, peer.Address)
	})
}

// IsComplete reports whether a recovery left this node behind and a node of the recovered cluster holds all of its data.
func (s Handover) IsComplete() bool {
	if !s.IsFenced() {
		return false
	}
	newest := s.replica.Book.Generation()
	for _, f := range s.replica.Store.Frontiers() {
		if f.Generation != newest {
			return false
		}
	}
	return s.IsCovered()
}

// IsCovered reports whether a node that no recovery has left behind holds all of this node's data.
func (s Handover) IsCovered() bool {
	former := s.replica.formerNodes()
	return slices.ContainsFunc(s.syncer.Status().Peers, func(peer syncer.PeerStatus) bool {
		return peer.Role == enrol.Node && peer.Connected && peer.Covered && !former[peer.Device]
	})
}
