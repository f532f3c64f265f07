package transport

import (
	"context"
	"crypto/tls"
	"net"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/tunnel"
)

// Conn is a connection to an authenticated device.
type Conn struct {
	*tls.Conn
	peer     Peer
	protocol string
}

// Peer returns the device at the other end.
func (c *Conn) Peer() Peer { return c.peer }

// Protocol returns the ALPN name that both sides agreed on.
func (c *Conn) Protocol() string { return c.protocol }

// Dialer connects to other devices. It is safe for concurrent use.
type Dialer struct {
	Credentials *enrol.Credentials
	Wall        clock.Wall
	EntryFormat uint64 // the newest format of the cluster's log that this program reads; 0: the first
	CheckNode   NodeCheck
	// Connect opens the connection below TLS; nil is TCP.
	Connect func(ctx context.Context, address string) (net.Conn, error)
	// Tunnel reaches the addresses that are URLs of gateways. It may be nil.
	Tunnel *tunnel.Client
}

// Dial connects to address for a peer protocol. The peer must be the expected device, or any of the cluster when none is named.
// ctx and timeouts bound the dialling, not the connection. Errors: fault.Unavailable (may work later), WrongPeer, OwnDevice,
// fault.ClockSkewed, and enrol's NotEnrolled, OtherCluster, DeviceRevoked and CertificateExpired.
func (d *Dialer) Dial(ctx context.Context, address, protocol string, expect record.DeviceID) (*Conn, error) {
	if isNodesOnly(protocol) && d.Credentials.Identity().Role != enrol.Node {
		return nil, notANodeError("transport.Dial")
	}
	raw, err := d.connect(ctx, address)
	if err != nil {
		return nil, wrapDialError(err, "transport.Dial", address)
	}
	conn, err := d.handshake(ctx, raw, protocol, expect)
	if err != nil {
		raw.Close()
		return nil, wrapDialError(err, "transport.Dial", address)
	}
	return conn, nil
}

// connect opens the connection below TLS: a tunnel to a URL, or else with Connect if it is set and otherwise over TCP.
func (d *Dialer) connect(ctx context.Context, address string) (net.Conn, error) {
	if d.Tunnel != nil && tunnel.IsURL(address) {
		return d.Tunnel.Dial(ctx, address)
	}
	ctx, cancel := context.WithTimeout(ctx, limit.HandshakeTime)
	defer cancel()
	if d.Connect != nil {
		return d.Connect(ctx, address)
	}
	return new(net.Dialer).DialContext(ctx, "tcp", address)
}

// handshake performs the TLS handshake and the greeting on a dialled connection.
func (d *Dialer) handshake(ctx context.Context, raw net.Conn, protocol string, expect record.DeviceID) (*Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, limit.HandshakeTime)
	defer cancel()
	defer interruptOnCancel(ctx, raw)()
	own := handshakeClock{d.Wall, d.Wall()}
	secured := tls.Client(raw, dialConfig(d.Credentials, protocol, expect))
	if err := secured.HandshakeContext(ctx); err != nil {
		return nil, err
	}
	peer, err := greetPeer(secured, d.Credentials, own, d.EntryFormat)
	if err == nil {
		err = d.CheckNode.apply(protocol, peer)
	}
	if err != nil {
		return nil, err
	}
	return &Conn{Conn: secured, peer: peer, protocol: protocol}, nil
}

// greetPeer exchanges greetings with a peer whose certificate the TLS handshake has verified, and returns the peer. It fails if the
// clocks differ too much or either side rejects the other, as when it is revoked or expired. entryFormat, the newest Raft entry format
// that this program reads, is only announced to the peer.
func greetPeer(secured *tls.Conn, credentials *enrol.Credentials, own handshakeClock, entryFormat uint64) (Peer, error) {
	identity, err := verifyPeer(credentials, secured.ConnectionState().PeerCertificates)
	if err != nil {
		return Peer{}, err
	}
	return greet(secured, identity, own, entryFormat, checkPeerAllowed(credentials, identity, own.wall()))
}

// interruptOnCancel makes blocked calls on conn fail when ctx ends. The returned function undoes that and clears the deadline.
func interruptOnCancel(ctx context.Context, conn net.Conn) (undo func()) {
	ended := make(chan struct{})
	stop := context.AfterFunc(ctx, func() {
		defer close(ended)
		conn.SetDeadline(time.Unix(1, 0))
	})
	return func() {
		if !stop() {
			<-ended
		}
		conn.SetDeadline(time.Time{})
	}
}
