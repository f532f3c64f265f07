package transport

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"net"
	"runtime"
	"slices"
	"sync"
	"syscall"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
)

// Config is what a Listener needs.
type Config struct {
	Addresses   []string     // "host:port" each; port 0: any free one; host "": all interfaces
	Socket      net.Listener // an already open socket, listed before those of Addresses and owned by Listen; may be nil
	Protocols   []string     // the ALPN names to offer, most preferred first
	Credentials *enrol.Credentials
	Wall        clock.Wall
	Log         *slog.Logger
	EntryFormat uint64 // the newest format of the cluster's log that this program reads; 0: the first
	CheckNode   NodeCheck

	ConnectionsMax int           // 0: limit.ConnectionsMax
	HandshakesMax  int           // 0: limit.HandshakesMax; one remote host gets a quarter of them
	HandshakeTime  time.Duration // 0: limit.HandshakeTime
}

// validateAndSetDefaults fails with fault.Invalid without an address or socket, a protocol and credentials, and fills in the default
// limits.
func (c *Config) validateAndSetDefaults() error {
	if len(c.Addresses) == 0 && c.Socket == nil || len(c.Protocols) == 0 || c.Credentials == nil {
		return fault.New(
			fault.Invalid, "transport.Listen",
			i18n.T("transport.incompleteConfig", "A listener needs an address, a protocol and this device's certificate."),
		)
	}
	c.ConnectionsMax = cmp.Or(c.ConnectionsMax, limit.ConnectionsMax)
	c.HandshakesMax = cmp.Or(c.HandshakesMax, limit.HandshakesMax)
	c.HandshakeTime = cmp.Or(c.HandshakeTime, limit.HandshakeTime)
	return nil
}

// Listener is one process's port, on one address or several.
type Listener struct {
	config    Config
	sockets   []net.Listener
	protocols map[string]*protocolListener
	limiter   *connLimiter
	tunnels   *connLimiter // see ServeTunnel
	cancel    context.CancelFunc
	running   sync.WaitGroup
}

// Listen opens the port and serves it until Close or the end of ctx. Connections are handed out by the listeners that Protocol returns,
// and are closed if none accepts them within the handshake time. Errors: fault.PortInUse, fault.Forbidden (a privileged port),
// fault.Invalid.
func Listen(ctx context.Context, c Config) (*Listener, error) {
	if err := c.validateAndSetDefaults(); err != nil {
		return nil, err
	}
	l := &Listener{config: c, limiter: newConnLimiter(c.ConnectionsMax, c.HandshakesMax), protocols: map[string]*protocolListener{}}
	l.tunnels = newConnLimiter(c.ConnectionsMax, tunnelHandshakesFactor*c.HandshakesMax)
	if c.Socket != nil {
		l.sockets = append(l.sockets, c.Socket)
	}
	for _, address := range c.Addresses {
		socket, err := new(net.ListenConfig).Listen(ctx, "tcp", address)
		if err != nil {
			l.closeSockets()
			return nil, wrapListenError(err, address)
		}
		l.sockets = append(l.sockets, socket)
	}
	for _, protocol := range c.Protocols {
		l.protocols[protocol] = newProtocolListener(l.sockets[0].Addr())
	}
	ctx, l.cancel = context.WithCancel(ctx)
	for _, socket := range l.sockets {
		l.running.Go(func() { l.acceptLoop(ctx, socket) })
	}
	l.running.Go(func() {
		<-ctx.Done()
		l.shutDown()
	})
	return l, nil
}

// Protocol returns the listener of an offered protocol, or nil for any other. Connections of peer protocols are *Conn and the
// others *tls.Conn. Closing it stops offering that protocol only.
func (l *Listener) Protocol(name string) net.Listener {
	if d := l.protocols[name]; d != nil {
		return d
	}
	return nil
}

// Addresses returns the addresses that the port listens on, with the actual port numbers.
func (l *Listener) Addresses() []string {
	addresses := make([]string, len(l.sockets))
	for i, socket := range l.sockets {
		addresses[i] = socket.Addr().String()
	}
	return addresses
}

// Connected returns the devices with incoming connections, in no particular order.
func (l *Listener) Connected() []record.DeviceID {
	all := l.limiter.devices()
	return append(all, slices.DeleteFunc(l.tunnels.devices(), func(d record.DeviceID) bool { return slices.Contains(all, d) })...)
}

// Drop closes the incoming connections of a device, as when it is revoked.
func (l *Listener) Drop(device record.DeviceID) {
	l.limiter.closeDevice(device)
	l.tunnels.closeDevice(device)
}

// Close stops listening, closes every incoming connection and waits for the listener's goroutines.
func (l *Listener) Close() error {
	l.cancel()
	l.running.Wait()
	return nil
}

// shutDown closes the sockets, the protocols' listeners and all incoming connections.
func (l *Listener) shutDown() {
	l.closeSockets()
	for _, d := range l.protocols {
		d.Close()
	}
	l.limiter.closeAll()
	l.tunnels.closeAll()
}

// closeSockets closes the listening sockets. Accepted connections stay open.
func (l *Listener) closeSockets() {
	for _, socket := range l.sockets {
		socket.Close()
	}
}

const acceptPause = 100 * time.Millisecond // after a failure such as too many open files

