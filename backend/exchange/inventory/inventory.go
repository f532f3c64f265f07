// Package inventory defines what a source reports about a device, and parses the JSON and XML inventories of the GLPI, FusionInventory
// and OCS Inventory agents. Package reconcile applies inventories to assets.
package inventory

import (
	"encoding/hex"
	"net"
	"net/netip"
	"strings"
	"time"
	"unicode"

	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
)

// Inventory is one source's report on one device. A nil slice or a missing key means that something was not reported and stays as it
// is, whereas an empty slice means that the device has none.
type Inventory struct {
	Source     string    `json:"source"`
	ObservedAt time.Time `json:"observedAt,omitzero"` // zero means now
	Site       string    `json:"site,omitzero"`       // of a new asset; empty means the importing person's
	Rows       []Row     `json:"rows"`                // the device itself, followed by its parts, such as monitors

	ExternalID string   `json:"externalId,omitzero"` // the source's permanent id; within Related, it is unique only on its host
	UUID       string   `json:"uuid,omitzero"`
	MACs       []string `json:"macs,omitzero"`      // in addition to those of the row and the ports
	Addresses  []string `json:"addresses,omitzero"` // in addition to that of the row

	// DefaultName and DefaultClass are assumed for a new asset whose row has none.
	DefaultName  string `json:"defaultName,omitzero"`
	DefaultClass string `json:"defaultClass,omitzero"`

	Programs   []string                     `json:"programs,omitzero"` // each as asset.Program.Text; empty means not scanned
	Ports      []asset.Port                 `json:"ports,omitzero"`
	Supplies   []asset.Supply               `json:"supplies,omitzero"`
	Volumes    []asset.Volume               `json:"volumes,omitzero"`
	Counters   map[string]int64             `json:"counters,omitzero"`
	Properties map[string]string            `json:"properties,omitzero"`
	Components map[string][]asset.Component `json:"components,omitzero"` // by type
	Related    []Related                    `json:"related,omitzero"`
}

// Related is the complete list of one type of configuration item that a device reports on, such as its virtual machines.
type Related struct {
	Section string       `json:"section"`
	As      string       `json:"as"` // the link type from the device to the items
	Items   []*Inventory `json:"items"`
}

// Row holds a device's values by asset field. The user is a login, an email address or a person's id.
type Row map[string]string

// Set stores a cleaned value, unless it is blank or a manufacturer's placeholder such as "To Be Filled By O.E.M.".
func (r Row) Set(field, value string) {
	if field == asset.FieldMACAddress {
		value = NormaliseMAC(value)
	}
	if value = Clean(value); value != "" && (field == asset.FieldName || !vocabulary.IsPlaceholder(field, value)) {
		r[field] = value
	}
}

// textBytesMax bounds each reported text.
const textBytesMax = 255

// Clean returns text as one bounded line of valid UTF-8, with single spaces.
func Clean(text string) string {
	text = strings.Join(strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) }), " ")
	return strings.TrimSpace(strings.ToValidUTF8(text[:min(len(text), textBytesMax)], ""))
}

var macSeparators = strings.NewReplacer(":", "", "-", "", ".", "", " ", "")

// NormaliseMAC returns a MAC address in lower case with colons. It returns "" for other text, and for the addresses that Android, Windows
// and VPN clients use on every device.
func NormaliseMAC(text string) string {
	digits := strings.ToLower(macSeparators.Replace(text))
	switch digits {
	case "000000000000", "ffffffffffff", "020000000000", "204153594eff", "505054503030", "33506f453030", "00059a3c7a00", "00090ffe0001":
		return ""
	}
	if raw, err := hex.DecodeString(digits); err == nil && len(raw) == 6 {
		return net.HardwareAddr(raw).String()
	}
	return ""
}

// IsReachable reports whether an address is one that other devices can use: not loopback, link-local or 0.0.0.0.
func IsReachable(address string) bool {
	parsed, err := netip.ParseAddr(address)
	return err == nil && parsed.IsGlobalUnicast()
}
