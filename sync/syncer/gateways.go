package syncer

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/tunnel"
)

// setGateway records the URL of a peer's gateway, or "" if it has none, as the node source has stated it. A node passes a change on.
// The caller holds mu.
func (s *Syncer) setGateway(p *peer, gateway string, source record.DeviceID) {
	if _, err := tunnel.ParseURL(gateway); gateway == p.Gateway || gateway != "" && err != nil {
		return
	}
	p.Gateway, s.unsaved = gateway, true
	if s.cfg.Raft != nil {
		s.queueAnnouncement(p, source)
	}
}

// KeepGateway remembers the gateway among an invite's addresses, at which no node has answered yet, so that it is dialled later. An invite
// does not name its node, so the URL goes to the one with an address in common or, failing that, to all that have no gateway.
func (s *Syncer) KeepGateway(addresses []string) {
	direct, gateways := tunnel.Split(addresses)
	if len(gateways) == 0 || s.cfg.Raft != nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	var owners []*peer
	for _, p := range s.peers {
		if p.Role != enrol.Node || s.cfg.Credentials.Revoked(p.Device) {
			continue
		}
		if slices.ContainsFunc(p.Addresses, func(address string) bool { return slices.Contains(direct, address) }) {
			owners = []*peer{p}
			break
		}
		if p.Gateway == "" {
			owners = append(owners, p)
		}
	}
	for _, p := range owners {
		s.setGateway(p, gateways[0], p.Device)
	}
}

// Gateways returns the sorted URLs of the gateways of the given nodes, or of all that are not revoked if none is given.
func (s *Syncer) Gateways(nodes ...record.DeviceID) []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	var all []string
	for device, p := range s.peers {
		isWanted := len(nodes) == 0 || slices.Contains(nodes, device)
		if isWanted && p.Role == enrol.Node && p.Gateway != "" && !s.cfg.Credentials.Revoked(device) {
			all = append(all, p.Gateway)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}
