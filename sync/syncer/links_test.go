package syncer_test

import (
	"context"
	"errors"
	"net"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/porttest"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/enrol"
	"holdfast/sync/enrol/enroltest"
	"holdfast/sync/node/nodetest"
	"holdfast/sync/syncer"
	"holdfast/sync/transport"
)

func TestACutConnectionIsMadeAgain(t *testing.T) {
	cluster := enroltest.New(t)
	n := newTestDevice(t, cluster.Node(t, "node", "LYO")).up()
	a := invited(t, cluster, "a", n).up()
	for range 3 {
		a.untilState(syncer.UpToDate)
		n.listener.Drop(a.credentials.Device().ID())
		a.append(nodetest.Ticket(nodetest.NewID(), "Written during the cut"))
		a.untilSame(n)
	}
}

// Both dial at once, and one session stays.
func TestTwoDesktopsThatDialEachOther(t *testing.T) {
	cluster := enroltest.New(t)
	a := newTestDevice(t, cluster.Desktop(t, "a", "LYO")).up()
	a.down() // its port is known now
	b := invited(t, cluster, "b", a).up()
	membership := *a.credentials.Membership()
	membership.Peers = []enrol.Peer{{Device: b.credentials.Device().ID(), Role: enrol.Desktop, Name: "b", Addresses: []string{b.port}}}
	must(t, a.credentials.Replace(&membership))
	a.up()
	x, y := nodetest.NewID(), nodetest.NewID()
	a.append(nodetest.Ticket(x, "From a"))
	b.append(nodetest.Ticket(y, "From b"))
	a.until("it sees b's ticket", func() bool { return a.title(y) == "From b" })
	b.until("it sees a's ticket", func() bool { return b.title(x) == "From a" })
	a.untilState(syncer.Waiting)
	b.untilState(syncer.Waiting)
	if got := a.syncer.Status(); len(got.Peers) != 1 || got.Waiting != 2 || !got.Peers[0].Connected {
		t.Errorf("the status is %+v", got)
	}
}

func TestRevokedDeviceIsDisconnected(t *testing.T) {
	cluster := enroltest.New(t)
	var revoked atomic.Bool
	var device record.DeviceID
	identity := enrol.Identity{Role: enrol.Node, Name: "node", Sites: []string{"LYO"}}
	standing := enroltest.Revoking(func(d record.DeviceID) bool { return revoked.Load() && d == device })
	n := newTestDevice(t, cluster.Member(t, identity, standing)).up()
	desktop := enrol.Identity{Role: enrol.Desktop, Name: "b", Person: nodetest.NewID(), Sites: []string{"LYO"}}
	// b knows too: a may have got to know it
	a, b := invited(t, cluster, "a", n), newDeviceWithPeers(t, cluster.Member(t, desktop, standing), n).up()
	device = a.credentials.Device().ID()
	a.up()
	a.untilState(syncer.UpToDate)
	revoked.Store(true)
	b.append(nodetest.Ticket(nodetest.NewID(), "The commit by which it is known"))
	a.until("it is told", func() bool {
		for _, p := range a.syncer.Status().Peers {
			if p.Role == enrol.Node && p.LastError != nil {
				return p.LastError.Code == enrol.DeviceRevoked
			}
		}
		return false
	})
	secret := nodetest.NewID()
	b.append(nodetest.Ticket(secret, "Not for a"))
	b.untilSame(n)
	if a.title(secret) != "" {
		t.Error("a device that was revoked got an edit")
	}
}

// A start that is cancelled leaves nothing running.
func TestCancelledStartLeavesNothingRunning(t *testing.T) {
	cluster := enroltest.New(t)
	p := newTestDevice(t, cluster.Desktop(t, "a", "LYO"))
	port, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	must(t, err)
	must(t, port.SetDeadline(time.Now().Add(time.Second)))
	defer port.Close()
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	s, err := syncer.New(ctx, syncer.Config{
		Store: p.store, Credentials: p.credentials, Dialer: &transport.Dialer{Credentials: p.credentials, Wall: time.Now}, Listener: port,
		Devices: p.roster,
	})
	if s != nil || !errors.Is(err, context.Canceled) {
		t.Errorf("it gives %v, %v", s, err)
	}
	if _, err := port.Accept(); !errors.Is(err, net.ErrClosed) {
		t.Errorf("it keeps listening: %v", err)
	}
}

