package inventory

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/itsm/asset"
)

// PropertyAgent is the name and version of the agent.
const PropertyAgent = "agent"

// agentStart matches the time of the first start, which the agent appends to the host name to form its device ID.
var agentStart = regexp.MustCompile(`-\d{4}(-\d{2}){5}$`)

// readComputer converts the inventory of the computer or phone on which an agent runs.
func readComputer(root, content element) *Inventory {
	hardware, bios, system := content.child("hardware"), content.child("bios"), content.child("operatingsystem")
	device, properties := Row{}, Row{}
	device.Set(asset.FieldName, hardware.text("name"))
	device.Set(asset.FieldClass, computerClass(root.text("itemtype"), content))
	device.Set(asset.FieldSerial, bios.text("ssn"))
	if tag := bios.text("assettag"); !strings.HasSuffix(tag, "-keys") { // the Android agent reports how the system is signed
		device.Set(asset.FieldTag, tag)
	}
	device.Set(asset.FieldManufacturer, bios.text("smanufacturer"))
	device.Set(asset.FieldModel, bios.text("smodel"))
	device.Set(asset.FieldUser, hardware.text("lastloggeduser", "userid"))
	device.Set(asset.FieldOperatingSystem, withVersion(hardware.text("osname"), hardware.text("osversion")))
	device.Set(asset.FieldOperatingSystem, withVersion(system.text("full_name"), system.text("version")))
	device.Set(asset.FieldPhoneNumber, content.child("simcards").text("phone_number", "line_number"))
	setCapacity(device, content)
	setSecurity(device, content)
	properties.Set("uuid", hardware.text("uuid"))
	properties.Set("domain", hardware.text("workgroup"))
	properties.Set("kernel", system.text("kernel_version"))
	properties.Set("bios", bios.text("bversion"))
	properties.Set(PropertyAgent, content.text("versionclient"))
	properties.Set("tag", root.text("tag"))
	properties.Set(asset.PropertyIMEI, strings.Join(content.child("modems").texts("imei"), ", "))
	read := &Inventory{
		Source: asset.SourceAgent, ObservedAt: observedAt(content), UUID: hardware.text("uuid"),
		Rows:        append([]Row{device}, monitors(content, device[asset.FieldUser])...),
		DefaultName: cmp.Or(agentStart.ReplaceAllString(root.text("deviceid"), ""), root.text("deviceid")), DefaultClass: "computer",
		Programs: programs(content), Ports: adapters(content), Volumes: volumes(content),
		Components: components(content, !root.flag("partial")), Properties: properties,
	}
	for _, port := range read.Ports {
		if !port.Virtual && port.Status != asset.PortDown && len(port.Addresses) > 0 {
			device.Set(asset.FieldIPAddress, port.Addresses[0])
			device.Set(asset.FieldMACAddress, port.MAC)
			break
		}
	}
	read.addGuests(content, root.flag("partial"))
	return read
}

// observedAt returns when the agent ran, or the zero time. A time without a zone is read as UTC.
func observedAt(content element) time.Time {
	offset := cmp.Or(content.child("operatingsystem").child("timezone").text("offset"), "+0000")
	at, _ := time.Parse(time.DateTime+"-0700", content.child("accesslog").text("logdate")+offset)
	return at.UTC()
}

// withVersion appends a version to the name of an operating system, unless the name contains it.
func withVersion(name, version string) string {
	if name == "" || strings.Contains(name, version) {
		return name
	}
	return name + " " + version
}

// setCapacity sets the processor, the memory and the size of the largest fixed disk.
func setCapacity(device Row, content element) {
	processor := content.child("cpus")
	device.Set(asset.FieldProcessor, cmp.Or(processor.text("name", "type"), content.child("hardware").text("processort")))
	if cores := processor.number("core", "cores"); cores > 0 && device[asset.FieldClass] == "server" { // licences are counted by them
		device.Set(asset.FieldProcessorCount, strconv.Itoa(len(content.all("cpus"))))
		device.Set(asset.FieldCores, strconv.FormatInt(cores, 10))
	}
	device.Set(asset.FieldMemory, gigabytes(content.child("hardware").number("memory"), 1024))
	largest := int64(0)
	for _, disk := range content.all("storages") {
		if !strings.Contains(strings.ToLower(disk.text("type")), "removable") {
			largest = max(largest, disk.number("disksize"))
		}
	}
	device.Set(asset.FieldDisk, gigabytes(largest, 1000))
}

// gigabytes converts megabytes to whole gigabytes, rounding: 16,301 MB of memory are "16". It returns "" for an implausible value.
func gigabytes(megabytes, megabytesPerGigabyte int64) string {
	if whole := (megabytes + megabytesPerGigabyte/2) / megabytesPerGigabyte; whole >= 1 && whole < 1<<31 {
		return strconv.FormatInt(whole, 10)
	}
	return ""
}

