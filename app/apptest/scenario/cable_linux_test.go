package scenario

import (
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"holdfast/backend/site"
)

// TestTwoLaptopsOnACable connects two laptops that know each other from the office by a cable, with no node, gateway or DNS. Each must
// show the other's pending edits, whether they keep their office addresses or use link-local ones.
func TestTwoLaptopsOnACable(t *testing.T) {
	for name, addresses := range map[string][2]string{
		"with the addresses that they had": {},
		"with addresses of their own":      {"169.254.17.5/16", "169.254.201.9/16"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel() // The laptops mostly wait for connection timeouts.
			testLaptopsOnCable(t, addresses)
		})
	}
}

// The laptops' interfaces: one for the office and one for the cable.
const (
	cable  = "eth1"
	office = "office"
)

func testLaptopsOnCable(t *testing.T, own [2]string) {
	rootHost := newRootHost(t)
	if rootHost == nil {
		return
	}
	rootHost.ip(t, "link add "+office+" type bridge", "link set "+office+" up")
	var hosts [3]*host
	for i := range hosts {
		hosts[i] = rootHost.newHost(t)
		port := fmt.Sprintf("port%d", i)
		rootHost.plug(t, port, hosts[i], hostInterface)
		rootHost.ip(t, fmt.Sprintf("link set %s master %s", port, office))
		hosts[i].ip(t, fmt.Sprintf("addr add %s/24 dev %s", officeAddress(i), hostInterface))
	}
	c := &cluster{}
	node := &device{name: "N1", folder: filepath.Join(t.TempDir(), "data"), hostPrefix: hosts[2].enter}
	node.args = []string{"node", "--listen", officeAddress(2) + ":7420", "--bootstrap", "--cluster", "Works", "--site", siteCode}
	node.start(t)
	c.nodes = []*device{node}
	laptops := [2]*device{c.joinLaptop(t, "A", "Ada Lovelace", hosts[0]), c.joinLaptop(t, "B", "Blaise Pascal", hosts[1])}
	c.a, c.b = laptops[0], laptops[1]

	hosts[0].plug(t, cable, hosts[1], cable)
	await(t, "both laptops have met the node", syncTimeout, func() bool {
		peers := get[site.SyncStatus](t, node, "/sync").Peers
		return len(peers) == 2 && peers[0].Connected && peers[1].Connected
	})
	// A laptop states its own addresses when a session with the node begins, and the node passes them on to the other laptop.
	for i, given := range own {
		if given != "" {
			hosts[i].ip(t, fmt.Sprintf("addr add %s dev %s", given, cable))
		}
		laptops[i].running.kill(t)
		laptops[i].start(t)
	}
	for _, d := range laptops {
		await(t, d.name+" knows the other laptop", syncTimeout, func() bool { return len(get[site.SyncStatus](t, d, "/sync").Peers) == 2 })
	}
	c.a.create(t, map[string]any{"title": "Written in the office"})
	awaitConverged(t, c.allDevices()...)

	for i, h := range hosts[:2] {
		lines := []string{fmt.Sprintf("addr flush dev %s", hostInterface), fmt.Sprintf("link set %s down", hostInterface)}
		if own[i] == "" {
			lines = append(lines, fmt.Sprintf("addr add %s/30 dev %s", officeAddress(i), cable))
		}
		h.ip(t, lines...)
	}
	c.syncOverCable(t)

	hosts[0].ip(t, fmt.Sprintf("link set %s up", hostInterface), fmt.Sprintf("addr add %s/24 dev %s", address(0, 21), hostInterface))
	awaitConverged(t, c.allDevices()...)
	checkDenseNumbers(t, c.b, siteCode)
}

// officeAddress returns the office address of laptop 0, laptop 1 or the node. The laptops' addresses also fit a subnet of four.
func officeAddress(i int) string { return []string{address(0, 13), address(0, 14), address(0, 20)}[i] }

func (c *cluster) joinLaptop(t *testing.T, name, person string, on *host) *device {
	t.Helper()
	d := &device{name: name, folder: filepath.Join(t.TempDir(), "data"), hostPrefix: on.enter}
	d.args = []string{"serve", "--listen", "127.0.0.1:0", "--peers", "0.0.0.0:7420"}
	d.run(t, "join", "--data", d.folder, c.nodes[0].invite(t, "desktop"), "--person", person, "--device", "Laptop "+name)
	d.start(t)
	return d
}

// syncOverCable checks that each laptop shows the other's edit without a node to commit it.
func (c *cluster) syncOverCable(t *testing.T) {
	t.Helper()
	view := c.a.create(t, map[string]any{"title": "Written in the field, on A"})
	took := await(t, "B shows A's pending ticket", syncTimeout, func() bool { return c.b.hasRecord(view.ID) })
	t.Logf("on the cable, the other laptop showed it after %v", took)
	c.b.addComment(t, view.ID, "note", "Read in the field, on B")
	await(t, "A shows B's pending note", syncTimeout, func() bool {
		shown := c.a.ticket(t, view.ID)
		return slices.Contains(commentsOn(&shown, "note"), "Read in the field, on B")
	})
	for _, d := range []*device{c.a, c.b} {
		if shown := d.ticket(t, view.ID); shown.Number != nil || shown.Pending < 2 {
			t.Errorf("%s shows number %v and %d pending edits", d.name, shown.Number, shown.Pending)
		}
	}
}