// A device is revoked just after it was accepted and before its session starts. It gets nothing but the card that was already sent.
func TestDeviceRevokedDuringCardExchange(t *testing.T) {
	cluster := enroltest.New(t)
	var revoked atomic.Bool
	standing := enroltest.Revoking(func(record.DeviceID) bool { return revoked.Load() })
	n := newTestDevice(t, cluster.Member(t, enrol.Identity{Role: enrol.Node, Name: "node", Sites: []string{"LYO"}}, standing)).up()
	dialer := &transport.Dialer{Credentials: cluster.Desktop(t, "a", "LYO"), Wall: time.Now}
	conn, err := dialer.Dial(t.Context(), n.port, transport.Session, n.credentials.Device().ID())
	must(t, err)
	defer conn.Close()
	codec, err := transport.NewCodec(1)
	must(t, err)
	said := transport.NewFrameReader(conn, codec)
	_, err = said.ReadFrame()
	must(t, err)
	revoked.Store(true)
	card, err := record.Encode(map[int]any{15: struct{}{}}) // Without key 15, it would be refused as outdated.
	must(t, err)
	must(t, transport.NewFrameWriter(conn, codec).WriteFrame(card))
	if frame, err := said.ReadFrame(); err == nil {
		t.Errorf("a device that was revoked is told %d bytes more", len(frame))
	}
}

// A desktop reaches only a follower; its edits get to the leader and come back as commits.
func TestAFollowerPassesEditsOn(t *testing.T) {
	cluster := enroltest.New(t)
	leader := newTestDevice(t, cluster.Node(t, "leader", "LYO")).up()
	follower := newTestDevice(t, cluster.Node(t, "follower", "BER"))
	follower.joining = true
	follower.up()
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	leader.until("it leads", func() bool { return leader.node.Leader().Self })
	must(t, leader.node.Join(ctx, follower.credentials.Device().ID(), follower.port))
	desktop := newTestDevice(t, cluster.Desktop(t, "desktop", "BER"))
	membership := *desktop.credentials.Membership()
	identity := follower.credentials.Identity()
	membership.Peers = []enrol.Peer{{Device: identity.Device, Role: identity.Role, Name: identity.Name, Addresses: []string{follower.port}}}
	must(t, desktop.credentials.Replace(&membership))
	desktop.up()
	ticket := nodetest.NewID()
	draft := nodetest.Ticket(ticket, "From Berlin")
	draft.Space = record.SiteSpace("BER")
	desktop.append(draft)
	desktop.until("its ticket is committed", func() bool {
		state, err := desktop.store.Committed(ticket)
		return err == nil && state != nil && state.Shown(nodetest.Number).AsText() == "TCK-BER-00001"
	})
	desktop.untilState(syncer.UpToDate)
	leader.until("it knows how far the follower is", func() bool {
		return leader.syncer.PeerCommit(identity.Device, record.SiteSpace("BER")) == 1
	})
}

func connectedTo(p, other *testDevice) bool {
	return slices.ContainsFunc(p.syncer.Status().Peers, func(peer syncer.PeerStatus) bool {
		return peer.Connected && peer.Device == other.credentials.Device().ID()
	})
}

// A site's node runs but is cut off from the Raft cluster, so it relays edits and learns of no decision. Its desktops switch to the
// other nodes.
func TestDesktopSwitchesFromStalledNode(t *testing.T) {
	cluster := enroltest.New(t)
	leader := newTestDevice(t, cluster.Node(t, "leader", "LYO")).up()
	cut := newDeviceWithPeers(t, cluster.Node(t, "cut off", "BER"), leader)
	cut.joining = true
	cut.up()
	leader.until("it leads, and has met the other", func() bool { return leader.node.Leader().Self && connectedTo(leader, cut) })
	var later atomic.Int64
	desktop := newDeviceWithPeers(t, cluster.Desktop(t, "desktop", "BER"), leader, cut)
	start := time.Now() // the clock stands still, or the desktop would switch as soon as it notices the outage
	desktop.wall = func() time.Time { return start.Add(time.Duration(later.Load())) }
	desktop.up()
	desktop.until("it keeps to the node of its site", func() bool { return connectedTo(desktop, cut) && !connectedTo(desktop, leader) })
	ticket := nodetest.NewID()
	draft := nodetest.Ticket(ticket, "From Berlin")
	draft.Space = record.SiteSpace("BER")
	desktop.append(draft)
	leader.until("it has decided", func() bool { return leader.store.Frontier(draft.Space).Commit == 1 })
	if state, err := desktop.store.Committed(ticket); err != nil || state != nil {
		t.Fatalf("the decision came through the node that is cut off: %v", err)
	}
	desktop.untilState(syncer.Waiting)
	later.Store(int64(2 * time.Minute))
	desktop.until("the ticket is committed", func() bool {
		state, err := desktop.store.Committed(ticket)
		return err == nil && state != nil
	})
}

