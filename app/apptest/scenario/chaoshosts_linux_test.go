package scenario

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"testing"

	"holdfast/backend/core/testtier"
)

// TestStormOnHosts is TestStorm with a host for each device, in two buildings. Cables are pulled, packets are dropped and delayed,
// connections are left half open, routes change, and laptops return with new addresses.
//
//holdfast:exhaustive
func TestStormOnHosts(t *testing.T) {
	t.Parallel()
	if on := newBuildings(t); on != nil {
		runStorm(t, on)
	}
}

// buildings is a network of two switches with hosts and two routers between them. The first router is used whenever it is up.
type buildings struct {
	rootHost     *host
	router       [2]*host
	places       map[*stormDevice]*attachment
	activeRouter int // the router in use
	loses        bool
	slows        bool
}

// attachment is where a device is plugged in.
type attachment struct {
	*host
	building int
	port     string // the switch's end of the cable
	number   int    // the host's address in its building
}

// hostInterface is the host's end of its cable.
const hostInterface = "eth0"

// firstBuildingDevices names the devices in the first building.
const firstBuildingDevices = "N1 N2 D1 D2"

func newBuildings(t *testing.T) *buildings {
	t.Helper()
	rootHost := newRootHost(t)
	if rootHost == nil {
		return nil
	}
	b := &buildings{rootHost: rootHost, places: map[*stormDevice]*attachment{}}
	rootHost.ip(t, "link add lan0 type bridge", "link set lan0 up", "link add lan1 type bridge", "link set lan1 up")
	for i := range b.router {
		b.router[i] = rootHost.newHost(t)
		b.router[i].enableForwarding(t)
		for building := range 2 {
			end := fmt.Sprintf("eth%d", building)
			rootHost.plug(t, routerPort(i, building), b.router[i], end)
			rootHost.ip(t, fmt.Sprintf("link set %s master lan%d", routerPort(i, building), building))
			b.router[i].ip(t, fmt.Sprintf("addr add %s/24 dev %s", address(building, 1+i), end))
		}
	}
	b.loses = rootHost.dropPackets(routerPort(0, 0), 1) == nil && rootHost.stopDroppingPackets(routerPort(0, 0)) == nil
	b.slows = rootHost.addLatency(routerPort(0, 0), 1) == nil && rootHost.removeLatency(routerPort(0, 0)) == nil
	if !b.loses || !b.slows {
		testtier.ReportNotChecked(
			t,
			fmt.Sprintf(
				"a network that loses packets (checked: %v) or is slow (checked: %v): this computer's system cannot make one", b.loses,
				b.slows,
			),
		)
	}
	return b
}

// routerPort returns the name of the switch's end of a router's cable.
func routerPort(router, building int) string { return fmt.Sprintf("r%dlan%d", router, building) }

func address(building, number int) string { return fmt.Sprintf("10.83.%d.%d", building, number) }

func (b *buildings) addDevice(t *testing.T, name string, node bool) *stormDevice {
	t.Helper()
	p := &attachment{host: b.rootHost.newHost(t), port: strings.ToLower(name), number: 11 + len(b.places)}
	if !strings.Contains(firstBuildingDevices, name) {
		p.building = 1
	}
	b.rootHost.plug(t, p.port, p.host, hostInterface)
	b.rootHost.ip(t, fmt.Sprintf("link set %s master lan%d", p.port, p.building))
	p.ip(t, fmt.Sprintf("addr add %s/24 dev %s", address(p.building, p.number), hostInterface), b.routeCommand(p))
	d := &stormDevice{device: &device{name: name, folder: filepath.Join(t.TempDir(), "data"), hostPrefix: p.enter}}
	d.args = []string{"serve", "--listen", "127.0.0.1:0", "--peers", "0.0.0.0:7420"}
	if node {
		d.args = []string{"node", "--listen", address(p.building, p.number) + ":7420"}
	}
	b.places[d] = p
	return d
}

func (b *buildings) routeCommand(p *attachment) string {
	return "route replace default via " + address(p.building, 1+b.activeRouter)
}

func (b *buildings) faults(t *testing.T, d *stormDevice, random *rand.Rand) []fault {
	p := b.places[d]
	lossPercent, milliseconds := 5+random.Uint64N(40), 20+random.IntN(180)
	do := func(act func() error) func() {
		return func() {
			if err := act(); err != nil {
				t.Errorf("%s: %v", d.name, err)
			}
		}
	}
	all := []fault{
		{"unplugged", do(b.at("link set %s down", p.port)), do(b.at("link set %s up", p.port))},
		// The others vanish without notice, so open connections hang.
		{"silent", do(b.at("link set %s nomaster", p.port)), do(b.at("link set %s master lan%d", p.port, p.building))},
	}
	if b.loses {
		all = append(all, fault{
			"losing packets", do(func() error { return b.rootHost.dropPackets(p.port, lossPercent) }),
			do(func() error { return b.rootHost.stopDroppingPackets(p.port) }),
		})
	}
	if b.slows {
		all = append(all, fault{"slow", do(func() error {
			return errors.Join(b.rootHost.addLatency(p.port, milliseconds), p.addLatency(hostInterface, milliseconds))
		}),
			do(func() error { return errors.Join(b.rootHost.removeLatency(p.port), p.removeLatency(hostInterface)) })})
	}
	if d.args[0] == "serve" {
		all = append(all, fault{"moved", do(func() error { return b.changeAddress(p) }), func() {}})
	}
	return all
}

func (b *buildings) at(line string, words ...any) func() error {
	return func() error { return b.rootHost.tryIP(fmt.Sprintf(line, words...)) }
}

// changeAddress gives a host a new address, as when a laptop is plugged in elsewhere.
func (b *buildings) changeAddress(p *attachment) error {
	p.number += 20
	if p.number > 250 {
		p.number -= 220
	}
	return p.tryIP(
		"addr flush dev "+hostInterface, fmt.Sprintf("addr add %s/24 dev %s", address(p.building, p.number), hostInterface),
		b.routeCommand(p),
	)
}

func (b *buildings) globalFaults(t *testing.T) []fault {
	return []fault{
		{"buildings apart", func() {
			b.setRouterState(t, b.activeRouter, "nomaster")
		}, func() { b.setRouterState(t, b.activeRouter, "master lan1") }},
		{"another way", func() {
			b.setRouterState(t, 0, "down")
			b.routeThrough(t, 1)
		}, func() { b.setRouterState(t, 0, "up"); b.routeThrough(t, 0) }},
	}
}

func (b *buildings) setRouterState(t *testing.T, router int, state string) {
	t.Helper()
	b.rootHost.ip(t, fmt.Sprintf("link set %s %s", routerPort(router, 1), state))
}

// routeThrough makes all hosts use the given router.
func (b *buildings) routeThrough(t *testing.T, router int) {
	t.Helper()
	b.activeRouter = router
	for _, p := range b.places {
		p.ip(t, b.routeCommand(p))
	}
}
