package syncer

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"regexp"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
)

// peerCard is the first frame that each side sends: the sender's addresses and the other devices that it knows. It lets the desktops of
// a site find each other when no node is there to introduce them. It grants no trust. Spaces lists the unrestricted spaces that a
// node holds, because two nodes sync every space that either holds.
//
// The list of other devices is long and rarely changes. A peer that has been met before therefore gets only its digest, and the list
// follows in a second card if that differs from the digest that the peer says it last received.
type peerCard struct {
	Addresses []string         `cbor:"1,keyasint,omitempty"`
	Others    []advertisedPeer `cbor:"2,keyasint,omitempty"`
	Spaces    []record.Space   `cbor:"3,keyasint,omitempty"`
	// Digest is the digest of Others for this receiver. KnownDigest is that of the list that the sender last got from the receiver.
	Digest      []byte `cbor:"4,keyasint,omitempty"`
	KnownDigest []byte `cbor:"5,keyasint,omitempty"`
	// Complete is true if Others is included, so that no second card follows.
	Complete bool `cbor:"6,keyasint,omitempty"`
	// Version is the sender's program version. See release.OfPeer for a card without one.
	Version string `cbor:"7,keyasint,omitempty"`
	// Inactive is true if the receiver's user is inactive, so the sender accepts edits and sends nothing.
	Inactive bool `cbor:"8,keyasint,omitempty"`
	// Restricted is the sender's offer of restricted spaces; see package restricted.
	Restricted []record.Space `cbor:"9,keyasint,omitempty"`
	// Gateway is the URL at which the sender, a node, accepts tunnels.
	Gateway string `cbor:"10,keyasint,omitempty"`
	// Drill is missing only from the cards of outdated releases.
	Drill *drillCard `cbor:"15,keyasint,omitempty"`
}

type advertisedPeer struct {
	Device    record.DeviceID `cbor:"1,keyasint"`
	Role      enrol.Role      `cbor:"2,keyasint"`
	Name      string          `cbor:"3,keyasint"`
	Site      string          `cbor:"4,keyasint"`
	Addresses []string        `cbor:"5,keyasint"`
	Gateway   string          `cbor:"6,keyasint,omitempty"`
}

const (
	cardBytesMax = 64 << 10
	// othersBytesMax leaves a card room for the rest.
	othersBytesMax = 40 << 10
	othersMax      = 128
	spacesMax      = 512
	digestBytes    = 16
	// cardTimeout bounds how long a peer may take to send its card.
	cardTimeout = 10 * time.Second
	// recentExchange is how recently a device must have synced to be listed before those that have not been heard from.
	recentExchange = 30 * 24 * time.Hour
)

