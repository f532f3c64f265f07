package asset

import "holdfast/backend/engine/record"

// The attributes of the built-in classes that inventories fill. A site's classes may lack any of them.
const (
	FieldOperatingSystem  = record.CustomFieldPrefix + "operating_system"
	FieldProcessor        = record.CustomFieldPrefix + "processor"
	FieldProcessorCount   = record.CustomFieldPrefix + "processors"
	FieldCores            = record.CustomFieldPrefix + "cores"
	FieldMemory           = record.CustomFieldPrefix + "memory" // in GB
	FieldDisk             = record.CustomFieldPrefix + "disk"   // in GB
	FieldIPAddress        = record.CustomFieldPrefix + "ip_address"
	FieldMACAddress       = record.CustomFieldPrefix + "mac_address"
	FieldDiskEncrypted    = record.CustomFieldPrefix + "disk_encrypted"
	FieldAntivirusCurrent = record.CustomFieldPrefix + "virus_guard_current"
	FieldFirmware         = record.CustomFieldPrefix + "firmware"
	FieldPortCount        = record.CustomFieldPrefix + "ports"
	FieldPhoneNumber      = record.CustomFieldPrefix + "phone_number"
	FieldVersion          = record.CustomFieldPrefix + "version"
)

// The statuses of a port.
const (
	PortUp       = "up"
	PortDown     = "down"
	PortDisabled = "disabled"
)

// Port is a network interface.
type Port struct {
	Name        string      `json:"name"`
	Description string      `json:"description,omitempty"`
	MAC         string      `json:"mac,omitempty"`
	Addresses   []string    `json:"addresses,omitempty"`
	VLANs       []string    `json:"vlans,omitempty"`
	SpeedMbps   int64       `json:"speedMbps,omitempty"`
	Status      string      `json:"status,omitempty"`
	Virtual     bool        `json:"virtual,omitempty"` // a VLAN interface, loopback or aggregate
	Neighbours  []Neighbour `json:"neighbours,omitempty"`
}

// Neighbour is the device at the other end of a port.
type Neighbour struct {
	Name        string `json:"name,omitempty"`
	MAC         string `json:"mac,omitempty"`
	Address     string `json:"address,omitempty"`
	Port        string `json:"port,omitempty"`
	Description string `json:"description,omitempty"`
	// Learned marks an entry of the forwarding table, as opposed to LLDP or CDP. It expires within minutes, so it creates no relation.
	Learned bool `json:"learned,omitempty"`
	// Asset is set by reconciliation once the neighbour is in the CMDB.
	Asset record.ID `json:"asset,omitzero"`
}

// Supply is a consumable inside a device, such as a toner cartridge.
type Supply struct {
	Name    string `json:"name,omitempty"`
	Type    string `json:"type,omitempty"`    // toner, ink, drum, waste, battery and so on
	Colour  string `json:"colour,omitempty"`  // black, cyan, magenta or yellow
	Percent *int   `json:"percent,omitempty"` // what remains; nil if unknown
	Level   string `json:"level,omitempty"`   // what the device reports instead of a percentage, such as "OK"
}

// Volume is a mounted file system.
type Volume struct {
	Name       string `json:"name"`
	FileSystem string `json:"fileSystem,omitempty"`
	TotalMB    int64  `json:"totalMB"`
	FreeMB     int64  `json:"freeMB"`
}

// Component is a part of a device that is not an asset of its own, such as a memory module or a container.
type Component struct {
	Name   string `json:"name"`
	Detail string `json:"detail,omitempty"`
	Serial string `json:"serial,omitempty"`
	State  string `json:"state,omitempty"` // of a container, such as running
}

// CounterTotal is the page counter of everything that a printer has printed.
const CounterTotal = "total"

// Properties are reported facts for which assets have no field.
const (
	PropertyIMEI        = "imei"
	PropertyCompliance  = "compliance"
	PropertyOwnership   = "ownership"
	PropertyDescription = "description"
	PropertyContact     = "contact"
)
