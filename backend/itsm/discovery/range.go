package discovery

import (
	"cmp"
	"net/netip"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Defaults and limits of a range.
const (
	DefaultRate      = 50
	DefaultPort      = 161
	rateMax          = 1000
	intervalHoursMax = 30 * 24
)

// Scope is where a range's SNMP requests go.
type Scope struct {
	Addresses  string `json:"addresses"`
	Exclusions string `json:"exclusions"`
	Port       int64  `json:"port"`
}

// Covers reports whether other reaches no address or port that s does not.
func (s Scope) Covers(other Scope) bool {
	own, ownErr := Expand(s.Addresses, s.Exclusions)
	others, otherErr := Expand(other.Addresses, other.Exclusions)
	return ownErr == nil && otherErr == nil && s.Port == other.Port &&
		!slices.ContainsFunc(others, func(a netip.Addr) bool { return !Contains(own, a) })
}

// Range holds the settings of a discovery range.
type Range struct {
	Scope
	ID                        record.ID
	Name, Site                string
	Enabled, Ping, ReverseDNS bool
	DNSServer                 string // empty means the scanning device's resolver
	Rate                      int64  // requests per second
	IntervalHours             int64  // zero means only on request
	Credentials               string // see FieldCredentials
	Node                      record.ID
	Laptops                   []record.ID
}

// RangeOf returns the settings in a range's record.
func RangeOf(state *record.State) Range {
	return Range{
		Scope: Scope{state.Text(FieldAddresses), state.Text(FieldExclusions), cmp.Or(state.Integer(FieldPort), DefaultPort)},
		ID:    state.ID, Name: state.Text(trait.FieldTitle), Site: state.Text(FieldSite),
		Enabled: state.Shown(FieldEnabled).AsFlag() && !state.Archived, Ping: state.Shown(FieldPing).AsFlag(),
		ReverseDNS: state.Shown(FieldReverseDNS).AsFlag(), DNSServer: state.Text(FieldDNSServer),
		Rate: cmp.Or(state.Integer(FieldRate), DefaultRate), IntervalHours: state.Integer(FieldInterval),
		Credentials: state.Text(FieldCredentials), Node: state.Ref(FieldNode), Laptops: state.Refs(FieldLaptops),
	}
}

// Fields returns the values of the range's record, without the set of laptops.
func (r Range) Fields() map[string]record.Value {
	return map[string]record.Value{
		trait.FieldTitle: record.Text(r.Name), FieldSite: record.Text(r.Site), FieldAddresses: record.Text(r.Addresses),
		FieldExclusions: record.Text(r.Exclusions), FieldPort: record.Integer(r.Port), FieldEnabled: record.Flag(r.Enabled),
		FieldPing: record.Flag(r.Ping), FieldReverseDNS: record.Flag(r.ReverseDNS), FieldDNSServer: record.Text(r.DNSServer),
		FieldRate: record.Integer(r.Rate), FieldInterval: record.Integer(r.IntervalHours), FieldCredentials: record.Text(r.Credentials),
		FieldNode: record.Ref(r.Node),
	}
}

// Validate returns a fault.Invalid for the first setting that is wrong.
func (r Range) Validate() error {
	switch _, err := Expand(r.Addresses, r.Exclusions); {
	case strings.TrimSpace(r.Name) == "" || r.Site == "":
		return invalid(i18n.T("netscan.nameRequired", "Enter a name for the range, and select an existing site."))
	case err != nil:
		return err
	case r.Rate < 1 || r.Rate > rateMax:
		return invalid(i18n.T("netscan.invalidRate", "Enter a rate between 1 and {{.maximum}} requests per second.", "maximum", rateMax))
	case r.Port < 1 || r.Port > 65535:
		return invalid(i18n.T("netscan.invalidPort", "Enter an SNMP port between 1 and 65535. The standard port is 161."))
	case r.IntervalHours < 0 || r.IntervalHours > intervalHoursMax:
		return invalid(i18n.T("netscan.invalidInterval", "Enter an interval of 0 to {{.maximum}} hours.", "maximum", intervalHoursMax))
	case r.DNSServer != "" && !r.Resolver().IsValid():
		return invalid(i18n.T("netscan.invalidDNS", "Enter the DNS server as an IP address, such as 192.0.2.53 or 192.0.2.53:5353."))
	case r.Node == record.ID{} && (r.IntervalHours > 0 || len(r.Laptops) == 0):
		return invalid(i18n.T("netscan.scannerRequired", "Select a node or a laptop that scans the range. Scheduled scans need a node."))
	case !r.Ping && r.Credentials == "":
		return invalid(i18n.T("netscan.methodRequired", "A scan would find nothing. Turn on ping, or add an SNMP credential."))
	}
	return nil
}

// Resolver returns the address of the range's DNS server. It is invalid if there is none.
func (r Range) Resolver() netip.AddrPort {
	if address, err := netip.ParseAddr(r.DNSServer); err == nil {
		return netip.AddrPortFrom(address, 53)
	}
	server, _ := netip.ParseAddrPort(r.DNSServer)
	return server
}

// HasScanner reports whether an administrator has chosen a device to scan the range.
func (r Range) HasScanner(device record.ID) bool {
	return device == r.Node || slices.Contains(r.Laptops, device)
}

// IsDue reports whether the schedule calls for a scan, given when the node's last one was requested.
func (r Range) IsDue(last, now time.Time) bool {
	return r.Enabled && r.IntervalHours > 0 && !now.Before(last.Add(time.Duration(r.IntervalHours)*time.Hour))
}
