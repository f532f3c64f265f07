package inventory

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
)

// componentSections says which sections of an inventory list components, and how to name and describe an entry.
var componentSections = []struct {
	section, componentType string
	nameKeys               []string
	detail                 func(element) string
}{
	{"cpus", "processor", []string{"name", "type"}, func(e element) string {
		return join(" × ", e.text("core", "cores"), withUnit(e.number("speed"), "MHz"))
	}},
	{"memories", "memory", []string{"caption", "description"}, func(e element) string {
		return join(", ", withUnit(e.number("capacity"), "MB"), e.text("type"), withUnit(e.number("speed"), "MHz"))
	}},
	{"storages", "disk", []string{"model", "name"}, func(e element) string { return withUnit(e.number("disksize")/1000, "GB") }},
	{"videos", "graphics", []string{"name", "chipset"}, func(e element) string { return withUnit(e.number("memory"), "MB") }},
	{"batteries", "battery", []string{"name", "manufacturer"}, func(e element) string {
		return join(" / ", withUnit(e.number("real_capacity")/1000, "Wh"), withUnit(e.number("capacity")/1000, "Wh"))
	}},
	{"powersupplies", "powerSupply", []string{"name", "partnum"}, func(e element) string { return withUnit(e.number("power_max"), "W") }},
	{"simcards", "sim", []string{"operator_name", "iccid"}, func(e element) string { return e.text("phone_number", "line_number") }},
	{"firmwares", "firmware", []string{"name"}, func(e element) string { return e.text("version") }},
	{"antivirus", "antivirus", []string{"name"}, func(e element) string { return e.text("version") }},
	{"printers", "printer", []string{"name"}, func(e element) string { return e.text("driver") }},
	{"remote_mgmt", "remoteAccess", []string{"type"}, func(e element) string { return e.text("id") }},
}

// components returns a device's components by type. Agents leave out empty sections, so in a complete inventory a missing one means that
// the device has no such component.
func components(content element, isComplete bool) map[string][]asset.Component {
	found := map[string][]asset.Component{}
	for _, kind := range componentSections {
		if isComplete || content[kind.section] != nil {
			found[kind.componentType] = []asset.Component{}
		}
		for _, entry := range content.all(kind.section) {
			component := asset.Component{Name: entry.text(kind.nameKeys...), Detail: kind.detail(entry)}
			if serial := entry.text("serial", "serialnumber", "iccid"); !vocabulary.IsPlaceholder(asset.FieldSerial, serial) {
				component.Serial = serial
			}
			if isEmptySlot := kind.section == "memories" && entry.number("capacity") == 0; component.Name != "" && !isEmptySlot {
				found[kind.componentType] = append(found[kind.componentType], component)
			}
		}
	}
	return found
}

// volumes returns the file systems that hold data. Unix agents put the mount point into the key "type".
func volumes(content element) (found []asset.Volume) {
	for _, drive := range content.all("drives") {
		volume := asset.Volume{FileSystem: drive.text("filesystem"), TotalMB: drive.number("total"), FreeMB: drive.number("free")}
		if strings.HasPrefix(drive.text("type"), "/") {
			volume.Name = drive.text("type")
		}
		volume.Name = cmp.Or(volume.Name, drive.text("letter", "volumn", "label"), fmt.Sprint("#", len(found)+1))
		if volume.TotalMB > 0 && !slices.Contains([]string{"squashfs", "tmpfs", "devtmpfs"}, volume.FileSystem) {
			found = append(found, volume)
		}
	}
	return found
}

// withUnit formats a positive number with its unit, and returns "" for any other.
func withUnit(number int64, unit string) string {
	if number <= 0 {
		return ""
	}
	return fmt.Sprint(number, " ", unit)
}

// join joins the parts that are not empty.
func join(separator string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), separator)
}
