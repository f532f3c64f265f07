package syncer_test

import (
	"fmt"
	"slices"
	"testing"

	"holdfast/sync/enrol"
	"holdfast/sync/enrol/enroltest"
	"holdfast/sync/node/nodetest"
	"holdfast/sync/syncer"
)

// Two desktops that know no addresses sync as soon as one discovers the other's.
func TestCandidateBecomesPeer(t *testing.T) {
	cluster := enroltest.New(t)
	a, b := newTestDevice(t, cluster.Desktop(t, "a", "LYO")).up(), newTestDevice(t, cluster.Desktop(t, "b", "LYO")).up()
	x := nodetest.NewID()
	a.append(nodetest.Ticket(x, "Water in the cellar"))
	if !a.syncer.NeedsDiscovery() {
		t.Error("it does not look for others")
	}
	for range 3 { // announcements come again and again
		a.syncer.AddCandidate(b.port)
	}
	b.until("it sees a's ticket", func() bool { return b.title(x) == "Water in the cellar" })
	b.listener.Drop(a.credentials.Device().ID())
	y := nodetest.NewID()
	b.append(nodetest.Ticket(y, "After a cut"))
	a.until("it sees b's ticket", func() bool { return a.title(y) == "After a cut" })
}

// Discovering a node ends the search, and a node that leads a Raft cluster does not search.
func TestWhichDevicesNeedDiscovery(t *testing.T) {
	cluster := enroltest.New(t)
	n := newTestDevice(t, cluster.Node(t, "node", "LYO")).up()
	a := newTestDevice(t, cluster.Desktop(t, "a", "LYO")).up()
	a.syncer.AddCandidate(n.port)
	a.untilState(syncer.UpToDate)
	if a.syncer.NeedsDiscovery() || n.syncer.NeedsDiscovery() {
		t.Error("they look for others")
	}
	a.syncer.Pause()
	if a.syncer.NeedsDiscovery() {
		t.Error("it works offline and looks for others")
	}
}

// A device that cannot prove that it is of the site is dropped: one of another cluster during TLS, one of another site after it.
func TestForeignCandidateIsDropped(t *testing.T) {
	cluster := enroltest.New(t)
	stranger := newTestDevice(t, enroltest.New(t).Desktop(t, "stranger", "LYO")).up()
	elsewhere := newTestDevice(t, cluster.Desktop(t, "elsewhere", "BER")).up()
	a, b := newTestDevice(t, cluster.Desktop(t, "a", "LYO")).up(), newTestDevice(t, cluster.Desktop(t, "b", "LYO")).up()
	for _, other := range []*testDevice{stranger, elsewhere, a, b} { // a's own address among them
		a.syncer.AddCandidate(other.port)
	}
	x := nodetest.NewID()
	a.append(nodetest.Ticket(x, "For b alone"))
	b.until("it sees a's ticket", func() bool { return b.title(x) != "" })
	for _, p := range a.syncer.Status().Peers {
		if p.Device != b.credentials.Device().ID() {
			t.Errorf("it took %+v for a peer", p)
		}
	}
	for _, other := range []*testDevice{stranger, elsewhere} {
		if other.title(x) != "" {
			t.Errorf("%s got the ticket", other.credentials.Identity().Name)
		}
	}
}

// Thousands of dead addresses cost bounded memory, and do not keep out a real one that is announced again.
func TestThousandsOfFalseCandidates(t *testing.T) {
	cluster := enroltest.New(t)
	b := newTestDevice(t, cluster.Desktop(t, "b", "LYO")).up()
	a := newTestDevice(
		t, cluster.Member(t, enrol.Identity{Role: enrol.Desktop, Name: "a", Person: nodetest.NewID(), Sites: []string{"LYO"}}, nil),
	)
	again := make(chan struct{}, 1)
	a.meters = &meters{reachable: map[string]bool{b.port: true}, onUnreachable: func() {
		select {
		case again <- struct{}{}:
		default:
		}
	}}
	a.up()
	flood := func(from, count int) {
		for n := range count {
			a.syncer.AddCandidate(fmt.Sprintf("10.%d.%d.%d:4711", from, n>>8, n&255))
		}
		if got := a.syncer.CandidateCount(); got > syncer.CandidatesMax {
			t.Fatalf("%d addresses are remembered", got)
		}
	}
	flood(1, 5000)
	moves, done := a.syncer.Changes()
	defer done()
	for round := 2; !connected(a, b); round++ {
		select {
		case <-again:
		case <-moves:
		}
		a.syncer.AddCandidate(b.port)
		flood(round&255, 200)
	}
}

func connected(a, b *testDevice) bool {
	return slices.ContainsFunc(a.syncer.Status().Peers, func(p syncer.PeerStatus) bool {
		return p.Device == b.credentials.Device().ID() && p.Connected
	})
}

// A device that has a node, or is a Raft member, does not search. An address that a user enters is still dialled, and only a device of
// the site becomes a peer.
func TestConnectToEnteredAddress(t *testing.T) {
	cluster := enroltest.New(t)
	n := newTestDevice(t, cluster.Node(t, "node", "LYO")).up()
	a, b := newTestDevice(t, cluster.Desktop(t, "a", "LYO")).up(), newTestDevice(t, cluster.Desktop(t, "b", "LYO")).up()
	stranger := newTestDevice(t, enroltest.New(t).Desktop(t, "stranger", "LYO")).up()
	elsewhere := newTestDevice(t, cluster.Desktop(t, "elsewhere", "BER")).up()
	if err := a.syncer.Connect(t.Context(), n.port); err != nil {
		t.Fatal(err)
	}
	a.untilState(syncer.UpToDate)
	if err := a.syncer.Connect(t.Context(), stranger.port, elsewhere.port); err == nil {
		t.Error("somebody else was taken for a device of the site")
	}
	if err := a.syncer.Connect(t.Context(), stranger.port, b.port); err != nil {
		t.Error(err)
	}
	a.until("it talks with b", func() bool { return connected(a, b) })
	a.syncer.Pause()
	if err := a.syncer.Connect(t.Context(), b.port); err == nil {
		t.Error("a device that works offline talks")
	}
}
