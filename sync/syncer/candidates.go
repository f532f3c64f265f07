package syncer

import (
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/transport"
)

// candidate is an address at which a device of the site was announced. Anybody can make such an announcement.
type candidate struct {
	device   record.DeviceID // who answered there; zero: nobody has yet
	next     time.Time       // when to probe it next, by the wall clock
	failed   int             // how many probes found no device of the site
	probedAt time.Time
	busy     bool
}

const (
	// candidatesMax bounds the remembered addresses, and probesMax those probed at a time.
	candidatesMax = 64
	probesMax     = 4
	// probeBackoffMin is the pause after a failed probe. It doubles with each failure, up to probeBackoffMax.
	probeBackoffMin = 5 * time.Second
	probeBackoffMax = 10 * time.Minute
)

// NeedsDiscovery reports whether this device should search for peers: it is an unpaused desktop without a live session to a node.
func (s *Syncer) NeedsDiscovery() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.needsDiscoveryLocked()
}

// needsDiscoveryLocked reports whether this is a running, unpaused desktop without a live session to a node. The caller holds mu.
func (s *Syncer) needsDiscoveryLocked() bool {
	if s.paused || s.cfg.Raft != nil || s.lifetime.Err() != nil {
		return false
	}
	for _, t := range s.sessions {
		if t.peer.Role == enrol.Node && t.session.Status().Live {
			return false
		}
	}
	return true
}

// resetProbeBackoff clears the failure count and retry delay of every address discovered on the local network, so that each may be
// dialled again at once.
func (s *Syncer) resetProbeBackoff() {
	for _, c := range s.candidates {
		c.next, c.failed = time.Time{}, 0
	}
}

// AddCandidate records an address ("host:port") at which a device of the site was announced. It is dialled while no node is reachable,
// and whoever answers must prove that it belongs to the site. At most candidatesMax addresses are remembered; those that failed make
// way for new ones.
func (s *Syncer) AddCandidate(address string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.candidates[address] != nil {
		return
	}
	if len(s.candidates) >= candidatesMax && !s.evictCandidate() {
		return
	}
	s.candidates[address] = &candidate{}
	s.wakeSupervisor()
}

// evictCandidate makes room among the addresses discovered on the local network by dropping the one that was dialled longest ago, and
// reports whether it dropped one. It keeps addresses that are being dialled, have a session or were never tried.
func (s *Syncer) evictCandidate() bool {
	oldest := ""
	for address, c := range s.candidates {
		if c.busy || s.hasSessionAt(address, c) || c.probedAt.IsZero() {
			continue
		}
		if oldest == "" || c.probedAt.Before(s.candidates[oldest].probedAt) {
			oldest = address
		}
	}
	delete(s.candidates, oldest)
	return oldest != ""
}

// hasSessionAt reports whether there is a session with the device at a candidate's address.
func (s *Syncer) hasSessionAt(address string, c *candidate) bool {
	if !c.device.IsZero() {
		return s.sessions[c.device] != nil
	}
	for device := range s.sessions {
		if p := s.peers[device]; p != nil && slices.Contains(p.Addresses, address) {
			return true
		}
	}
	return false
}

// probeDueCandidates starts background probes of the due candidates that have no session, least recently probed first and at most probesMax
// at a time. It returns the time until the next candidate is due, or zero if there is none, and does nothing while discovery is not needed.
// The caller holds mu.
func (s *Syncer) probeDueCandidates() time.Duration {
	if len(s.candidates) == 0 || !s.needsDiscoveryLocked() {
		return 0
	}
	now, busy := s.cfg.Wall(), 0
	var due []string
	var soonest time.Duration
	for address, c := range s.candidates {
		switch wait := c.next.Sub(now); {
		case c.busy:
			busy++
		case s.hasSessionAt(address, c):
		case wait <= 0:
			due = append(due, address)
		case soonest == 0 || wait < soonest:
			soonest = wait
		}
	}
	slices.SortFunc(due, func(a, b string) int { return s.candidates[a].probedAt.Compare(s.candidates[b].probedAt) })
	for _, address := range due[:min(len(due), max(0, probesMax-busy))] {
		c := s.candidates[address]
		c.busy, c.probedAt = true, now
		s.running.Go(func() { s.probe(address, c) })
	}
	return soonest
}

// probe dials a candidate and syncs with it if it proves to belong to the site.
func (s *Syncer) probe(address string, c *candidate) {
	conn, err := s.cfg.Dialer.Dial(s.lifetime, address, transport.Session, record.DeviceID{})
	if err == nil && !s.sharesSite(conn.Peer().Identity) {
		err = fault.New(
			fault.Forbidden, "syncer.meetAt",
			i18n.T("syncer.otherSite", "The device at {{.address}} belongs to another site.", "address", address),
		)
	}
	if !s.recordProbe(address, c, conn, err) && conn != nil {
		_ = conn.Close() // it was only needed to identify the device
	}
}

// recordProbe records a probe's result: a failure backs the candidate off, and a success registers the device as a peer. If a session
// is still needed, it starts a link on the connection and returns true; otherwise the caller closes the connection.
func (s *Syncer) recordProbe(address string, c *candidate, conn *transport.Conn, err error) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	defer s.wakeSupervisor()
	c.busy = false
	if err != nil {
		wait := min(probeBackoffMin<<min(c.failed, 10), probeBackoffMax)
		if fault.Is(err, transport.OwnDevice) {
			wait = probeBackoffMax
		}
		c.failed++
		c.device, c.next = record.DeviceID{}, s.cfg.Wall().Add(wait)
		s.cfg.Log.Debug("no device of this site answered at a discovered address", "address", address, "error", err)
		return false
	}
	remote := conn.Peer()
	c.device, c.failed, c.next = remote.Device, 0, s.cfg.Wall().Add(probeBackoffMin)
	s.addPeerAddresses(remote.Device, remote.Role)
	p := s.peers[remote.Device]
	if p == nil || s.sessions[remote.Device] != nil || !s.needsDiscoveryLocked() {
		return false
	}
	p.Addresses = append([]string{address}, slices.DeleteFunc(slices.Clone(p.Addresses), func(a string) bool { return a == address })...)
	p.Addresses = p.Addresses[:min(len(p.Addresses), limit.AddressesMax)]
	p.Role, p.Name, p.Site, p.failedRounds, p.Reached = remote.Role, remote.Name, remote.Site(), 0, s.cfg.Wall().UTC()
	if l := s.links[remote.Device]; l != nil {
		l.cancel()
	}
	s.startLink(remote.Device, conn)
	return true
}

// sharesSite reports whether a device is one to sync with: a node, or a device that reads one of this device's sites.
func (s *Syncer) sharesSite(remote enrol.Identity) bool {
	return remote.Role == enrol.Node || slices.ContainsFunc(s.cfg.Credentials.Identity().Sites, func(site string) bool {
		return slices.Contains(remote.Sites, site)
	})
}