func TestIdleDesktopLearnsThatItsNodeHasNoLeader(t *testing.T) {
	t.Parallel()
	cluster := enroltest.New(t)
	leader := newTestDevice(t, cluster.Node(t, "leader", "LYO")).up()
	cut := newDeviceWithPeers(t, cluster.Node(t, "cut off", "BER"), leader)
	cut.joining = true
	cut.up()
	leader.until("it has met the other", func() bool { return connectedTo(leader, cut) })
	desktop := newDeviceWithPeers(t, cluster.Desktop(t, "desktop", "BER"), leader, cut)
	leader.down()
	desktop.up()
	desktop.until("it reports the outage", func() bool { return desktop.syncer.Status().Outage.Cause == syncer.OutageNoLeader })
	leader.up()
	desktop.until("it has found the leader", func() bool { return connectedTo(desktop, leader) && !desktop.syncer.IsLeaderless() })
}

// fillableDisk is a disk that refuses the database's writes once it is marked as full.
type fillableDisk struct {
	store.Disk
	full *atomic.Bool
}

func (f fillableDisk) FreeBytes(name string) (uint64, error) {
	if f.full.Load() {
		return 110 << 20, nil
	}
	return f.Disk.FreeBytes(name)
}

// A site's node applies nothing because its disk is full. Its desktops' edits go through another node.
func TestDesktopSwitchesFromNodeWithFullDisk(t *testing.T) {
	cluster := enroltest.New(t)
	leader := newTestDevice(t, cluster.Node(t, "leader", "LYO")).up()
	full := newDeviceWithPeers(t, cluster.Node(t, "full", "BER"), leader)
	must(t, full.store.Close())
	disk := fillableDisk{full: new(atomic.Bool)}
	var err error
	full.store, err = store.Open(t.Context(), store.Config{
		Dir: t.TempDir(), Device: full.credentials.Device(), Kinds: nodetest.Kinds(), Files: disk,
	})
	must(t, err)
	defer func() {
		disk.full.Store(false)
		full.down()
		must(t, full.store.Close())
	}()
	full.joining = true
	full.up()
	leader.until("it leads, and has met the other", func() bool { return leader.node.Leader().Self && connectedTo(leader, full) })
	desktop := newDeviceWithPeers(t, cluster.Desktop(t, "desktop", "BER"), leader, full)
	desktop.up()
	desktop.until("it has met the node of its site", func() bool { return connectedTo(desktop, full) })
	disk.full.Store(true)
	for err = nil; err == nil; {
		err = full.store.SetMeta(t.Context(), "what fills the disk", make([]byte, 60<<10))
	}
	if !fault.Is(err, fault.DiskFull) {
		t.Fatal(err)
	}
	ticket := nodetest.NewID()
	draft := nodetest.Ticket(ticket, "From Berlin")
	draft.Space = record.SiteSpace("BER")
	desktop.append(draft)
	desktop.until("the ticket is committed", func() bool {
		state, err := desktop.store.Committed(ticket)
		return err == nil && state != nil
	})
}

// A node restarts at another address. Its desktop cannot find it, so the node dials the desktop.
func TestANodeThatMovedFindsItsDesktop(t *testing.T) {
	cluster := enroltest.New(t)
	n := newTestDevice(t, cluster.Node(t, "node", "LYO")).up()
	a := invited(t, cluster, "a", n).up()
	a.untilState(syncer.UpToDate)
	before := n.port
	n.down()
	elsewhere, err := net.Listen("tcp", before) // The old address accepts connections but never answers.
	must(t, err)
	defer elsewhere.Close()
	n.port = porttest.Reserve(t)
	n.up()
	if n.port == before {
		t.Fatal("the node has not moved")
	}
	ticket := nodetest.NewID()
	a.append(nodetest.Ticket(ticket, "Written for a node that moved"))
	a.untilSame(n)
	a.untilState(syncer.UpToDate)
}

// The edit changes a ticket that the node has never heard of, so it waits there.
func TestUndecidableEditIsStillRelayed(t *testing.T) {
	cluster := enroltest.New(t)
	n := newTestDevice(t, cluster.Node(t, "node", "LYO")).up()
	a, b := invited(t, cluster, "a", n).up(), invited(t, cluster, "b", n).up()
	n.until("it leads", func() bool { return n.node.Leader().Self })
	for _, p := range []*testDevice{a, b} {
		p.untilState(syncer.UpToDate)
	}
	a.append(record.Draft{Space: nodetest.Lyon, Action: "edit", Mutations: []record.Mutation{
		{Op: record.OpSet, Record: nodetest.NewID(), Field: nodetest.Title, Value: record.Text("Of an unknown ticket")},
	}})
	b.until("it holds the edit", func() bool { return b.store.PendingCount() == 1 })
	if n.store.PendingCount() != 1 {
		t.Error("the edit was decided: this test would notice nothing")
	}
}
