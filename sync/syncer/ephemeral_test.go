package syncer_test

import (
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/sync/enrol/enroltest"
	"holdfast/sync/node/nodetest"
	"holdfast/sync/session"
)

// Desktops do not connect to each other while a node is reachable, so the node relays each ephemeral message once, without storing it.
func TestNodeRelaysEphemeralMessages(t *testing.T) {
	cluster := enroltest.New(t)
	n := newTestDevice(t, cluster.Node(t, "node", "LYO")).up()
	a, b := invited(t, cluster, "a", n), invited(t, cluster, "b", n)
	heard := make(chan session.Ephemeral, 9)
	b.onEphemeral = func(w session.Ephemeral) { heard <- w }
	a.up()
	b.up()
	for _, p := range []*testDevice{a, b} {
		p.until("it is connected", func() bool {
			for _, peer := range p.syncer.Status().Peers {
				if peer.Connected && peer.Covered {
					return true
				}
			}
			return false
		})
	}
	n.until("what its election wrote is applied", func() bool { return n.node.Barrier(t.Context()) == nil })
	said := session.Ephemeral{Space: nodetest.Lyon, Record: nodetest.NewID(), Device: a.credentials.Device().ID(), Number: 1, Signal: 3}
	before := n.store.Revision()
	a.syncer.Broadcast(said)
	select {
	case w := <-heard:
		if w != said {
			t.Errorf("heard %+v, want %+v", w, said)
		}
	case <-time.After(30 * time.Second):
		t.Fatal("the ephemeral message never arrived")
	}
	a.syncer.Broadcast(session.Ephemeral{Space: record.Space("site/BER"), Device: said.Device, Number: 2})
	said.Number = 3
	a.syncer.Broadcast(said)
	if w := <-heard; w.Number != 3 {
		t.Errorf("what is about another site was heard: %+v", w)
	}
	if len(heard) > 0 || n.store.Revision() != before {
		t.Errorf("%d more ephemeral messages arrived, and the node's store went from %d to %d", len(heard), before, n.store.Revision())
	}
}
