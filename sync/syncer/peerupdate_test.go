package syncer_test

import (
	"testing"
	"time"

	"holdfast/backend/core/porttest"
	"holdfast/sync/enrol"
	"holdfast/sync/enrol/enroltest"
	"holdfast/sync/node/nodetest"
)

// firstAddress returns the address that d dials first for another device, or "" if it knows none.
func (d *testDevice) firstAddress(other *testDevice) string {
	for _, p := range d.syncer.KnownPeers() {
		if p.Device == other.credentials.Device().ID() {
			return p.Addresses[0]
		}
	}
	return ""
}

func (d *testDevice) untilLocates(other *testDevice) {
	d.t.Helper()
	d.until("it dials "+other.port+" first", func() bool { return d.firstAddress(other) == other.port })
}

// move restarts a device on another port.
func (d *testDevice) move() {
	d.down()
	d.port = porttest.Reserve(d.t)
	d.up()
}

func TestConnectedDesktopsLearnEachOthersCurrentAddress(t *testing.T) {
	t.Parallel()
	cluster := enroltest.New(t)
	n := newTestDevice(t, cluster.Node(t, "node", "LYO")).up()
	a, elsewhere := invited(t, cluster, "a", n).up(), newDeviceWithPeers(t, cluster.Desktop(t, "elsewhere", "BER"), n).up()
	a.until("it is connected", func() bool { return connectedTo(a, n) })
	elsewhere.until("it is connected", func() bool { return connectedTo(elsewhere, n) })
	b := invited(t, cluster, "b", n).up()
	a.untilLocates(b)
	for range 4 { // more addresses than a card lists
		b.move()
		a.untilLocates(b)
	}
	a.move()
	b.untilLocates(a)

	neighbour := newDeviceWithPeers(t, cluster.Desktop(t, "neighbour", "BER"), n).up()
	elsewhere.untilLocates(neighbour) // so every earlier update has arrived too
	if got := elsewhere.firstAddress(a) + elsewhere.firstAddress(b); got != "" {
		t.Errorf("a desktop of another site was told %s", got)
	}

	n.down()
	ticket := nodetest.NewID()
	a.append(nodetest.Ticket(ticket, "Water in the cellar"))
	b.until("it sees a's ticket", func() bool { return b.title(ticket) == "Water in the cellar" })
}

func TestDesktopsOfDifferentNodesLearnEachOthersAddress(t *testing.T) {
	t.Parallel()
	cluster := enroltest.New(t)
	first := newTestDevice(t, cluster.Node(t, "first", "BER")).up()
	second := newDeviceWithPeers(t, cluster.Node(t, "second", "LYO"), first)
	second.joining = true
	second.up()
	first.until("it has met the other", func() bool { return connectedTo(first, second) })
	visitor := enrol.Identity{Role: enrol.Desktop, Name: "a", Person: nodetest.NewID(), Sites: []string{"BER", "LYO"}}
	a := newDeviceWithPeers(t, cluster.Member(t, visitor, nil), first).up()
	a.until("it is connected", func() bool { return connectedTo(a, first) })
	b, now := invited(t, cluster, "b", second), time.Now()
	b.wall = func() time.Time { return now } // so that it never gives up on its leaderless node and meets the first itself
	a.untilLocates(b.up())
}
