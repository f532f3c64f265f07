package cluster

import (
	"context"
	"net"
	"slices"

	"holdfast/backend/core/limit"
	"holdfast/sync/enrol"
	"holdfast/sync/transport"
	"holdfast/sync/tunnel"
)

// inviteAddresses returns where a device of a role can redeem this device's invites. An invite cannot get new fields, so the gateway's
// URL is its last address. A node needs the direct port for Raft, and so gets no URL.
func (s *Service) inviteAddresses(role enrol.Role) []string {
	addresses := s.Addresses()
	if s.ownGateway() == "" || role == enrol.Node {
		return addresses
	}
	return append(addresses[:min(len(addresses), limit.AddressesMax-1)], s.ownGateway())
}

// ownGateway returns the public URL of this device's gateway, or "" if it has none or is not a node.
func (s *Service) ownGateway() string {
	if !s.replica.IsNode() {
		return ""
	}
	return s.config.GatewayURL
}

// Gateways returns the URLs of the cluster's gateways, including this node's own.
func (s *Service) Gateways() []string {
	all := s.syncer.Gateways()
	if own := s.ownGateway(); own != "" && !slices.Contains(all, own) {
		return append(all, own)
	}
	return all
}

// Tunnel returns the client with which this device reaches gateways.
func (s *Service) Tunnel() *tunnel.Client { return s.config.Tunnel }

// Identify authenticates the device behind a gateway, and returns its name. A node cannot open a session with itself, so it checks
// its own gateway as a joining device would.
func (s *Service) Identify(ctx context.Context, conn net.Conn, gateway string) (string, error) {
	if gateway != s.ownGateway() {
		return s.dialer.Identify(ctx, conn, gateway)
	}
	trust, err := enrol.NewTrust(s.replica.Trust.Membership().Authority)
	if err != nil {
		return "", err
	}
	return transport.IdentifyIssuer(ctx, conn, gateway, trust.Fingerprint())
}
