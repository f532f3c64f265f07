package syncer

import (
	"bytes"
	"cmp"
	"context"
	"net"
	"slices"
	"time"

	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/transport"
	"holdfast/sync/tunnel"
)

// peer is a device that this one may sync with. Nothing here grants trust: whoever answers must present its certificate.
type peer struct {
	Device    record.DeviceID `cbor:"1,keyasint"`
	Role      enrol.Role      `cbor:"2,keyasint"`
	Name      string          `cbor:"3,keyasint"`
	Site      string          `cbor:"4,keyasint"`
	Person    record.ID       `cbor:"5,keyasint"`
	Addresses []string        `cbor:"6,keyasint"` // in dialling order: the one that last worked or was last stated first
	Reached   time.Time       `cbor:"7,keyasint"` // when an address last worked
	Exchanged time.Time       `cbor:"8,keyasint"` // when something was last exchanged
	// HasOldAddress is true if this device has moved since the two last met, so the peer only knows its old address.
	HasOldAddress bool `cbor:"9,keyasint,omitempty"`
	// CardDigest is the digest of the list that the peer last sent, all of which is known here. Stored lists may have the retired keys 10
	// and 11.
	CardDigest []byte `cbor:"15,keyasint,omitempty"`
	// Provisional is true if its last certificate was. It is then not advertised, because its admission may still be refused.
	Provisional bool `cbor:"12,keyasint,omitempty"`
	// Gateway is the URL at which a node accepts tunnels. UsedGateway is true if the node was last reached there.
	Gateway     string `cbor:"13,keyasint,omitempty"`
	UsedGateway bool   `cbor:"14,keyasint,omitempty"`

	version      string // of its program
	hasSentCard  bool   // in this run
	lastError    *PeerError
	mismatches   int // see PeerStatus.HistoryMismatches
	covered      bool
	received     uint64
	transferred  uint64       // data messages of the last session, in both directions
	failedRounds int          // how often attemptsPerRound dials in a row have failed
	ownAddresses []string     // the addresses in its own last card
	stalledAt    time.Time    // when edits last waited too long for a decision through it
	hasMoved     bool         // its own card changed Addresses, which is not announced yet
	announcement announcement // the latest about it in this run

	restricted     []record.Space // the restricted spaces of the last session
	hasOtherSpaces bool           // they differ from those of the session before
	isReconnecting bool           // the last session ended normally, and the next one is expected at once
}

const (
	peersName     = "syncer/peers"
	addressesName = "syncer/addresses"
	// peersMax bounds the remembered peers, and savedMax the bytes of the stored list, which must fit into a named value of the store.
	peersMax = 4096
	savedMax = 60 << 10
)

// loadPeers loads the peers of earlier runs and those listed in the membership, then checks whether this device's addresses have
// changed. A read error is only logged.
func (s *Syncer) loadPeers() {
	raw, err := s.cfg.Store.Meta(peersName)
	var stored []*peer
	if err == nil && raw != nil {
		err = record.Decode(raw, &stored)
	}
	if err != nil {
		s.cfg.Log.Warn("the list of known peers could not be read; it will be rebuilt", "error", err)
	}
	for _, p := range stored {
		if p != nil && len(s.peers) < peersMax {
			s.peers[p.Device] = p
		}
	}
	for _, p := range s.cfg.Credentials.Membership().Peers {
		known := s.peers[p.Device]
		s.addPeerAddresses(p.Device, p.Role, p.Addresses...)
		if known == nil && s.peers[p.Device] != nil {
			s.peers[p.Device].Name = p.Name
			if _, gateways := tunnel.Split(p.Addresses); len(gateways) > 0 {
				s.peers[p.Device].Gateway = gateways[0]
			}
		}
	}
	s.unsaved = false
	s.detectAddressChange()
}

// detectAddressChange compares this device's addresses with those of its last run. If they differ, it stores the new ones and, unless
// this is the first run, marks all peers as knowing only the old ones.
func (s *Syncer) detectAddressChange() {
	now := s.cfg.Addresses()
	raw, err := s.cfg.Store.Meta(addressesName)
	var before []string
	if err == nil && raw != nil {
		err = record.Decode(raw, &before)
	}
	if err != nil {
		s.cfg.Log.Warn("this device's previous addresses could not be read", "error", err)
	}
	if slices.Equal(before, now) {
		return
	}
	for _, p := range s.peers {
		if raw != nil {
			p.HasOldAddress, s.unsaved = true, true
		}
	}
	if raw, err = record.Encode(now); err == nil {
		err = s.cfg.Store.SetMeta(s.lifetime, addressesName, raw)
	}
	if err != nil {
		s.cfg.Log.Warn("this device's addresses could not be stored", "error", err)
	}
}

// savePeers stores as many peers as fit: nodes first, then the most recently reached.
func (s *Syncer) savePeers(ctx context.Context) error {
	s.mu.Lock()
	var all []peer
	for _, p := range s.peers {
		copied := *p
		copied.Addresses = slices.Clone(p.Addresses)
		all = append(all, copied)
	}
	s.unsaved = false
	s.mu.Unlock()
	slices.SortFunc(all, func(a, b peer) int {
		if (a.Role == enrol.Node) != (b.Role == enrol.Node) {
			if a.Role == enrol.Node {
				return -1
			}
			return 1
		}
		return cmp.Or(b.Reached.Compare(a.Reached), bytes.Compare(a.Device[:], b.Device[:]))
	})
	for {
		raw, err := record.Encode(all)
		if err != nil {
			return err
		}
		if len(raw) <= savedMax {
			return s.cfg.Store.SetMeta(ctx, peersName, raw)
		}
		all = all[:len(all)*savedMax/len(raw)]
		for i := range all {
			all[i].CardDigest = nil // the omitted peers must be advertised to this device again
		}
	}
}

