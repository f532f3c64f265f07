package cluster

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/scheduler"
	"holdfast/sync/enrol"
)

// A device checks every renewalCheckInterval whether its certificate is due for renewal, and waits renewalRetryInterval after a
// failure. renewalTimeout limits one attempt.
const (
	renewalCheckInterval = time.Hour
	renewalRetryInterval = 5 * time.Minute
	renewalTimeout       = time.Minute
)

// renewIfDue renews this device's certificate when that is due, unless it is a provisional one, which is exchanged instead.
func (s *Service) renewIfDue(ctx context.Context, _ *scheduler.Env) error {
	if trust := s.replica.Trust; trust.Identity().IsProvisional() || !trust.IsRenewalDue(s.wall()) {
		return nil
	}
	return s.RenewCertificate(ctx)
}

// RenewCertificate requests a new certificate, first at the given addresses and then from the known nodes, including this device. It
// saves the certificate and uses it for new connections.
func (s *Service) RenewCertificate(ctx context.Context, preferred ...string) error {
	addresses := slices.Clone(preferred)
	for _, peer := range s.knownPeers() {
		if peer.Role == enrol.Node {
			addresses = append(addresses, peer.Addresses...)
		}
	}
	if !s.replica.IsNode() {
		addresses = append(addresses, s.syncer.Gateways()...)
	}
	return s.renewAt(ctx, addresses)
}

// renewAt requests a new certificate at the first of the addresses that gives a definite answer, saves it and uses it for new connections.
func (s *Service) renewAt(ctx context.Context, addresses []string) error {
	ctx, cancel := context.WithTimeout(ctx, renewalTimeout)
	defer cancel()
	trust := s.replica.Trust
	renewed, err := enrol.Applicant{
		Device: trust.Device(), Name: trust.Identity().Name, Addresses: s.Addresses(), Hosts: []string{"localhost", "127.0.0.1"},
		Wall: s.wall, Random: s.random, Dial: s.config.Tunnel.Dial,
	}.Renew(ctx, trust.Membership(), s.config.Tunnel.Order(ctx, addresses))
	if err != nil {
		return err
	}
	if err := enrol.SaveMembership(s.folder.Path("device", "membership.json"), renewed.Membership); err != nil {
		return err
	}
	return trust.Replace(renewed.Membership)
}

// Reconnect connects to the cluster's nodes at new addresses. A certificate that is due or has expired is renewed there first, because
// no node would accept it. A valid provisional one is kept, because the addresses may be those of a laptop. If it fails, a gateway among
// the addresses is kept for later attempts.
func (s *Service) Reconnect(ctx context.Context, addresses []string) (err error) {
	defer func() {
		if err != nil {
			s.syncer.KeepGateway(addresses)
		}
	}()
	own := s.replica.Trust.Identity()
	if s.replica.Trust.IsRenewalDue(s.wall()) && (!own.IsProvisional() || !s.wall().Before(own.Expires)) {
		if err := s.RenewCertificate(ctx, addresses...); err != nil {
			return err
		}
	}
	return s.syncer.Connect(ctx, s.config.Tunnel.Order(ctx, addresses)...)
}
