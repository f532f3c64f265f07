// Package transport carries all traffic between two devices over one TLS 1.3 port per process. Both sides present certificates of the
// cluster's authority, even on loopback. ALPN names distinguish sessions, Raft and enrolment.
package transport

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
)

// The ALPN names of what a port can carry.
const (
	Session   = "holdfast-session/1"
	Raft      = "holdfast-raft/1"  // between nodes only, in a cluster that was never recovered; see RaftProtocol
	Leave     = "holdfast-leave/1" // between nodes only: one with damaged data asks to leave the Raft cluster
	Probe     = "holdfast-probe/1" // tests that a device can be reached, without starting a session
	Enrolment = enrol.Protocol     // the joining device has no certificate yet
)

// Codes of this package.
const (
	WrongPeer fault.Code = "wrong_peer" // another device answers at the address than was expected
	OwnDevice fault.Code = "own_device" // the address leads back to this device, or to a copy of its disk
)

// Peer is the device at the other end of a connection.
type Peer struct {
	enrol.Identity
	// Skew is how far the peer's clock is ahead of this device's, to the second or so.
	Skew time.Duration
	// EntryFormat is the newest Raft entry format that the peer's program reads, at least 1.
	EntryFormat uint64

	revision uint64 // of its greeting
}

// NodeCheck returns the reason not to run Raft with a node of 0.4 or earlier, or nil. Their greetings are all alike, so only the caller can
// know which release it is. A nil NodeCheck admits every node.
type NodeCheck func(enrol.Identity) error

// apply runs the check if the protocol and the peer call for it.
func (check NodeCheck) apply(protocol string, peer Peer) error {
	if check == nil || !isNodesOnly(protocol) || peer.revision > 0 {
		return nil
	}
	return check(peer.Identity)
}

// RaftProtocol returns the ALPN name for Raft in a generation of the cluster, so that members of different generations cannot even
// connect. 0 is the first generation.
func RaftProtocol(generation uint64) string {
	if generation == 0 {
		return Raft
	}
	return fmt.Sprintf("%s-%x", Raft, generation)
}

// isRaft reports whether an ALPN name is that of Raft, in any generation.
func isRaft(protocol string) bool { return protocol == Raft || strings.HasPrefix(protocol, Raft+"-") }

// isNodesOnly reports whether only nodes may use a protocol.
func isNodesOnly(protocol string) bool { return protocol == Leave || isRaft(protocol) }

// isPeerProtocol reports whether a protocol requires certificates from both sides and begins with the greeting.
func isPeerProtocol(protocol string) bool {
	return protocol == Session || protocol == Probe || isNodesOnly(protocol)
}

// verifyPeer verifies the presented certificates and returns the peer's identity. Only the first is used, because the authority is
// already known and is never taken from the wire.
func verifyPeer(credentials *enrol.Credentials, presented []*x509.Certificate) (enrol.Identity, error) {
	if len(presented) == 0 {
		return enrol.Identity{}, fault.New(
			enrol.NotEnrolled, "transport.peerOf",
			i18n.T("transport.noCertificate", "The other device presented no certificate: it has not joined this cluster."),
		)
	}
	return credentials.Verify(presented[0].Raw)
}

// dialConfig returns the TLS configuration for Dial. It checks the authority's signature and the device ID, not host names or validity
// dates.
func dialConfig(credentials *enrol.Credentials, protocol string, expect record.DeviceID) *tls.Config {
	return &tls.Config{
		MinVersion:             tls.VersionTLS13,
		NextProtos:             []string{protocol},
		InsecureSkipVerify:     true, // VerifyConnection verifies instead
		SessionTicketsDisabled: true,
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
			return credentials.Certificate(), nil
		},
		VerifyConnection: func(state tls.ConnectionState) error {
			peer, err := verifyPeer(credentials, state.PeerCertificates)
			if err != nil {
				return err
			}
			return checkExpected(peer, protocol, credentials.Device().ID(), expect)
		},
	}
}

// checkExpected rejects a peer that is this device itself, is not the expected device, or is a desktop on a protocol for nodes.
func checkExpected(peer enrol.Identity, protocol string, own, expect record.DeviceID) error {
	const op = "transport.checkExpected"
	if peer.Device == own && peer.Device != expect {
		return fault.New(
			OwnDevice,
			op,
			i18n.T(
				"transport.sameDevice",
				"This address leads back to this device. If it is another computer, its disk is a copy of this one's, and it must join again as a new device.",
			),
		)
	}
	if !expect.IsZero() && peer.Device != expect {
		return fault.New(
			WrongPeer, op,
			i18n.T(
				"transport.wrongPeer", "An unexpected device ({{.device}}) answered at this address. The address may have changed.",
				"device", peer.Name,
			),
		)
	}
	if isNodesOnly(protocol) && peer.Role != enrol.Node {
		return notANodeError(op)
	}
	return nil
}

// notANodeError returns the error for a Raft connection in which one of the two devices is a desktop instead of a node.
func notANodeError(op string) error {
	return fault.New(
		fault.Forbidden, op,
		i18n.T("transport.notANode", "Only nodes replicate the cluster's log, and one of the two devices is a desktop."),
	)
}

// wrapDialError gives a dial or handshake error a code and a user-facing message. Errors that already have a code are returned
// unchanged, and other network errors count as temporary.
func wrapDialError(err error, op, address string) error {
	var f *fault.Fault
	switch {
	case err == nil || errors.As(err, &f):
		return err
	case isProtocolNotOffered(err):
		return fault.Wrap(
			err, fault.Unavailable, op,
			i18n.T("transport.protocolNotOffered", "The device at {{.address}} does not offer the requested service.", "address", address),
		)
	case tlsAlert(err) != "":
		return fault.Wrap(
			err, enrol.NotEnrolled, op,
			i18n.T(
				"transport.certificateRefused",
				"The device at {{.address}} rejected this device's certificate: the two belong to different clusters.", "address", address,
			),
		)
	}
	return fault.Wrap(
		err, fault.Unavailable, op,
		i18n.T(
			"transport.unreachable", "The device at {{.address}} could not be reached or closed the connection. Holdfast will try again.",
			"address", address,
		),
	)
}