// displayAddress returns the address to show for a peer: one that it stated itself, or else the one that is dialled first.
func (p *peer) displayAddress() string {
	if len(p.Addresses) == 0 {
		return ""
	}
	index := slices.IndexFunc(p.Addresses, func(address string) bool { return slices.Contains(p.ownAddresses, address) })
	return p.Addresses[max(index, 0)]
}

// addPeerAddresses adds a device to the peers, unless it is this one or the list is full, and appends its new, well-formed addresses. At
// limit.AddressesMax, a new address replaces the last one. A new address also resets the peer's count of failed dials. The caller holds mu
// or has exclusive access.
func (s *Syncer) addPeerAddresses(device record.DeviceID, role enrol.Role, addresses ...string) {
	if device == s.cfg.Credentials.Identity().Device || device.IsZero() {
		return
	}
	p := s.peers[device]
	if p == nil {
		if len(s.peers) >= peersMax {
			return
		}
		p = &peer{Device: device, Role: role}
		s.peers[device] = p
	}
	for _, address := range addresses {
		if !isValidAddress(address) || slices.Contains(p.Addresses, address) {
			continue
		}
		if len(p.Addresses) >= limit.AddressesMax {
			p.Addresses = p.Addresses[:limit.AddressesMax-1]
		}
		p.Addresses = append(p.Addresses, address)
		p.failedRounds = 0
		s.unsaved = true
	}
}

// isValidAddress reports whether an address has the form "host:port" and is within limit.AddressBytesMax.
func isValidAddress(address string) bool {
	_, _, err := net.SplitHostPort(address)
	return err == nil && !tunnel.IsURL(address) && len(address) <= limit.AddressBytesMax
}

// preferAddresses puts the well-formed addresses of latest before a peer's others, and reports whether that changed the list. The
// former first address is never dropped, because it may be the only one that works from here. The caller holds mu.
func (s *Syncer) preferAddresses(p *peer, latest []string) bool {
	var ordered []string
	for _, address := range slices.Concat(latest, p.Addresses) {
		if len(ordered) < limit.AddressesMax && isValidAddress(address) && !slices.Contains(ordered, address) {
			ordered = append(ordered, address)
		}
	}
	if len(ordered) == limit.AddressesMax && len(p.Addresses) > 0 && !slices.Contains(ordered, p.Addresses[0]) {
		ordered[len(ordered)-1] = p.Addresses[0]
	}
	if slices.Equal(ordered, p.Addresses) {
		return false
	}
	p.Addresses, p.failedRounds, s.unsaved = ordered, 0, true
	return true
}

// recordVerifiedPeer adds or updates a peer with the details from its certificate, clears its failures and returns it. The address at
// which it was reached ("" for an incoming connection) becomes the first to dial. The caller holds mu.
func (s *Syncer) recordVerifiedPeer(remote transport.Peer, address string) *peer {
	s.evictUnverifiedPeer(remote.Device)
	s.addPeerAddresses(remote.Device, remote.Role)
	p := s.peers[remote.Device]
	if p == nil {
		return &peer{Device: remote.Device}
	}
	p.Role, p.Name, p.Site, p.Person = remote.Role, remote.Name, remote.Site(), remote.Person
	p.lastError, p.HasOldAddress, p.failedRounds = nil, false, 0
	p.Provisional = remote.IsProvisional()
	s.unsaved = true
	if address != "" {
		p.UsedGateway, p.Reached = tunnel.IsURL(address), s.cfg.Wall().UTC()
	}
	if address != "" && !p.UsedGateway {
		p.Addresses = slices.Insert(slices.DeleteFunc(p.Addresses, func(a string) bool { return a == address }), 0, address)
		p.Addresses = p.Addresses[:min(len(p.Addresses), limit.AddressesMax)]
	}
	return p
}

// evictUnverifiedPeer makes room in a full list for a new device that presented its certificate. It drops one peer that this device has
// never met and knows only from other devices' lists, which anybody can invent.
func (s *Syncer) evictUnverifiedPeer(newcomer record.DeviceID) {
	if len(s.peers) < peersMax || s.peers[newcomer] != nil {
		return
	}
	for device, p := range s.peers {
		if p.Reached.IsZero() && p.Exchanged.IsZero() && s.sessions[device] == nil {
			delete(s.peers, device)
			return
		}
	}
}

// KnownPeers returns the devices with a known address, nodes first, except revoked ones and those of inactive users. A joining device gets
// this list.
func (s *Syncer) KnownPeers() []enrol.Peer {
	s.mu.Lock()
	defer s.mu.Unlock()
	var all []enrol.Peer
	for _, p := range s.peers {
		if len(p.Addresses) > 0 && !s.cfg.Credentials.Revoked(p.Device) {
			all = append(all, enrol.Peer{Device: p.Device, Role: p.Role, Name: p.Name, Addresses: slices.Clone(p.Addresses)})
		}
	}
	slices.SortFunc(all, func(a, b enrol.Peer) int {
		if (a.Role == enrol.Node) != (b.Role == enrol.Node) {
			if a.Role == enrol.Node {
				return -1
			}
			return 1
		}
		return bytes.Compare(a.Device[:], b.Device[:])
	})
	return all
}
