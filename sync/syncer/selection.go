package syncer

import (
	"bytes"
	"cmp"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
)

const (
	nodesMax        = 8  // nodes dialled at a time while none is reached
	desktopsMax     = 16 // desktops dialled at a time while no node is reached
	movedNoticesMax = 8  // desktops dialled at a time by a node that has moved
)

// topology is the input for choosing the peers to dial.
type topology struct {
	self     enrol.Identity
	isMember bool            // of the Raft cluster
	leader   record.DeviceID // zero: none is known
	peers    []*peer
	live     map[record.DeviceID]bool // sessions that are up, whoever dialled
	// dialled are those of the sessions that this device dialled.
	dialled map[record.DeviceID]bool
	// abandoned holds the nodes that a recovery left behind, and stalled those through which edits were not decided.
	abandoned, stalled map[record.DeviceID]bool
}

// choosePeers returns the peers to dial, best first.
//
// A desktop stays with one node, of its own site if possible, and also dials the others if that node is stalled. Without any node it
// dials other desktops; if there are too many to dial at once, unreachable ones make way for the rest. A Raft member stays with the
// leader, so that tentative edits flow to it, or dials the other nodes if there is no leader. The leader of a recovered cluster dials
// the abandoned nodes. A node that has moved dials its desktops, most recently synced first, until each knows its new address; they
// also tell each other.
func choosePeers(v topology) []record.DeviceID {
	nodes, desktops := v.sortedPeers(enrol.Node), v.sortedPeers(enrol.Desktop)
	switch {
	case v.isMember && v.leader == v.self.Device:
		return append(v.desktopsToNotifyOfMove(desktops), v.abandonedNodes(nodes)...)
	case v.isMember && !v.leader.IsZero():
		return append([]record.DeviceID{v.leader}, v.desktopsToNotifyOfMove(desktops)...)
	case v.isMember:
		return append(deviceIDs(nodes, nodesMax), v.desktopsToNotifyOfMove(desktops)...)
	}
	for at, p := range nodes {
		if !v.live[p.Device] || v.stalled[p.Device] {
			continue
		}
		better := nodes[:at]
		if v.isSameSite(p) {
			better = nil
		}
		better = slices.DeleteFunc(slices.Clone(better), func(p *peer) bool { return !v.isSameSite(p) || v.stalled[p.Device] })
		return append(deviceIDs(better, nodesMax), p.Device)
	}
	if reached := slices.DeleteFunc(slices.Clone(nodes), func(p *peer) bool { return !v.live[p.Device] }); len(reached) > 0 {
		others := slices.DeleteFunc(nodes, func(p *peer) bool { return v.live[p.Device] })
		return append(deviceIDs(reached, nodesMax), deviceIDs(others, nodesMax)...)
	}
	// A new restricted space takes a new session. In between, a desktop outside the team would pass on the erasure of the restricted
	// record from its site's space, but not the record itself.
	if slices.ContainsFunc(nodes[:min(len(nodes), nodesMax)], func(p *peer) bool { return p.isReconnecting }) {
		return deviceIDs(nodes, nodesMax)
	}
	return append(deviceIDs(nodes, nodesMax), deviceIDs(desktops, desktopsMax)...)
}

// sortedPeers returns the peers of a role that have an address, in dialling order: desktops with the fewest failed dials, then peers of
// the same site, then the most recently reached.
func (t *topology) sortedPeers(role enrol.Role) []*peer {
	var found []*peer
	for _, p := range t.peers {
		if (p.Role == enrol.Node) == (role == enrol.Node) && p.Device != t.self.Device && len(p.Addresses) > 0 {
			found = append(found, p)
		}
	}
	slices.SortFunc(found, func(a, b *peer) int {
		if c := cmp.Compare(a.failedRounds, b.failedRounds); c != 0 && role == enrol.Desktop {
			return c
		}
		if t.isSameSite(a) != t.isSameSite(b) {
			if t.isSameSite(a) {
				return -1
			}
			return 1
		}
		return cmp.Or(b.Reached.Compare(a.Reached), bytes.Compare(a.Device[:], b.Device[:]))
	})
	return found
}

// desktopsToNotifyOfMove returns up to movedNoticesMax of the desktops that do not know this device's new address, most recently synced
// first. One that is being dialled stays eligible until its session ends.
func (t *topology) desktopsToNotifyOfMove(desktops []*peer) []record.DeviceID {
	uninformed := slices.DeleteFunc(slices.Clone(desktops), func(p *peer) bool { return !p.HasOldAddress && !t.dialled[p.Device] })
	slices.SortStableFunc(uninformed, func(a, b *peer) int { return b.Exchanged.Compare(a.Exchanged) })
	return deviceIDs(uninformed, movedNoticesMax)
}

// abandonedNodes returns the nodes that have not learned of the cluster's recovery yet, or are handing over their edits. They dial
// nobody while they lead their own Raft cluster.
func (t *topology) abandonedNodes(nodes []*peer) []record.DeviceID {
	return deviceIDs(slices.DeleteFunc(slices.Clone(nodes), func(p *peer) bool { return !t.abandoned[p.Device] }), nodesMax)
}

// isSameSite reports whether a peer is at this device's site.
func (t *topology) isSameSite(p *peer) bool { return p.Site != "" && p.Site == t.self.Site() }

// deviceIDs returns the IDs of the first peers, at most count of them.
func deviceIDs(peers []*peer, count int) []record.DeviceID {
	var all []record.DeviceID
	for _, p := range peers[:min(len(peers), count)] {
		all = append(all, p.Device)
	}
	return all
}

// dialTargets returns the peers that this device should dial, as picked by choosePeers, without revoked peers, those of inactive users and
// those that have dialled this device themselves. It also records the Raft leader's address. The caller holds mu.
func (s *Syncer) dialTargets() []record.DeviceID {
	v := topology{
		self: s.cfg.Credentials.Identity(), live: map[record.DeviceID]bool{}, dialled: map[record.DeviceID]bool{},
		stalled: s.stalledNodes(), abandoned: map[record.DeviceID]bool{},
	}
	if s.cfg.Raft != nil {
		leader := s.cfg.Raft.Leader()
		v.isMember, v.leader = true, leader.Leader
		if leader.Address != "" && !leader.Self {
			s.addPeerAddresses(leader.Leader, enrol.Node, leader.Address)
		}
	}
	for device, p := range s.peers {
		if !s.cfg.Credentials.Revoked(device) && !s.drill.skips(p) {
			v.peers = append(v.peers, p)
		}
		if p.Role == enrol.Node && s.cfg.IsAbandoned != nil {
			v.abandoned[device] = s.cfg.IsAbandoned(device)
		}
	}
	for device, t := range s.sessions {
		v.live[device], v.dialled[device] = true, t.outgoing
	}
	return slices.DeleteFunc(choosePeers(v), func(device record.DeviceID) bool {
		t := s.sessions[device]
		return s.peers[device] == nil || t != nil && !t.outgoing
	})
}
