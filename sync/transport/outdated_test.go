package transport_test

import (
	"crypto/tls"
	"encoding/binary"
	"errors"
	"testing"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/enrol/enroltest"
	"holdfast/sync/release"
	"holdfast/sync/transport"
)

func refuseAsOutdated(node enrol.Identity) error { return release.Refusal("test", node.Name) }

// releasedTLS returns a TLS configuration for either end of a connection.
func releasedTLS(credentials *enrol.Credentials, protocol string) *tls.Config {
	return &tls.Config{
		Certificates: []tls.Certificate{*credentials.Certificate()}, NextProtos: []string{protocol}, InsecureSkipVerify: true,
		ClientAuth: tls.RequireAnyClientCert,
	}
}

// releasedGreeting returns the greeting of 0.4 and earlier.
func releasedGreeting(t *testing.T) []byte {
	t.Helper()
	raw, err := record.Encode(map[int]any{1: time.Now().UnixMilli(), 2: "", 3: "", 4: 1})
	if err != nil {
		t.Fatal(err)
	}
	return append(binary.BigEndian.AppendUint16(nil, uint16(len(raw))), raw...)
}

func TestAnOutdatedNodeIsNotDialledForRaft(t *testing.T) {
	cluster := enroltest.New(t)
	old, greeting := cluster.Node(t, "old", "LYO"), releasedGreeting(t)
	port, err := tls.Listen("tcp", "127.0.0.1:0", releasedTLS(old, transport.Raft))
	if err != nil {
		t.Fatal(err)
	}
	defer port.Close()
	go func() {
		if conn, err := port.Accept(); err == nil {
			_, _ = conn.Write(greeting)
			<-t.Context().Done()
			_ = conn.Close()
		}
	}()
	d := dialer(cluster.Node(t, "current", "LYO"))
	d.CheckNode = refuseAsOutdated
	if _, err := d.Dial(t.Context(), port.Addr().String(), transport.Raft, old.Device().ID()); !fault.Is(err, release.Outdated) {
		t.Errorf("dialling gives %v", err)
	}
}

func TestOnlyRaftConnectionsOfOutdatedNodesAreTurnedAway(t *testing.T) {
	cluster := enroltest.New(t)
	l := listen(t, cluster.Node(t, "current", "LYO"), func(c *transport.Config) { c.CheckNode = refuseAsOutdated })
	raftPeers, sessionPeers := echo(t, l, transport.Raft), echo(t, l, transport.Session)
	connect := func(protocol string) *tls.Conn {
		conn, err := tls.Dial("tcp", l.Addresses()[0], releasedTLS(cluster.Node(t, "old", "LYO"), protocol))
		if err == nil {
			t.Cleanup(func() { _ = conn.Close() })
			_, err = conn.Write(releasedGreeting(t))
		}
		if err != nil {
			t.Fatal(err)
		}
		return conn
	}
	refused, ended := connect(transport.Raft), make(chan struct{})
	go func() {
		defer close(ended)
		for _, err := refused.Read(make([]byte, 64)); err == nil; {
			_, err = refused.Read(make([]byte, 64))
		}
	}()
	select {
	case peer := <-raftPeers:
		t.Fatalf("%s was admitted to Raft", peer.Name)
	case <-ended:
	}

	connect(transport.Session) // It must get as far as the cards, which tell its release.
	<-sessionPeers
	conn, err := dialer(cluster.Node(t, "upgraded", "LYO")).Dial(t.Context(), l.Addresses()[0], transport.Raft, record.DeviceID{})
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if peer := <-raftPeers; peer.Name != "upgraded" {
		t.Errorf("%s was admitted to Raft", peer.Name)
	}
}

func TestAnIssuerWithoutProbesIsOutdated(t *testing.T) {
	node := enroltest.New(t).Node(t, "node", "LYO")
	old := listen(t, node, nil)
	current := listen(t, node, func(c *transport.Config) { c.Protocols = []string{transport.Probe, transport.Enrolment} })
	if err := transport.CheckIssuerRelease(t.Context(), old.Addresses()[0], "node"); !fault.Is(err, release.Outdated) {
		t.Errorf("an issuer without probes gives %v", err)
	}
	if err := errors.Join(
		transport.CheckIssuerRelease(t.Context(), current.Addresses()[0], "node"),
		transport.CheckIssuerRelease(t.Context(), "https://127.0.0.1:0", "node"),
	); err != nil {
		t.Errorf("a current issuer gives %v", err)
	}
}
