package clouddirectory

import (
	"cmp"
	"encoding/hex"
	"maps"
	"math"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/exchange/inventory"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
)

// Device is a managed device with its user, whom the caller must find among the people.
type Device struct {
	*inventory.Inventory
	UserID, UserAddress string
}

// newInventory returns the inventory of a device with those values and properties that are set. lastSync is its last check-in.
func newInventory(source, id, lastSync string, values inventory.Row, properties map[string]string) *inventory.Inventory {
	row := inventory.Row{}
	for field, value := range values {
		row.Set(field, value)
	}
	if vocabulary.IsPlaceholder(asset.FieldSerial, row[asset.FieldSerial]) {
		delete(row, asset.FieldSerial)
	}
	maps.DeleteFunc(properties, func(_, value string) bool { return value == "" || value == "unknown" })
	report := &inventory.Inventory{Source: source, ExternalID: id, Rows: []inventory.Row{row}, Properties: properties}
	report.DefaultName = cmp.Or(row[asset.FieldName], strings.TrimSpace(row[asset.FieldModel]+" "+cmp.Or(row[asset.FieldSerial], id)))
	if at, err := time.Parse(time.RFC3339, lastSync); err == nil && at.Unix() > 0 { // "never" is the year 1 or 1970
		report.ObservedAt = at
	}
	return report
}

// latestEnrolments keeps the most recently seen entry of each device. Both providers list a device again for each enrolment, and the
// entries would otherwise overwrite each other in every run. The result is sorted by name, so that a check-in does not change a summary.
func latestEnrolments(devices []Device) []Device {
	slices.SortFunc(devices, func(a, b Device) int {
		return cmp.Or(b.ObservedAt.Compare(a.ObservedAt), strings.Compare(a.ExternalID, b.ExternalID))
	})
	seen := map[string]bool{}
	devices = slices.DeleteFunc(devices, func(device Device) bool {
		key := cmp.Or(strings.ToLower(device.Rows[0][asset.FieldSerial]), device.ExternalID)
		isRepeated := seen[key]
		seen[key] = true
		return isRepeated
	})
	slices.SortFunc(devices, func(a, b Device) int {
		return cmp.Or(strings.Compare(a.DefaultName, b.DefaultName), strings.Compare(a.ExternalID, b.ExternalID))
	})
	return devices
}

// macAddress formats a MAC address, which the providers write without separators. It returns "" for a randomised or invalid one.
func macAddress(written string) string {
	const locallyAdministered = 2
	octets, err := hex.DecodeString(strings.NewReplacer(":", "", "-", "").Replace(written))
	if err != nil || len(octets) != 6 || octets[0]&locallyAdministered != 0 || slices.Max(octets) == 0 {
		return ""
	}
	return net.HardwareAddr(octets).String()
}

// gigabytes rounds a size to whole gigabytes. It returns "" for zero, which means that the size is unknown.
func gigabytes(bytes int64, bytesPerGigabyte float64) string {
	if whole := int64(math.Round(float64(bytes) / bytesPerGigabyte)); whole > 0 {
		return strconv.FormatInt(whole, 10)
	}
	return ""
}

// mobileClass guesses from its model whether a mobile device is a tablet or a phone.
func mobileClass(model string) string {
	if model = strings.ToLower(model); strings.Contains(model, "pad") || strings.Contains(model, "tab") {
		return "tablet"
	}
	return "phone"
}
