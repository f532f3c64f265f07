package inventory

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/engine/link"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
)

// ethernetTypes are the IANA interface types of physical Ethernet ports, as opposed to VLANs, loopbacks and aggregates.
var ethernetTypes = []int64{6, 7, 62, 69, 117}

// Further IANA interface types.
const (
	typeLoopback     = 24
	typeFibreChannel = 56
	typeWireless     = 71
)

// networkClasses are the asset classes by the device type or item type of the inventory.
var networkClasses = map[string]string{
	"networking": "network_device", "networkequipment": "network_device", "printer": "printer", "storage": "storage", "phone": "phone",
	"power": "ups", "computer": "computer",
}

// readNetworkDevice converts an agent's SNMP scan. The message's device ID names the scanning agent, so it is not used.
func readNetworkDevice(content element, itemType string) *Inventory {
	info := content.child("network_device", "info")
	if info == nil {
		info = content // the XML of a discovery has no sections
	}
	device, properties := Row{}, Row{}
	read := &Inventory{
		Source: asset.SourceAgent, Rows: []Row{device}, Addresses: addresses(info), Properties: properties,
		Supplies: supplies(content), Counters: pageCounters(content), Volumes: volumes(content), Components: components(content, false),
	}
	read.addModules(append(content.all("network_components"), content.all("components", "component")...))
	name := info.text("name", "snmphostname", "netbiosname", "dnshostname")
	if !vocabulary.IsPlaceholder(asset.FieldName, name) && !IsReachable(name) {
		device.Set(asset.FieldName, name)
	}
	for field, key := range map[string]string{
		asset.FieldSerial: "serial", asset.FieldTag: "assettag", asset.FieldModel: "model", asset.FieldManufacturer: "manufacturer",
		asset.FieldLocation: "location", asset.FieldMACAddress: "mac", asset.FieldFirmware: "firmware",
	} {
		device.Set(field, info.text(key))
	}
	device.Set(asset.FieldClass, cmp.Or(networkClasses[strings.ToLower(info.text("type"))], networkClasses[strings.ToLower(itemType)]))
	device.Set(asset.FieldIPAddress, cmp.Or(read.Addresses...))
	properties.Set(asset.PropertyContact, info.text("contact"))
	properties.Set(asset.PropertyDescription, info.text("description", "comments"))
	ethernetPorts := 0
	for _, entry := range append(content.all("network_ports"), content.all("ports", "port")...) {
		if slices.Contains(ethernetTypes, entry.number("iftype")) {
			ethernetPorts++
		}
		if entry.number("iftype") != typeLoopback {
			read.Ports = append(read.Ports, readPort(entry))
		}
	}
	if ethernetPorts > 0 && device[asset.FieldClass] == "network_device" {
		device.Set(asset.FieldPortCount, strconv.Itoa(ethernetPorts))
	}
	return read
}

// addModules adds the stack members and modules that have a serial number, the power supplies and fans, and the access points of a
// wireless controller. The first chassis supplies the device's serial number and model.
func (i *Inventory) addModules(entries []element) {
	accessPoints := Related{Section: "access_points", As: link.NeededBy}
	namesakes := map[string]int{}
	for _, entry := range entries {
		namesakes[entry.text("name")]++
	}
	for _, entry := range entries {
		name, serial := entry.text("name"), entry.text("serial")
		if strings.EqualFold(entry.text("type"), "chassis") && i.Rows[0][asset.FieldSerial] == "" {
			i.Rows[0].Set(asset.FieldSerial, serial)
			i.Rows[0].Set(asset.FieldModel, entry.text("model"))
		}
		switch {
		case entry.text("type") == "powerSupply", entry.text("type") == "fan":
			i.addModule(entry.text("type"), entry)
		case vocabulary.IsPlaceholder(asset.FieldSerial, serial):
		case entry.text("ip") != "" && entry.text("mac") != "":
			row := Row{asset.FieldClass: "access_point", asset.FieldSerial: serial}
			if namesakes[name] == 1 { // some controllers report the series as the name
				row.Set(asset.FieldName, name)
			}
			row.Set(asset.FieldModel, entry.text("model"))
			row.Set(asset.FieldFirmware, entry.text("firmware"))
			row.Set(asset.FieldIPAddress, entry.text("ip"))
			row.Set(asset.FieldMACAddress, entry.text("mac"))
			accessPoints.Items = append(accessPoints.Items, &Inventory{Rows: []Row{row}})
		default:
			i.addModule("module", entry)
		}
	}
	if len(entries) > 0 {
		i.Related = append(i.Related, accessPoints)
	}
}

