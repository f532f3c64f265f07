package transport_test

import (
	"crypto/tls"
	"errors"
	"io"
	"net"
	"os"
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/sync/enrol/enroltest"
	"holdfast/sync/transport"
)

// waitClosed waits until the other side closes a connection. It returns false if data arrives instead.
func waitClosed(t testing.TB, conn net.Conn) bool {
	t.Helper()
	conn.SetReadDeadline(time.Now().Add(20 * time.Second))
	n, err := conn.Read(make([]byte, 1))
	if errors.Is(err, os.ErrDeadlineExceeded) {
		t.Fatal("the connection was left open")
	}
	return n == 0 && err != nil
}

func dialTCP(t testing.TB, address string) net.Conn {
	t.Helper()
	conn, err := net.Dial("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	return conn
}

func TestUnauthenticatedClientsGetNothing(t *testing.T) {
	cluster := enroltest.New(t)
	node, desktop := cluster.Node(t, "node", "LYO"), cluster.Desktop(t, "laptop", "LYO")
	l := listen(t, node, nil)
	sessions, logs := echo(t, l, transport.Session), echo(t, l, transport.Raft)
	for name, config := range map[string]*tls.Config{
		"no certificate": {NextProtos: []string{transport.Session}},
		"TLS 1.2": {
			NextProtos: []string{transport.Session}, MaxVersion: tls.VersionTLS12, Certificates: []tls.Certificate{*desktop.Certificate()},
		},
		"enrolment's laxness, a session's name": {NextProtos: []string{transport.Enrolment, transport.Session}},
		"a desktop in the log": {
			NextProtos: []string{transport.Raft}, Certificates: []tls.Certificate{*desktop.Certificate()},
		},
		"somebody else's certificate": {
			NextProtos:   []string{transport.Session},
			Certificates: []tls.Certificate{{Certificate: node.Certificate().Certificate, PrivateKey: desktop.Certificate().PrivateKey}},
		},
		"the authority's name on its own": {
			NextProtos: []string{transport.Session},
			Certificates: []tls.Certificate{{
				Certificate: [][]byte{cluster.Authority.Certificate()}, PrivateKey: desktop.Certificate().PrivateKey,
			}},
		},
		"no protocol": {Certificates: []tls.Certificate{*desktop.Certificate()}},
		"unknown protocol": {
			NextProtos: []string{"holdfast-session/9"}, Certificates: []tls.Certificate{*desktop.Certificate()},
		},
	} {
		t.Run(name, func(t *testing.T) {
			config.InsecureSkipVerify = true
			conn := tls.Client(dialTCP(t, l.Addresses()[0]), config)
			if err := conn.HandshakeContext(t.Context()); err == nil && !waitClosed(t, conn) {
				t.Fatal("the stranger was answered")
			}
		})
	}
	plain := dialTCP(t, l.Addresses()[0])
	io.WriteString(plain, "GET / HTTP/1.1\r\n\r\n")
	if n, _ := io.ReadFull(plain, make([]byte, 4096)); n > 100 {
		t.Errorf("plain HTTP was answered with %d bytes", n)
	}
	l.Close()
	if len(sessions)+len(logs) != 0 {
		t.Fatal("a stranger was let in")
	}
}

func TestASlowHandshakeIsCutOff(t *testing.T) {
	cluster := enroltest.New(t)
	l := listen(t, cluster.Node(t, "node", "LYO"), func(c *transport.Config) { c.HandshakeTime = 100 * time.Millisecond })
	echo(t, l, transport.Session)
	silent := dialTCP(t, l.Addresses()[0])
	if !waitClosed(t, silent) {
		t.Fatal("the silent one was answered")
	}
	desktop := cluster.Desktop(t, "laptop", "LYO")
	quietAfterTLS := tls.Client(dialTCP(t, l.Addresses()[0]), &tls.Config{
		NextProtos: []string{transport.Session}, Certificates: []tls.Certificate{*desktop.Certificate()}, InsecureSkipVerify: true,
	})
	if err := quietAfterTLS.HandshakeContext(t.Context()); err != nil {
		t.Fatal(err)
	}
	if _, err := io.Copy(io.Discard, quietAfterTLS); errors.Is(err, os.ErrDeadlineExceeded) {
		t.Fatal("a connection without a greeting was left open")
	}
}

func TestHandshakeLimitStillAdmitsEnrolledDevices(t *testing.T) {
	cluster := enroltest.New(t)
	l := listen(t, cluster.Node(t, "node", "LYO"), func(c *transport.Config) { c.HandshakesMax, c.ConnectionsMax = 4, 8 })
	peers := echo(t, l, transport.Session)
	var silent []net.Conn
	for range 4 {
		silent = append(silent, dialTCP(t, l.Addresses()[0]))
	}
	// The fifth is rejected, because the limit on handshakes is reached.
	if !waitClosed(t, dialTCP(t, l.Addresses()[0])) {
		t.Fatal("the fifth stranger was let in")
	}
	silent[0].Close()
	desktop := dialer(cluster.Desktop(t, "laptop", "LYO"))
	var conns []*transport.Conn
	for len(conns) < 5 { // authenticated connections no longer count towards that limit
		conn, err := desktop.Dial(t.Context(), l.Addresses()[0], transport.Session, record.DeviceID{})
		if err != nil { // the closing of the first may not have been noticed yet
			continue
		}
		<-peers
		conns = append(conns, conn)
	}
	if _, err := desktop.Dial(t.Context(), l.Addresses()[0], transport.Session, record.DeviceID{}); err == nil {
		t.Fatal("more connections than are allowed")
	}
	for _, c := range conns {
		mustEcho(t, c)
		c.Close()
	}
}

func TestDropAndCloseEndConnections(t *testing.T) {
	cluster := enroltest.New(t)
	l := listen(t, cluster.Node(t, "node", "LYO"), nil)
	echo(t, l, transport.Session)
	var conns []*transport.Conn
	for _, name := range []string{"first", "second"} {
		conn, err := dialer(cluster.Desktop(t, name, "LYO")).Dial(t.Context(), l.Addresses()[0], transport.Session, record.DeviceID{})
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		mustEcho(t, conn)
		conns = append(conns, conn)
	}
	first := cluster.Desktop(t, "third", "LYO")
	conn, err := dialer(first).Dial(t.Context(), l.Addresses()[0], transport.Session, record.DeviceID{})
	if err != nil {
		t.Fatal(err)
	}
	mustEcho(t, conn)
	l.Drop(first.Device().ID())
	if !waitClosed(t, conn) {
		t.Fatal("the dropped device was answered")
	}
	mustEcho(t, conns[0])
	l.Close()
	for _, c := range conns {
		if !waitClosed(t, c) {
			t.Fatal("a connection outlived its listener")
		}
	}
}
