package service

import (
	"cmp"
	"strconv"

	"holdfast/backend/exchange/inventory"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/discovery"
)

// inventoryOf converts a finding for the reconciliation that all sources of device data share.
func inventoryOf(p *Proposal) *inventory.Inventory {
	d, row := &p.Device, inventory.Row{}
	result := &inventory.Inventory{
		Source: asset.SourceDiscovery, ObservedAt: p.seenAt, Site: p.scanRange.Site, Rows: []inventory.Row{row},
		Addresses: []string{d.Address.String()}, DefaultName: d.Title(), DefaultClass: d.Class(), Supplies: d.Supplies,
	}
	for field, value := range map[string]string{
		asset.FieldName: cmp.Or(d.Name, d.DNSName), asset.FieldSerial: d.Serial, asset.FieldManufacturer: d.Manufacturer,
		asset.FieldModel: d.Model, asset.FieldLocation: d.Location, asset.FieldFirmware: d.Firmware,
		asset.FieldIPAddress: d.Address.String(), asset.FieldMACAddress: d.MAC,
	} {
		row.Set(field, value)
	}
	if p.sharesName { // a factory name such as "Switch" must not make two devices one asset
		delete(row, asset.FieldName)
		result.DefaultName += " (" + d.Address.String() + ")"
	}
	// These classes are too general to replace one such as "server".
	if d.Type != discovery.Computer && d.Type != discovery.PDU && d.Type != discovery.Unknown {
		row.Set(asset.FieldClass, d.Class())
	}
	if d.MAC != "" {
		result.MACs = []string{d.MAC}
	}
	if d.Problem != discovery.Incomplete { // a partial table would remove relations
		result.Ports = d.Ports
	}
	if count := physicalPorts(result.Ports); count > 0 {
		row.Set(asset.FieldPortCount, strconv.Itoa(count))
	}
	if d.Pages > 0 {
		result.Counters = map[string]int64{asset.CounterTotal: d.Pages}
	}
	if d.HasSNMP {
		result.Properties = map[string]string{asset.PropertyDescription: d.Description, asset.PropertyContact: d.Contact}
	}
	return result
}

func inventoriesOf(proposals []*Proposal) (all []*inventory.Inventory) {
	for _, p := range proposals {
		all = append(all, inventoryOf(p))
	}
	return all
}

func physicalPorts(ports []asset.Port) (count int) {
	for _, port := range ports {
		if !port.Virtual {
			count++
		}
	}
	return count
}
