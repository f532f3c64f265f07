package hostinventory

import (
	"cmp"
	"io/fs"
	"slices"
	"strconv"
	"strings"
)

// collectLinux reads sysfs, procfs and the package manager. Only root may read the serial number and the UUID.
func collectLinux(h host, c *content) {
	dmi := func(name string) string { return h.read("sys/class/dmi/id/" + name) }
	c.BIOS = bios{
		Manufacturer: dmi("sys_vendor"), Model: cmp.Or(dmi("product_name"), h.read("proc/device-tree/model")),
		Serial: cmp.Or(dmi("product_serial"), h.read("proc/device-tree/serial-number")), Tag: dmi("chassis_asset_tag"),
		Version: dmi("bios_version"),
	}
	c.Hardware.UUID, c.Hardware.Chassis = dmi("product_uuid"), chassisNames[leadingNumber(dmi("chassis_type"))]
	c.Hardware.Hypervisor = c.BIOS.hypervisor()
	// Firecracker and WSL have no DMI. With DMI the flag proves nothing, because a Xen host has it too.
	if c.BIOS.Manufacturer == "" && slices.Contains(strings.Fields(h.read("proc/cpuinfo")), "hypervisor") {
		c.Hardware.Hypervisor = cmp.Or(c.Hardware.Hypervisor, "Virtual Machine")
	}
	c.Hardware.MemoryMB = leadingNumber(keyValues(h.read("proc/meminfo"), ":")["MemTotal"]) >> 10
	c.Hardware.User, _, _ = strings.Cut(h.output("who"), " ")
	release := keyValues(cmp.Or(h.read("etc/os-release"), h.read("usr/lib/os-release")), "=")
	c.System.Name, c.System.Version = cmp.Or(release["PRETTY_NAME"], "Linux"), release["VERSION_ID"]
	c.System.Kernel = h.read("proc/sys/kernel/osrelease")
	sockets := map[string]bool{}
	for block := range strings.SplitSeq(h.read("proc/cpuinfo"), "\n\n") {
		if cpu := keyValues(block, ":"); cpu["model name"] != "" && !sockets[cpu["physical id"]] {
			sockets[cpu["physical id"]] = true
			c.Processors = append(c.Processors, processor{cpu["model name"], leadingNumber(cpu["cpu cores"])})
		}
	}
	c.Disks, c.Volumes, c.Programs = linuxDisks(h), linuxVolumes(h), linuxPackages(h)
}

// linuxDisks returns the fixed disks. Loop, RAID and mapped devices have no hardware behind them.
func linuxDisks(h host) (disks []disk) {
	const sectorBytes = 512
	entries, _ := fs.ReadDir(h.files, "sys/block")
	for _, entry := range entries {
		folder := "sys/block/" + entry.Name() + "/"
		if _, err := fs.Stat(h.files, folder+"device"); err == nil && h.read(folder+"removable") != "1" {
			disks = append(disks, disk{
				Model: cmp.Or(h.read(folder+"device/model"), entry.Name()), Serial: h.read(folder + "device/serial"),
				SizeMB: leadingNumber(h.read(folder+"size")) * sectorBytes / 1e6,
			})
		}
	}
	return disks
}

// linuxVolumes returns the local file systems, and for the root whether it is on an encrypted device.
func linuxVolumes(h host) (volumes []volume) {
	table, _ := h.run("df", "-PTkl") // it fails if any one mount is unreadable, but still lists the others
	for line := range strings.Lines(table) {
		columns := strings.Fields(line)
		if len(columns) < 7 || !strings.HasPrefix(columns[0], "/dev/") && columns[1] != "zfs" && columns[6] != "/" {
			continue
		}
		one := volume{
			Mount: strings.Join(columns[6:], " "), FileSystem: columns[1], TotalMB: leadingNumber(columns[2]) >> 10,
			FreeMB: leadingNumber(columns[4]) >> 10,
		}
		if one.Mount == "/" {
			if layers := strings.Fields(h.output("lsblk", "-snlo", "TYPE", columns[0])); len(layers) > 0 {
				one.Encrypted = encryptionStatus[slices.Contains(layers, "crypt")]
			}
		}
		volumes = append(volumes, one)
	}
	return volumes
}

// linuxPackages returns the packages that dpkg, RPM or pacman has installed.
func linuxPackages(h host) (programs []program) {
	for block := range strings.SplitSeq(h.read("var/lib/dpkg/status"), "\n\n") {
		if entry := keyValues(block, ":"); strings.HasSuffix(entry["Status"], " installed") {
			programs = append(programs, program{Name: entry["Package"], Version: entry["Version"]})
		}
	}
	if len(programs) > 0 {
		return programs
	}
	list := cmp.Or(h.output("rpm", "-qa", "--qf", `%{NAME} %{VERSION}-%{RELEASE} %{VENDOR}\n`), h.output("pacman", "-Q"))
	for line := range strings.Lines(list) {
		if words := strings.Fields(strings.ReplaceAll(line, "(none)", "")); len(words) >= 2 {
			programs = append(programs, program{words[0], words[1], strings.Join(words[2:], " ")})
		}
	}
	return programs
}

// keyValues parses lines of a key, a separator and a value, which may be quoted. It ignores indented continuation lines.
func keyValues(text, separator string) map[string]string {
	values := map[string]string{}
	for line := range strings.Lines(text) {
		if key, value, found := strings.Cut(line, separator); found && !strings.HasPrefix(line, " ") {
			values[strings.TrimSpace(key)] = strings.Trim(value, " \t\n\"'")
		}
	}
	return values
}

// leadingNumber returns the number in a text such as "16 GB", or 0.
func leadingNumber(text string) int64 {
	digits, _, _ := strings.Cut(text, " ")
	number, _ := strconv.ParseInt(digits, 10, 64)
	return number
}
