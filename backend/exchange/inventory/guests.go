package inventory

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/engine/link"
	"holdfast/backend/itsm/asset"
)

// addGuests adds the virtual machines and database servers that run on a computer. Application containers are replaced with every
// deployment, so they are components and not assets.
func (i *Inventory) addGuests(content element, partial bool) {
	if content["virtualmachines"] != nil || !partial { // agents leave out an empty section
		machines, containers := Related{Section: "virtual_machines", As: link.Hosts}, []asset.Component{}
		for _, entry := range content.all("virtualmachines") {
			switch kind := strings.ToLower(entry.text("vmtype")); {
			case entry.text("name") == "":
			case kind == "docker" || kind == "podman" || kind == "" && entry.text("image") != "":
				container := asset.Component{Name: entry.text("name"), Detail: entry.text("image"), State: entry.text("status")}
				containers = append(containers, container)
			default:
				machines.Items = append(machines.Items, readVirtualMachine(entry))
			}
		}
		i.Related, i.Components["container"] = append(i.Related, machines), containers
	}
	if content["databases_services"] != nil { // they need credentials, so even a full inventory may lack them
		servers := Related{Section: "database_servers", As: link.Hosts}
		for _, entry := range content.all("databases_services") {
			if entry.text("name", "type") != "" {
				servers.Items = append(servers.Items, readDatabaseServer(entry, cmp.Or(i.Rows[0][asset.FieldName], i.DefaultName)))
			}
		}
		i.Related = append(i.Related, servers)
	}
}

// readVirtualMachine converts what a hypervisor knows about a guest.
func readVirtualMachine(entry element) *Inventory {
	row, properties := Row{asset.FieldName: entry.text("name"), asset.FieldClass: "virtual_machine"}, Row{}
	row.Set(asset.FieldSerial, entry.text("serial"))
	row.Set(asset.FieldMemory, gigabytes(entry.number("memory"), 1024))
	row.Set(asset.FieldIPAddress, entry.text("ipaddress"))
	row.Set(asset.FieldMACAddress, strings.Split(entry.text("mac"), "/")[0])
	row.Set(asset.FieldOperatingSystem, entry.child("operatingsystem").text("full_name"))
	properties.Set("uuid", entry.text("uuid"))
	properties.Set("hypervisor", entry.text("subsystem", "vmtype"))
	properties.Set("state", entry.text("status"))
	properties.Set("vcpus", entry.text("vcpu"))
	properties.Set(asset.PropertyDescription, entry.text("comment"))
	machine := &Inventory{Rows: []Row{row}, UUID: entry.text("uuid"), Properties: properties}
	if len(machine.UUID) < 32 { // Proxmox and LXC report a number that is unique only on the host
		machine.UUID, machine.ExternalID = "", cmp.Or(machine.UUID, entry.text("name"))
	}
	return machine
}

// systemDatabases exist on every server of their type.
var systemDatabases = []string{
	"information_schema", "performance_schema", "mysql", "sys", "template0", "template1", "master", "model", "msdb", "tempdb",
}

// readDatabaseServer converts a database server with its databases. Their names include the host, because most servers have the same.
func readDatabaseServer(entry element, host string) *Inventory {
	name := entry.text("name", "type")
	server := readDatabase(entry, name+" ("+host+")", join(":", name, entry.text("port")))
	if entry["databases"] == nil {
		return server
	}
	databases := Related{Section: "databases", As: link.NeededBy}
	for _, database := range entry.all("databases") {
		if own := database.text("name"); own != "" && !slices.Contains(systemDatabases, own) {
			databases.Items = append(databases.Items, readDatabase(database, own+" ("+name+", "+host+")", own))
		}
	}
	server.Related = []Related{databases}
	return server
}

// readDatabase converts the values that database servers and databases share.
func readDatabase(entry element, name, id string) *Inventory {
	row, properties := Row{asset.FieldName: name, asset.FieldClass: "database"}, Row{}
	row.Set(asset.FieldVersion, entry.text("version"))
	row.Set(asset.FieldManufacturer, entry.text("manufacturer"))
	properties.Set("port", entry.text("port"))
	properties.Set("size", withUnit(entry.number("size"), "MB"))
	properties.Set("lastBackup", entry.text("last_backup_date"))
	return &Inventory{Rows: []Row{row}, ExternalID: id, Properties: properties}
}