// buildCard builds the complete peer card, the first frame of a connection, for a peer: this device's addresses and version and the
// other devices that it knows, halving that list until it fits. Only between two nodes does it list spaces.
func (s *Syncer) buildCard(to enrol.Identity) (peerCard, error) {
	c := peerCard{Addresses: s.cfg.Addresses(), Complete: true, Version: s.cfg.Version, Gateway: s.cfg.Gateway}
	c.Addresses = c.Addresses[:min(len(c.Addresses), limit.AddressesMax)]
	if to.Role == enrol.Node && s.cfg.Credentials.Identity().Role == enrol.Node {
		c.Spaces = slices.DeleteFunc(s.cfg.Store.Spaces(), record.Space.IsRestricted)
		c.Spaces = c.Spaces[:min(len(c.Spaces), spacesMax)]
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	c.Others = s.peersToAdvertise(to)
	for {
		raw, err := record.Encode(c.Others)
		if err != nil {
			return c, err
		}
		if len(raw) <= othersBytesMax {
			sum := sha256.Sum256(raw)
			c.Digest = sum[:digestBytes]
			break
		}
		c.Others = c.Others[:len(c.Others)/2]
	}
	if p := s.peers[to.Device]; p != nil {
		c.KnownDigest = p.CardDigest
	}
	return c, nil
}

// peersToAdvertise returns the devices to list for a peer: nodes, and desktops of the sites that it reads. The selection is stable
// while the devices stay the same. If not all fit, each peer gets a different subset, so that together they know all. The caller holds
// mu.
func (s *Syncer) peersToAdvertise(to enrol.Identity) []advertisedPeer {
	type ranked struct {
		*peer
		rank [sha256.Size]byte
	}
	var all []ranked
	since := s.cfg.Wall().Add(-recentExchange)
	for device, p := range s.peers {
		if !s.mayAdvertise(p, to) {
			continue
		}
		candidate := ranked{peer: p, rank: sha256.Sum256(slices.Concat(to.Device[:], device[:]))}
		switch { // the first byte is the priority
		case p.Role == enrol.Node:
			candidate.rank[0] = 0
		case p.Exchanged.After(since):
			candidate.rank[0] = 1
		default:
			candidate.rank[0] = 2
		}
		all = append(all, candidate)
	}
	slices.SortFunc(all, func(a, b ranked) int { return bytes.Compare(a.rank[:], b.rank[:]) })
	var others []advertisedPeer
	for _, p := range all[:min(len(all), othersMax)] {
		others = append(others, p.advertised())
	}
	return others
}

// mayAdvertise reports whether the device to may be told the addresses of another peer p: p is a node or a desktop of a site that the
// device reads, has an address, is neither provisional nor revoked, and has no inactive user. The caller holds mu.
func (s *Syncer) mayAdvertise(p *peer, to enrol.Identity) bool {
	wanted := p.Role == enrol.Node || to.MayRead(record.SiteSpace(p.Site))
	return wanted && p.Device != to.Device && !p.Provisional && len(p.Addresses) > 0 && !s.cfg.Credentials.Revoked(p.Device)
}

// advertised returns what other devices are told about a peer: its id, role, name, site, gateway and a copy of its first three addresses.
func (p *peer) advertised() advertisedPeer {
	return advertisedPeer{p.Device, p.Role, p.Name, p.Site, slices.Clone(p.Addresses[:min(len(p.Addresses), 3)]), p.Gateway}
}

// abbreviateCard shortens the peer card for a device by omitting the list of other known devices, leaving only that list's hash. It
// returns c unchanged at the first meeting, when the list is certain to be needed.
func (s *Syncer) abbreviateCard(to record.DeviceID, c peerCard) peerCard {
	s.mu.Lock()
	defer s.mu.Unlock()
	if p := s.peers[to]; p != nil && p.CardDigest != nil {
		c.Others, c.Complete = nil, false
	}
	return c
}

// needsSecondCard reports whether the list of other devices must follow in a second card: c has only its digest, and that differs from
// knownDigest, the digest of the list that the receiver already has.
func (c *peerCard) needsSecondCard(knownDigest []byte) bool {
	return len(c.Digest) > 0 && !c.Complete && !bytes.Equal(c.Digest, knownDigest)
}

// decodeCard decodes a peer's card. One larger than cardBytesMax is fault.Invalid.
func decodeCard(raw []byte) (peerCard, error) {
	var c peerCard
	if len(raw) > cardBytesMax {
		return c, fault.New(
			fault.Invalid, "syncer.decodeCard",
			i18n.T("syncer.cardTooLarge", "The other device sent more data than the sync protocol allows. Nothing was synced."),
		)
	}
	return c, record.Decode(raw, &c)
}

// applyCards records the addresses, devices and version in a peer's cards and returns the spaces that they list. others comes from the
// second card if there was one.
func (s *Syncer) applyCards(from enrol.Identity, c *peerCard, others []advertisedPeer) []record.Space {
	s.mu.Lock()
	defer s.mu.Unlock()
	own := c.Addresses[:min(len(c.Addresses), limit.AddressesMax)]
	s.addPeerAddresses(from.Device, from.Role)
	if p := s.peers[from.Device]; p != nil {
		p.ownAddresses, p.version, p.hasSentCard = slices.Clone(own), c.Version, true
		if len(p.Addresses) > 0 && slices.Contains(own, p.Addresses[0]) { // still valid, and it may be the one that worked
			own = slices.Concat(p.Addresses[:1], own)
		}
		p.hasMoved = s.preferAddresses(p, own) || p.hasMoved
		if from.Role == enrol.Node {
			s.setGateway(p, c.Gateway, from.Device)
		}
	}
	for _, o := range others[:min(len(others), othersMax)] {
		// A card's list may be older than what is known here, so only an unknown first address counts as a move.
		p := s.peers[o.Device]
		s.applyAdvertised(from, o, p == nil || len(o.Addresses) > 0 && !slices.Contains(p.Addresses, o.Addresses[0]))
	}
	if p := s.peers[from.Device]; p != nil && len(c.Digest) == digestBytes {
		p.CardDigest = c.Digest
	}
	return c.Spaces[:min(len(c.Spaces), spacesMax)]
}

// applyAdvertised records the name, site and addresses that the device from reports about another device. If a node has news (isNews) about
// a desktop that is not connected here, those addresses are dialled first and announced in turn. All others are only appended. The caller
// holds mu.
func (s *Syncer) applyAdvertised(from enrol.Identity, o advertisedPeer, isNews bool) {
	s.addPeerAddresses(o.Device, o.Role)
	p := s.peers[o.Device]
	if p == nil {
		return
	}
	// A device that was reached has shown its certificate, which is more reliable. An invite lists devices without their sites.
	if p.Reached.IsZero() && p.Site == "" && len(o.Name) <= limit.NameBytesMax && len(o.Site) <= limit.NameBytesMax {
		p.Name, p.Site = cmp.Or(o.Name, p.Name), o.Site
	}
	// Only a node may name a URL to contact. One that does not know the URL must not erase it.
	if from.Role == enrol.Node && o.Gateway != "" && s.sessions[o.Device] == nil {
		s.setGateway(p, o.Gateway, from.Device)
	}
	addresses := o.Addresses[:min(len(o.Addresses), limit.AddressesMax)]
	if !isNews || from.Role != enrol.Node || p.Role == enrol.Node || s.sessions[o.Device] != nil {
		s.addPeerAddresses(o.Device, o.Role, addresses...)
	} else if s.preferAddresses(p, addresses) {
		p.ownAddresses = nil
		s.announce(p, from.Device)
	}
}

var versionPattern = regexp.MustCompile(`^[0-9][0-9A-Za-z.+-]{0,63}$`)

// VersionOf returns the version that a device reported at its last session in this run, or "" if it reported none that begins with a
// digit.
func (s *Syncer) VersionOf(device record.DeviceID) string {
	if device == s.cfg.Credentials.Identity().Device {
		return versionPattern.FindString(s.cfg.Version)
	}
	version, _ := s.StatedVersion(device)
	return version
}

// StatedVersion returns the version in a peer's last card, and whether it has sent one in this run.
func (s *Syncer) StatedVersion(device record.DeviceID) (version string, hasSentCard bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if p := s.peers[device]; p != nil {
		return p.version, p.hasSentCard
	}
	return "", false
}
