package mib

import (
	"cmp"
	"maps"
	"net/netip"
	"slices"
	"strings"

	"holdfast/backend/itsm/asset"
)

// Values of IANAifType, LldpChassisIdSubtype and LldpPortIdSubtype.
const (
	softwareLoopback = 24
	chassisIsMAC     = 4
	chassisIsAddress = 5
	portIsMAC        = 3
	portIsName       = 5
)

// physicalTypes are the interface types of Ethernet, Fibre Channel and wireless ports.
var physicalTypes = []int64{6, 7, 56, 62, 69, 71, 117}

// ports returns the interfaces other than loopback, with their addresses and LLDP neighbours.
func (v Values) ports() (ports []asset.Port) {
	byRow, byName := map[string]int{}, map[string]int{}
	for _, row := range v.rows(ifDescr) {
		if v.number(ifType+row) != softwareLoopback {
			byRow[row], byName[v.text(ifDescr+row)], byName[v.text(ifName+row)] = len(ports), len(ports), len(ports)
			ports = append(ports, v.port(row))
		}
	}
	delete(byName, "")
	for _, row := range v.rows(ipAdEntIfIndex) {
		address, _ := netip.ParseAddr(row[1:])
		if at, known := byRow["."+v[ipAdEntIfIndex+row]]; known && address.IsGlobalUnicast() {
			ports[at].Addresses = append(ports[at].Addresses, address.String())
		}
	}
	neighbours := v.neighbours()
	for _, local := range slices.SortedFunc(maps.Keys(neighbours), CompareOIDs) {
		// LLDP numbers ports by itself. Depending on the vendor, the number is a bridge port, an interface index, or neither.
		at, known := byName[v.text(lldpLocPortID+"."+local)]
		if !known {
			at, known = byName[v.text(lldpLocPortDesc+"."+local)]
		}
		if !known {
			at, known = byRow["."+cmp.Or(v[dot1dBasePortIfIndex+"."+local], local)]
		}
		if !known {
			at, ports = len(ports), append(ports, asset.Port{Name: cmp.Or(v.text(lldpLocPortDesc+"."+local), local)})
		}
		ports[at].Neighbours = append(ports[at].Neighbours, neighbours[local]...)
	}
	return ports
}

// port returns one row of the interface table.
func (v Values) port(row string) asset.Port {
	const up, down = 1, 2
	port := asset.Port{
		Name: cmp.Or(v.text(ifName+row), v.text(ifDescr+row), row[1:]), Description: v.text(ifAlias + row), MAC: v.mac(ifPhysAddress + row),
		SpeedMbps: max(0, v.number(ifHighSpeed+row), v.number(ifSpeed+row)/1e6),
		Virtual:   !slices.Contains(physicalTypes, v.number(ifType+row)),
	}
	switch status := v.number(ifOperStatus + row); {
	case v.number(ifAdminStatus+row) == down:
		port.Status = asset.PortDisabled
	case status == up:
		port.Status = asset.PortUp
	case status > up:
		port.Status = asset.PortDown
	}
	return port
}

// neighbours returns the LLDP neighbours by local port number, in an order that does not depend on when they were learned.
func (v Values) neighbours() map[string][]asset.Neighbour {
	// Both tables are indexed by time mark, local port and neighbour. A management address adds its family, usually its length, and itself.
	managed := map[[2]string]string{}
	for _, row := range slices.Backward(v.rows(lldpRemManAddrIfSubtype)) {
		if index := strings.Split(row[1:], "."); (len(index) == 8 || len(index) == 9) && index[3] == "1" {
			managed[[2]string(index[1:3])] = strings.Join(index[len(index)-4:], ".")
		}
	}
	all := map[string][]asset.Neighbour{}
	for _, row := range v.rows(lldpRemChassisID) {
		index := strings.Split(row[1:], ".")
		if len(index) != 3 {
			continue
		}
		n := asset.Neighbour{Name: v.first(lldpRemSysName + row), Address: managed[[2]string(index[1:])]}
		switch id := v[lldpRemChassisID+row]; v.number(lldpRemChassisIDSubtype + row) {
		case chassisIsMAC:
			n.MAC = v.mac(lldpRemChassisID + row)
		case chassisIsAddress:
			if address, ok := netip.AddrFromSlice([]byte(id[min(1, len(id)):])); ok {
				n.Address = address.String()
			}
		default:
			n.Name = cmp.Or(n.Name, v.first(lldpRemChassisID+row))
		}
		switch v.number(lldpRemPortIDSubtype + row) {
		case portIsMAC:
			n.MAC, n.Port = cmp.Or(n.MAC, v.mac(lldpRemPortID+row)), v.text(lldpRemPortDesc+row)
		case portIsName:
			n.Port = v.text(lldpRemPortID + row)
		default:
			n.Port = v.first(lldpRemPortDesc+row, lldpRemPortID+row)
		}
		if n.Name+n.MAC+n.Address != "" && !slices.Contains(all[index[1]], n) {
			all[index[1]] = append(all[index[1]], n)
		}
	}
	for _, onPort := range all {
		slices.SortFunc(onPort, func(a, b asset.Neighbour) int { return cmp.Compare(a.MAC+a.Name+a.Port, b.MAC+b.Name+b.Port) })
	}
	return all
}
