// Package discoverytest simulates a network on loopback addresses, with Debian's snmpsim and snmpd and a DNS server of its own.
package discoverytest

import (
	"fmt"

	"holdfast/backend/itsm/discovery"
)

// The objects that tests change.
const (
	Location   = mib2 + "1.6.0"
	TonerLevel = mib2 + "43.11.1.1.9.1.1"
)

const (
	mib2 = "1.3.6.1.2.1."
	lldp = "1.0.8802.1.1.2.1."
)

// Device is a simulated device.
type Device struct {
	Name, Type, Address string
	// Objects maps OIDs to "tag|value", as in snmpsim's files.
	Objects map[string]string
	mac     string
	ports   int
}

// Office returns a tree of 3 to 254 devices, from 127.0.38.1 on: a core switch, a router, and access switches with their printers, access
// points and UPSs. Only switches report LLDP neighbours.
func Office(size int) []*Device {
	all := []*Device{newDevice(1, discovery.Switch), newDevice(2, discovery.Router)}
	connect(all[0], all[1])
	for access := all[0]; len(all) < size; {
		if n := len(all) + 1; n%16 == 3 {
			access = newDevice(n, discovery.Switch)
			all = append(all, access)
			connect(all[0], access)
		} else {
			all = append(all, newDevice(n, []string{discovery.UPS, discovery.Printer, discovery.AccessPoint}[n%3]))
			connect(access, all[n-1])
		}
	}
	return all
}

// newDevice returns a device whose type follows only from standard objects, and not from its description.
func newDevice(n int, deviceType string) *Device {
	d := &Device{
		Name: fmt.Sprintf("device-%d", n), Type: deviceType, Address: fmt.Sprintf("127.0.38.%d", n),
		mac: fmt.Sprintf("4x|00005e0053%02x", n),
	}
	d.Objects = map[string]map[string]string{
		discovery.Switch:      {mib2 + "17.1.2.0": "2|24"},
		discovery.Router:      {mib2 + "1.7.0": "2|78", mib2 + "4.1.0": "2|1"},
		discovery.AccessPoint: {lldp + "3.6.0": "4x|30"},
		discovery.UPS:         {mib2 + "33.1.2.4.0": "2|97"},
		discovery.Printer:     {mib2 + "43.11.1.1.6.1.1": "4|Black toner", mib2 + "43.11.1.1.8.1.1": "2|8000", TonerLevel: "2|2000"},
	}[deviceType]
	d.Objects[mib2+"1.5.0"], d.Objects[Location] = "4|"+d.Name, "4|Floor 1"
	d.Objects[mib2+"47.1.1.1.1.5.1"], d.Objects[mib2+"47.1.1.1.1.11.1"] = "2|3", fmt.Sprintf("4|SIM7K%04d", n)
	return d
}

// connect joins two devices through a new port on each.
func connect(a, b *Device) {
	for d, other := range map[*Device]*Device{a: b, b: a} {
		d.ports++
		set := func(format, value string) { d.Objects[fmt.Sprintf(format, d.ports)] = value }
		set(mib2+"2.2.1.2.%d", fmt.Sprintf("4|eth%d", d.ports))
		set(mib2+"2.2.1.3.%d", "2|6")
		set(mib2+"2.2.1.6.%d", d.mac)
		if d.Type == discovery.Switch {
			set(lldp+"4.1.1.4.0.%d.1", "2|4")
			set(lldp+"4.1.1.5.0.%d.1", other.mac)
		}
	}
}