// setSecurity sets whether the system disk is encrypted and whether any antivirus is enabled and up to date, if the agent reported that.
func setSecurity(device Row, content element) {
	for _, drive := range content.all("drives") {
		if (drive.flag("systemdrive") || drive.text("type") == "/") && drive.text("encrypt_status") != "" {
			device.Set(asset.FieldDiskEncrypted, strconv.FormatBool(drive.flag("encrypt_status")))
		}
	}
	current := false
	for _, antivirus := range content.all("antivirus") {
		current = current || antivirus.flag("enabled") && antivirus.flag("uptodate")
		device.Set(asset.FieldAntivirusCurrent, strconv.FormatBool(current))
	}
}

// programs returns the installed software, sorted.
func programs(content element) (texts []string) {
	for _, entry := range content.all("softwares") {
		if name := entry.text("name"); name != "" {
			texts = append(texts, asset.Program{Name: name, Version: entry.text("version"), Publisher: entry.text("publisher")}.Text())
		}
	}
	slices.Sort(texts)
	return slices.Compact(texts)
}

// monitors returns a row for each monitor with a serial number. The others cannot be distinguished from the rest of their model.
func monitors(content element, user string) (rows []Row) {
	for _, monitor := range content.all("monitors") {
		row := Row{}
		if row.Set(asset.FieldSerial, monitor.text("serial")); len(row) == 0 {
			continue
		}
		model := cmp.Or(monitor.text("caption", "name"), "Screen")
		row.Set(asset.FieldName, model+" "+row[asset.FieldSerial])
		row.Set(asset.FieldClass, "screen")
		row.Set(asset.FieldModel, model)
		row.Set(asset.FieldManufacturer, monitor.text("manufacturer"))
		row.Set(asset.FieldUser, user)
		rows = append(rows, row)
	}
	return rows
}

// adapters returns a computer's network adapters, which agents list once for each address. It leaves out virtual ones without a usable
// address, such as the loopback and those of containers.
func adapters(content element) (ports []asset.Port) {
	positions := map[[2]string]int{}
	for _, entry := range content.all("networks") {
		port := asset.Port{
			Name: entry.text("description", "type"), MAC: NormaliseMAC(entry.text("mac", "macaddr")), Virtual: entry.flag("virtualdev"),
			SpeedMbps: entry.number("speed"), Status: portStatus(entry.text("status")),
		}
		if strings.Contains(entry.text("speed"), "G") { // the OCS agent writes "1 Gb/s"
			port.SpeedMbps *= 1000
		}
		at, listed := positions[[2]string{port.Name, port.MAC}]
		if !listed {
			at, ports = len(ports), append(ports, port)
			positions[[2]string{port.Name, port.MAC}] = at
		}
		ports[at].Addresses = append(ports[at].Addresses, reachable(entry.texts("ipaddress"), entry.texts("ipaddress6"))...)
	}
	for i := range ports {
		ports[i].Addresses = reachable(ports[i].Addresses)
	}
	return slices.DeleteFunc(ports, func(port asset.Port) bool { return len(port.Addresses) == 0 && (port.Virtual || port.MAC == "") })
}

// chassis maps words in a chassis type to asset classes.
var chassis = []struct{ word, class string }{
	{"laptop", "laptop"}, {"notebook", "laptop"}, {"portable", "laptop"}, {"convertible", "laptop"}, {"detachable", "laptop"},
	{"tablet", "tablet"}, {"phone", "phone"},
	{"server", "server"}, {"rack", "server"}, {"blade", "server"}, {"desktop", "desktop"}, {"tower", "desktop"}, {"all in one", "desktop"},
	{"mini pc", "desktop"},
}

// computerClass returns the asset class that the item type, the virtualisation system or the chassis reveals, or "".
func computerClass(itemType string, content element) string {
	hardware := content.child("hardware")
	if class := networkClasses[strings.ToLower(itemType)]; class != "" && class != "computer" {
		return class
	}
	if system := hardware.text("vmsystem"); system != "" && !strings.EqualFold(system, "physical") {
		return "virtual_machine"
	}
	chassisType := strings.ToLower(cmp.Or(hardware.text("chassis_type"), content.child("bios").text("type")))
	for _, entry := range chassis {
		if strings.Contains(chassisType, entry.word) {
			return entry.class
		}
	}
	if strings.Contains(content.text("versionclient")+hardware.text("osname"), "Android") { // XML has no item type
		return "phone"
	}
	return ""
}