// acceptLoop accepts a socket's connections and handles each in its own goroutine, until the socket is closed or ctx ends. It closes
// connections beyond the limits, and pauses after a failed accept.
func (l *Listener) acceptLoop(ctx context.Context, socket net.Listener) {
	for {
		raw, err := socket.Accept()
		if errors.Is(err, net.ErrClosed) || ctx.Err() != nil {
			if err == nil {
				raw.Close()
			}
			return
		}
		if err != nil {
			l.config.Log.Warn("a connection could not be accepted", "error", err)
			wakeup.Sleep(ctx, acceptPause)
			continue
		}
		tracked, err := l.limiter.admit(raw)
		if err != nil {
			l.config.Log.Info("a connection was rejected", "remote", raw.RemoteAddr(), "error", err)
			raw.Close()
			continue
		}
		l.running.Go(func() { l.handleConn(ctx, tracked) })
	}
}

// handleConn performs the handshake of a new connection and hands it to its protocol's listener.
func (l *Listener) handleConn(ctx context.Context, tracked *trackedConn) {
	ctx, cancel := context.WithTimeout(ctx, l.config.HandshakeTime)
	defer cancel()
	conn, protocol, err := l.handshake(ctx, tracked)
	if err == nil {
		err = l.protocols[protocol].offer(ctx, conn)
	}
	if err != nil {
		l.config.Log.Info("a connection ended during its handshake", "remote", tracked.RemoteAddr(), "error", err)
		tracked.Close()
	}
}

// handshake performs the server's TLS handshake and returns the connection with its protocol. For a peer protocol it also exchanges
// greetings and returns a *Conn. It tells the limiter which device, if any, has connected.
func (l *Listener) handshake(ctx context.Context, tracked *trackedConn) (net.Conn, string, error) {
	defer interruptOnCancel(ctx, tracked)()
	own := handshakeClock{l.config.Wall, l.config.Wall()}
	configFor := func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		return l.configFor(hello, tracked.limiter == l.tunnels)
	}
	secured := tls.Server(tracked, &tls.Config{MinVersion: tls.VersionTLS13, GetConfigForClient: configFor})
	if err := secured.HandshakeContext(ctx); err != nil {
		return nil, "", err
	}
	protocol := secured.ConnectionState().NegotiatedProtocol
	if protocol == "" { // TLS lets a client without ALPN pass
		return nil, "", errors.New("the client named no protocol")
	}
	if !isPeerProtocol(protocol) {
		return secured, protocol, tracked.identify(record.DeviceID{})
	}
	peer, err := greetPeer(secured, l.config.Credentials, own, l.config.EntryFormat)
	if err == nil {
		err = l.config.CheckNode.apply(protocol, peer)
	}
	if err != nil {
		return nil, "", err
	}
	return &Conn{Conn: secured, peer: peer, protocol: protocol}, protocol, tracked.identify(peer.Device)
}

// configFor selects one protocol for a client, and with it the certificate requirements, so that a client cannot combine one protocol
// with another's requirements.
func (l *Listener) configFor(hello *tls.ClientHelloInfo, isTunnel bool) (*tls.Config, error) {
	for _, protocol := range l.config.Protocols {
		if isTunnel && protocol != Session && protocol != Enrolment {
			continue
		}
		if slices.Contains(hello.SupportedProtos, protocol) && l.protocols[protocol].isOpen() {
			return l.serverConfig(protocol, []string{protocol}), nil
		}
	}
	// TLS itself answers with the alert for "no protocol in common".
	return l.serverConfig(Session, []string{"none of those"}), nil
}

// serverConfig returns the TLS configuration for a protocol, offering the ALPN names. Peer protocols require a certificate of the
// cluster, and enrolment needs none.
func (l *Listener) serverConfig(protocol string, names []string) *tls.Config {
	credentials := l.config.Credentials
	config := &tls.Config{
		MinVersion:             tls.VersionTLS13,
		NextProtos:             names,
		SessionTicketsDisabled: true,
		GetCertificate:         func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return credentials.Certificate(), nil },
	}
	if isPeerProtocol(protocol) {
		config.ClientAuth = tls.RequireAnyClientCert
		config.VerifyConnection = func(state tls.ConnectionState) error {
			peer, err := verifyPeer(credentials, state.PeerCertificates)
			if err != nil {
				return err
			}
			return checkExpected(peer, protocol, credentials.Device().ID(), record.DeviceID{})
		}
	}
	return config
}

// IsAddressInUse reports whether listening failed because the port is taken. Windows never returns syscall.EADDRINUSE.
func IsAddressInUse(err error) bool {
	const windowsInUse = syscall.Errno(10048)
	return errors.Is(err, syscall.EADDRINUSE) || errors.Is(err, windowsInUse)
}

// wrapListenError gives a failure to listen a user-facing message and the code fault.PortInUse, fault.Forbidden or, for any other
// cause, fault.Invalid.
func wrapListenError(err error, address string) error {
	const op = "transport.Listen"
	const windowsForbidden = syscall.Errno(10013)
	var number syscall.Errno
	onWindows := runtime.GOOS == "windows" && errors.As(err, &number)
	switch {
	case IsAddressInUse(err):
		return fault.Wrap(
			err,
			fault.PortInUse,
			op,
			i18n.T(
				"transport.portInUse",
				"Another program is already listening on {{.address}}. Stop it, or choose another port: with --peers for holdfast serve, or with --listen for holdfast node.",
				"address", address,
			),
		)
	case errors.Is(err, syscall.EACCES), onWindows && number == windowsForbidden:
		return fault.Wrap(
			err, fault.Forbidden, op,
			i18n.T(
				"transport.portForbidden", "This user may not listen on {{.address}}. Choose a port above 1023 with --listen.", "address",
				address,
			),
		)
	}
	return fault.Wrap(
		err, fault.Invalid, op,
		i18n.T(
			"transport.listenFailed", "Holdfast cannot listen on {{.address}}. Check that the address belongs to this computer.", "address",
			address,
		),
	)
}
