package discovery

import (
	"cmp"
	"net/netip"

	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/asset"
)

// The types of device.
const (
	Switch      = "switch"
	Router      = "router"
	Firewall    = "firewall"
	AccessPoint = "access_point"
	Controller  = "wireless_controller"
	Printer     = "printer"
	UPS         = "ups"
	PDU         = "pdu"
	Storage     = "storage"
	Phone       = "phone"
	Computer    = "computer"
	Unknown     = "unknown"
)

// deviceTypes holds each type's label and its asset class in the starter pack.
var deviceTypes = map[string]struct {
	class string
	label i18n.Text
}{
	Switch:      {"network_device", i18n.T("netscan.typeSwitch", "Switch")},
	Router:      {"network_device", i18n.T("netscan.typeRouter", "Router")},
	Firewall:    {"network_device", i18n.T("netscan.typeFirewall", "Firewall")},
	Controller:  {"network_device", i18n.T("netscan.typeController", "Wireless controller")},
	AccessPoint: {"access_point", i18n.Term("Access point")},
	Printer:     {"printer", i18n.Term("Printer")},
	UPS:         {"ups", i18n.Term("UPS")},
	PDU:         {"other", i18n.T("netscan.typePDU", "Power distribution unit")},
	Storage:     {"storage", i18n.Term("Storage system")},
	Phone:       {"phone", i18n.Term("Phone")},
	Computer:    {"computer", i18n.Term("Computer")},
	Unknown:     {"other", i18n.Term("Other device")},
}

// Problem says why a device's SNMP data could not be read.
type Problem string

// The problems.
const (
	Silent     Problem = "silent" // SNMP v2c does not answer a wrong community
	Rejected   Problem = "rejected"
	Incomplete Problem = "incomplete"
)

// Message explains the problem. It is empty if there is none.
func (p Problem) Message() i18n.Text {
	switch p {
	case Silent:
		return i18n.T("netscan.silent", "No SNMP response. The community or version is wrong, or SNMP is turned off or blocked.")
	case Rejected:
		return i18n.T("netscan.rejected", "The device rejected the SNMP credentials. Check the user name, passwords and protocols.")
	case Incomplete:
		return i18n.T("netscan.incomplete", "The device stopped answering SNMP requests. Scan again, or lower the rate.")
	}
	return i18n.Text{}
}

// Device is what a scan learned about one address.
type Device struct {
	Address      netip.Addr     `json:"address"`
	DNSName      string         `json:"dnsName,omitempty"`
	HasSNMP      bool           `json:"snmp,omitempty"`
	Problem      Problem        `json:"problem,omitempty"`
	Type         string         `json:"type"`
	Name         string         `json:"name,omitempty"`
	Description  string         `json:"description,omitempty"`
	Contact      string         `json:"contact,omitempty"`
	Location     string         `json:"location,omitempty"`
	Manufacturer string         `json:"manufacturer,omitempty"`
	Model        string         `json:"model,omitempty"`
	Serial       string         `json:"serial,omitempty"`
	Firmware     string         `json:"firmware,omitempty"`
	MAC          string         `json:"mac,omitempty"` // the same at each of the device's addresses
	Pages        int64          `json:"pages,omitempty"`
	Ports        []asset.Port   `json:"ports,omitempty"`
	Supplies     []asset.Supply `json:"supplies,omitempty"`
}

// Key identifies the device from one scan to the next: by its hardware if it reports that, and otherwise by its address.
func (d *Device) Key() string { return cmp.Or(d.Serial+d.MAC, d.Address.String()) }

// Title returns the best name that is known.
func (d *Device) Title() string { return cmp.Or(d.Name, d.DNSName, d.Address.String()) }

// Class returns the key of the device's asset class.
func (d *Device) Class() string { return cmp.Or(deviceTypes[d.Type].class, deviceTypes[Unknown].class) }

// TypeLabel names the type of device.
func (d *Device) TypeLabel() i18n.Text { return deviceTypes[d.Type].label }
