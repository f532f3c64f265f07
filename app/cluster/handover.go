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
func (sh Handover) IsDamaged() bool { return len(sh.stopped()) > 0 }

// Progress says how far a node is with handing over.
func (sh Handover) Progress() string {
	if !sh.IsFenced() {
		return "Waiting for a node of the recovered cluster. " + sh.Status().Sentence
	}
	if waiting := sh.replica.Store.PendingCount(); waiting > 0 {
		return fmt.Sprintf("The nodes of the cluster take over what only this one has. Changes that wait for it: %d.", waiting)
	}
	return "The nodes of the cluster take over what only this one has."
}

// ReachesRecoveredCluster reports whether a session with a node that no recovery has left behind is up.
func (sh Handover) ReachesRecoveredCluster() bool {
	former := sh.replica.former()
	return slices.ContainsFunc(sh.syncer.Status().Peers, func(peer syncer.PeerStatus) bool {
		return peer.Role == enrol.Node && peer.Connected && !former[peer.Device]
	})
}

// IsInSyncWith reports whether this node has exchanged everything with a node at one of the addresses, and has not heard of a recovery that left it behind: the
// other one would have told.
func (sh Handover) IsInSyncWith(addresses []string) bool {
	return !sh.IsFenced() && slices.ContainsFunc(sh.syncer.Status().Peers, func(peer syncer.PeerStatus) bool {
		return peer.Role == enrol.Node && peer.Connected && peer.Covered && slices.Contains(addresses, peer.Address)
	})
}

// IsComplete reports whether this node was left behind by a recovery and a node of the recovered cluster holds everything that is here.
func (sh Handover) IsComplete() bool {
	if !sh.IsFenced() {
		return false
	}
	newest := sh.replica.Book.Generation()
	for _, f := range sh.replica.Store.Frontiers() {
		if f.Generation != newest {
			return false
		}
	}
	return sh.IsCovered()
}

// IsCovered reports whether a node that no recovery has left behind holds everything that is here.
func (sh Handover) IsCovered() bool {
	former := sh.replica.former()
	return slices.ContainsFunc(sh.syncer.Status().Peers, func(peer syncer.PeerStatus) bool {
		return peer.Role == enrol.Node && peer.Connected && peer.Covered && !former[peer.Device]
	})
}
