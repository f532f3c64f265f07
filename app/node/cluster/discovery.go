package cluster

import (
	"context"
	"net"
	"strconv"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/sync/discovery"
)

// runDiscovery runs discovery on the local network while the settings allow it and the cluster has other devices. It answers other
// devices, and asks for them while no node is reachable.
func (s *Service) runDiscovery(ctx context.Context) {
	syncChanges, done := s.syncer.Changes()
	defer done()
	prefsChanges, unsubscribePrefs := s.config.Prefs.Changes()
	defer unsubscribePrefs()
	var running *discovery.Service
	stop := func() {
		if running != nil {
			s.warnOnError(ctx, "discovery of nearby devices did not shut down cleanly", running.Close())
			running = nil
		}
	}
	defer stop()
	for tried := false; ; {
		switch enabled := s.config.Prefs.Get().Nearby && !s.config.NoMDNS && !s.IsOnlyDevice(); {
		case !enabled:
			stop()
			tried = false
		case !tried:
			var err error
			running, err = s.startDiscovery()
			s.warnOnError(ctx, "discovery of nearby devices could not start", err)
			tried = true
		}
		if running != nil {
			running.SetSearching(s.syncer.NeedsDiscovery())
		}
		select {
		case <-ctx.Done():
			return
		case <-syncChanges:
		case <-prefsChanges:
		}
	}
}

// IsOnlyDevice reports whether this device is the only Raft member and knows of no other device, not even a revoked one, as right after
// the cluster's founding. Discovery is then unnecessary.
func (s *Service) IsOnlyDevice() bool {
	if s.node == nil || !s.isSingleMember() || len(s.syncer.KnownPeers()) > 0 {
		return false
	}
	page, err := s.replica.Tables.For(identity.Device).List(query.Request{Order: query.OrderTitle, Limit: 1})
	return err == nil && page.Total <= 1
}

// startDiscovery announces this device on the network interfaces where it listens, and passes the peers that it finds to the syncer.
func (s *Service) startDiscovery() (*discovery.Service, error) {
	host, port, err := net.SplitHostPort(s.place.Listen)
	if err != nil {
		return nil, err
	}
	number, err := strconv.ParseUint(port, 10, 16)
	if err != nil {
		return nil, err
	}
	return discovery.New(discovery.Config{
		Authority: s.replica.Trust.Membership().Authority, Sites: s.replica.Trust.Identity().Sites, Port: uint16(number),
		Interfaces: func() ([]discovery.Interface, error) { return discovery.Interfaces(host) },
		Found:      s.syncer.AddCandidate, Random: s.random, Log: s.log,
	})
}
