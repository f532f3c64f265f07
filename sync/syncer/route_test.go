package syncer_test

import (
	"context"
	"net"
	"net/http/httptest"
	"slices"
	"sync/atomic"
	"testing"

	"holdfast/sync/enrol/enroltest"
	"holdfast/sync/syncer"
	"holdfast/sync/tunnel"
)

func TestALaptopUsesTheGatewayWhileAway(t *testing.T) {
	t.Parallel()
	cluster, gateway := enroltest.New(t), httptest.NewUnstartedServer(nil)
	t.Cleanup(gateway.Close)
	node := newTestDevice(t, cluster.Node(t, "node", "LYO"))
	node.configure = func(c *syncer.Config) {
		gateway.Config.Handler = tunnel.Handler(node.listener.ServeTunnel)
		gateway.StartTLS()
		c.Gateway = gateway.URL
	}
	laptop := invited(t, cluster, "laptop", node.up())
	var isAway atomic.Bool
	laptop.configure = func(c *syncer.Config) {
		c.Dialer.Tunnel = &tunnel.Client{}
		c.Dialer.Connect = func(ctx context.Context, address string) (net.Conn, error) {
			if isAway.Load() { // The packets are dropped.
				<-ctx.Done()
			}
			return new(net.Dialer).DialContext(ctx, "tcp", address)
		}
	}
	awaitRoute := func(address string) {
		laptop.until("it syncs at "+address, func() bool {
			peer := laptop.syncer.Status().Peers[0]
			return peer.Connected && peer.Address == address
		})
	}
	laptop.up()
	awaitRoute(node.port)
	laptop.down()
	isAway.Store(true)
	laptop.up()
	awaitRoute(gateway.URL)
	isAway.Store(false)
	for from, of := range map[*testDevice]*testDevice{node: laptop, laptop: node} {
		if known := from.syncer.KnownPeers()[0].Addresses; !slices.Equal(known, []string{of.port}) {
			t.Errorf("the tunnel changed a peer's addresses to %v", known)
		}
	}
	awaitRoute(node.port)
}

// The node is paused, so no cards are exchanged, as when a command exits right after connecting.
func TestAGatewayThatAnsweredIsKeptWithoutASession(t *testing.T) {
	t.Parallel()
	cluster, gateway := enroltest.New(t), httptest.NewUnstartedServer(nil)
	t.Cleanup(gateway.Close)
	node := newTestDevice(t, cluster.Node(t, "node", "LYO"))
	node.configure = func(*syncer.Config) {
		gateway.Config.Handler = tunnel.Handler(node.listener.ServeTunnel)
		gateway.StartTLS()
	}
	node.up().syncer.Pause()
	laptop := invited(t, cluster, "laptop", node)
	laptop.configure = func(c *syncer.Config) { c.Dialer.Tunnel = &tunnel.Client{} }
	must(t, laptop.up().syncer.Connect(t.Context(), gateway.URL))
	laptop.down()
	if known := laptop.up().syncer.Gateways(); !slices.Equal(known, []string{gateway.URL}) {
		t.Errorf("after a restart, the gateways are %v", known)
	}
}

func TestAGatewayThatDidNotAnswerIsKeptForLater(t *testing.T) {
	t.Parallel()
	cluster, gateway := enroltest.New(t), httptest.NewTLSServer(nil)
	t.Cleanup(gateway.Close)
	node := newTestDevice(t, cluster.Node(t, "node", "LYO"))
	laptop := invited(t, cluster, "laptop", node.up())
	node.down()
	first, moved, other := gateway.URL+"/first", gateway.URL+"/moved", gateway.URL+"/other"
	for _, step := range []struct {
		invite []string
		want   string
	}{{[]string{first}, first}, {[]string{node.port, moved}, moved}, {[]string{other}, moved}} {
		laptop.up().syncer.KeepGateway(step.invite)
		laptop.down()
		if known := laptop.up().syncer.Gateways(); !slices.Equal(known, []string{step.want}) {
			t.Errorf("after an invite with %v and a restart, the gateways are %v", step.invite, known)
		}
		laptop.down()
	}
}
