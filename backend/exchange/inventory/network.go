package inventory

import (
	"cmp"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
)

// networkSections are what the agent reads from a switch, printer or other device over SNMP.
type networkSections struct {
	Device *struct {
		Type         string   `json:"type"`
		Name         string   `json:"name"`
		Serial       string   `json:"serial"`
		Tag          string   `json:"assettag"`
		Model        string   `json:"model"`
		Manufacturer string   `json:"manufacturer"`
		Location     string   `json:"location"`
		Firmware     string   `json:"firmware"`
		MAC          string   `json:"mac"`
		Addresses    []string `json:"ips"`
	} `json:"network_device"`
	Ports []struct {
		Type int `json:"iftype"`
	} `json:"network_ports"`
	Components []struct {
		Type   string `json:"type"`
		Serial string `json:"serial"`
		Model  string `json:"model"`
	} `json:"network_components"`
}

// ethernetTypes are the IANA interface types of physical Ethernet ports, as opposed to VLANs, loopbacks and aggregates.
var ethernetTypes = []int{6, 7, 62, 69, 117}

// networkClasses are the asset classes by the device type or item type of the inventory.
var networkClasses = map[string]string{
	"networking": "network_device", "networkequipment": "network_device", "printer": "printer", "storage": "storage", "phone": "phone",
	"power": "ups", "computer": "computer",
}

// inventory converts an SNMP scan to an inventory with one row, for the scanned device. If that has no name, its default is the model
// followed by the serial number or tag; the report's device ID names the scanning agent and is not used.
func (n *networkSections) inventory(itemType string) *Inventory {
	scanned, device := n.Device, Row{}
	if scanned == nil {
		return &Inventory{Rows: []Row{device}}
	}
	for _, component := range slices.Backward(n.Components) { // of a stack, the first chassis counts
		if strings.EqualFold(component.Type, "chassis") {
			device.setUnlessPlaceholder(asset.FieldSerial, component.Serial)
			device.setUnlessPlaceholder(asset.FieldModel, component.Model)
		}
	}
	device.setUnlessPlaceholder(asset.FieldName, scanned.Name)
	device.setUnlessPlaceholder(asset.FieldSerial, scanned.Serial)
	device.setUnlessPlaceholder(asset.FieldTag, scanned.Tag)
	device.setUnlessPlaceholder(asset.FieldModel, scanned.Model)
	device.setUnlessPlaceholder(asset.FieldManufacturer, scanned.Manufacturer)
	device.setUnlessPlaceholder(asset.FieldLocation, scanned.Location)
	device.setUnlessPlaceholder(record.CustomFieldPrefix+"mac_address", scanned.MAC)
	device.set(asset.FieldClass, cmp.Or(networkClasses[strings.ToLower(scanned.Type)], networkClasses[strings.ToLower(itemType)]))
	if at := slices.IndexFunc(scanned.Addresses, isReachable); at >= 0 {
		device.set(record.CustomFieldPrefix+"ip_address", scanned.Addresses[at])
	}
	if class := device[asset.FieldClass]; class == "network_device" || class == "storage" {
		device.setUnlessPlaceholder(record.CustomFieldPrefix+"firmware", scanned.Firmware)
	}
	ports := 0
	for _, port := range n.Ports {
		if slices.Contains(ethernetTypes, port.Type) {
			ports++
		}
	}
	if ports > 0 && device[asset.FieldClass] == "network_device" {
		device.set(record.CustomFieldPrefix+"ports", strconv.Itoa(ports))
	}
	read := &Inventory{Rows: []Row{device}, defaultClass: "other"}
	if label := cmp.Or(device[asset.FieldSerial], device[asset.FieldTag]); label != "" {
		read.defaultName = collapseSpaces(device[asset.FieldModel] + " " + label)
	}
	return read
}

// isReachable reports whether an address is one that other devices can use: not loopback, link-local or 0.0.0.0.
func isReachable(address string) bool {
	parsed, err := netip.ParseAddr(strings.TrimSpace(address))
	return err == nil && parsed.IsGlobalUnicast()
}
