package transport

import (
	"context"
	"errors"
	"net"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// RaftID returns a device's server ID in the Raft cluster.
func RaftID(device record.DeviceID) raft.ServerID { return raft.ServerID(device.String()) }

// RaftAddress returns a node's address in the Raft cluster, "device@host:port". It includes the device because the library passes
// nothing else to Dial, and whoever answers must be that device.
func RaftAddress(device record.DeviceID, address string) raft.ServerAddress {
	return raft.ServerAddress(device.String() + "@" + address)
}

// ParseRaftAddress splits a Raft address of the form "device@host:port" into the device's id and its network address.
func ParseRaftAddress(text raft.ServerAddress) (device record.DeviceID, address string, err error) {
	name, address, found := strings.Cut(string(text), "@")
	if !found {
		return device, "", fault.New(
			fault.Invalid, "transport.ParseRaftAddress",
			i18n.T("transport.notANodeAddress", "“{{.address}}” is not the address of a node.", "address", text),
		)
	}
	device, err = record.ParseDevice(name)
	return device, address, err
}

// RaftLayer is a node's raft.StreamLayer. It uses mutual TLS and checks that the peer's certificate is that of the intended member.
type RaftLayer struct {
	net.Listener
	dialer *Dialer
	own    raftAddr
	// protocol is the ALPN name for the Raft cluster's generation.
	protocol string
	// lookup returns where a node is known to be now, or "".
	lookup func(record.DeviceID) string

	mu      sync.Mutex
	formats map[record.DeviceID]uint64 // Peer.EntryFormat of each member that was dialled
	dialed  map[*raftConn]struct{}     // those that are open; nil once the layer is closed
}

// raftConn is a connection that the layer has dialled.
type raftConn struct {
	net.Conn
	layer *RaftLayer
}

// Close closes the connection and removes it from the layer's open ones.
func (c *raftConn) Close() error {
	c.layer.mu.Lock()
	delete(c.layer.dialed, c)
	c.layer.mu.Unlock()
	return c.Conn.Close()
}

var _ raft.StreamLayer = (*RaftLayer)(nil)

// NewRaftLayer serves listener's Raft connections and dials with dialer. advertised ("host:port") is where other nodes reach this one.
// lookup, which may be nil, overrides the address that Raft has for a node, so that a node can move without a membership change.
// protocol is RaftProtocol of the cluster's generation and must match the listener's.
func NewRaftLayer(listener net.Listener, dialer *Dialer, protocol, advertised string, lookup func(record.DeviceID) string) *RaftLayer {
	if lookup == nil {
		lookup = func(record.DeviceID) string { return "" }
	}
	own := raftAddr(RaftAddress(dialer.Credentials.Device().ID(), advertised))
	return &RaftLayer{
		Listener: listener,
		dialer:   dialer,
		own:      own,
		protocol: protocol,
		lookup:   lookup,
		formats:  map[record.DeviceID]uint64{},
		dialed:   map[*raftConn]struct{}{},
	}
}

// Dial connects to the member that a Raft address names, at the address from lookup if there is one. It records the member's entry
// format and tracks the connection so that Close can close it.
func (l *RaftLayer) Dial(to raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	device, address, err := ParseRaftAddress(to)
	if err != nil {
		return nil, err
	}
	if moved := l.lookup(device); moved != "" {
		address = moved
	}
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	conn, err := l.dialer.Dial(ctx, address, l.protocol, device)
	if err != nil {
		return nil, err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.dialed == nil {
		return nil, errors.Join(net.ErrClosed, conn.Close())
	}
	l.formats[device] = conn.Peer().EntryFormat
	tracked := &raftConn{conn, l}
	l.dialed[tracked] = struct{}{}
	return tracked, nil
}

// Close implements net.Listener. It also closes the dialled connections: the library pools them and does not close them at shutdown, so
// other members would wait for a stopped node until they time out.
func (l *RaftLayer) Close() error {
	l.mu.Lock()
	open := l.dialed
	l.dialed = nil
	l.mu.Unlock()
	err := l.Listener.Close()
	for conn := range open {
		err = errors.Join(err, conn.Conn.Close())
	}
	return err
}

// MemberFormat returns the newest entry format that a member reported when it was last dialled, or 0 if it never was.
func (l *RaftLayer) MemberFormat(member record.DeviceID) uint64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.formats[member]
}

// Addr returns this node's own address in the form of RaftAddress.
func (l *RaftLayer) Addr() net.Addr { return l.own }

type raftAddr string

func (raftAddr) Network() string  { return "tcp" }
func (a raftAddr) String() string { return string(a) }