// addModule adds an entry of a device's entity table as a component.
func (i *Inventory) addModule(componentType string, entry element) {
	module := asset.Component{Name: entry.text("name", "description")}
	if model := entry.text("model"); model != module.Name {
		module.Detail = model
	}
	if serial := entry.text("serial"); !vocabulary.IsPlaceholder(asset.FieldSerial, serial) {
		module.Serial = serial
	}
	i.Components[componentType] = append(i.Components[componentType], module)
}

// readPort converts an entry of the interface table.
func readPort(entry element) asset.Port {
	kind := entry.number("iftype")
	port := asset.Port{
		Name: entry.text("ifname", "ifdescr", "ifnumber"), Description: entry.text("ifalias"), MAC: NormaliseMAC(entry.text("mac")),
		Addresses: addresses(entry), SpeedMbps: entry.number("ifspeed") / 1e6, Status: portStatus(entry.text("ifstatus")),
		Virtual:    kind != 0 && kind != typeFibreChannel && kind != typeWireless && !slices.Contains(ethernetTypes, kind),
		Neighbours: neighbours(entry),
	}
	if portStatus(entry.text("ifinternalstatus")) == asset.PortDown {
		port.Status = asset.PortDisabled
	}
	for _, vlan := range append(entry.all("vlans"), entry.all("vlans", "vlan")...) {
		port.VLANs = append(port.VLANs, vlan.texts("number")...)
	}
	return port
}

// neighbours returns the devices that announce themselves on a port or, without any, the only MAC address that the port has learned.
// Several addresses mean that another switch is in between.
func neighbours(port element) (found []asset.Neighbour) {
	var learned []string
	for _, entry := range append(port.all("connections"), port.all("connections", "connection")...) {
		learned = append(learned, entry.texts("mac")...)
		if entry.text("sysname", "sysmac", "ip") != "" {
			found = append(found, asset.Neighbour{
				Name: entry.text("sysname"), MAC: NormaliseMAC(entry.text("sysmac", "mac")), Address: entry.text("ip"),
				Port: entry.text("ifdescr", "ifnumber"), Description: entry.text("model", "sysdescr"),
			})
		}
	}
	if len(found) == 0 && len(learned) == 1 && NormaliseMAC(learned[0]) != "" {
		return []asset.Neighbour{{MAC: NormaliseMAC(learned[0]), Learned: true}}
	}
	return found
}

// portStatus converts ifOperStatus or its name.
func portStatus(text string) string {
	switch strings.ToLower(text) {
	case "1", "up", "up(1)":
		return asset.PortUp
	case "2", "down", "down(2)", "5", "dormant", "6", "7":
		return asset.PortDown
	}
	return ""
}

// addresses returns the usable IP addresses of a device or port.
func addresses(entry element) []string {
	return reachable(entry.texts("ip"), entry.texts("ips"), entry.child("ips").texts("ip"))
}

// reachable returns the distinct addresses in lists that other devices can use, IPv4 first.
func reachable(lists ...[]string) []string {
	var v4, v6 []string
	seen := map[string]bool{}
	for _, address := range slices.Concat(lists...) {
		switch {
		case seen[address] || !IsReachable(address):
		case strings.Contains(address, ":"):
			v6 = append(v6, address)
		default:
			v4 = append(v4, address)
		}
		seen[address] = true
	}
	return append(v4, v6...)
}
