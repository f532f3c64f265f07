package transport

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"strings"

	"holdfast/backend/core/limit"
	"holdfast/sync/release"
	"holdfast/sync/tunnel"
)

// CheckIssuerRelease fails with release.Outdated if the named device, which has just answered an enrolment at address, is too old to sync
// with. An enrolment states no version, but probes and gateways exist only since release.Oldest.
func CheckIssuerRelease(ctx context.Context, address, name string) error {
	if tunnel.IsURL(address) {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, limit.HandshakeTime)
	defer cancel()
	// Only the choice of the protocol matters, and nothing is sent on the connection.
	dialer := tls.Dialer{Config: &tls.Config{MinVersion: tls.VersionTLS13, NextProtos: []string{Probe}, InsecureSkipVerify: true}}
	conn, err := dialer.DialContext(ctx, "tcp", address)
	if err == nil {
		_ = conn.Close() // The device has refused the missing certificate by now.
	}
	if isProtocolNotOffered(err) {
		return release.Refusal("transport.CheckIssuerRelease", name)
	}
	return nil
}

// tlsAlert returns the text of the TLS alert with which the peer ended a handshake, or "". crypto/tls exports no type for it.
func tlsAlert(err error) string {
	if refused, found := errors.AsType[*net.OpError](err); found && refused.Op == "remote error" {
		return refused.Err.Error()
	}
	return ""
}

func isProtocolNotOffered(err error) bool {
	return strings.HasSuffix(tlsAlert(err), "no application protocol")
}
