// Package discovery defines network discovery: the address ranges that may be scanned, the scans, and the findings that people review
// before they change the CMDB.
//
// Package mib interprets SNMP values, scanner talks to the network, service runs scans, and httpapi serves the review and the map.
package discovery

import (
	"encoding/json"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// The record kinds. Ranges belong to the organisation; scans and findings belong to the range's site, like its assets.
const (
	KindRange   = "discovery_range"
	KindScan    = "discovery_scan"
	KindFinding = "discovery_finding"
)

// Fields of a range.
const (
	FieldAddresses   = "scan_addresses"
	FieldExclusions  = "scan_exclusions"
	FieldEnabled     = "scan_enabled"
	FieldSite        = "scan_site"
	FieldRate        = "scan_rate"
	FieldInterval    = "scan_interval"
	FieldPing        = "scan_ping"
	FieldReverseDNS  = "scan_reverse_dns"
	FieldDNSServer   = "scan_dns_server"
	FieldPort        = "snmp_port"
	FieldCredentials = "snmp_credentials" // a summary without secrets; empty if the range has no credentials
	FieldNode        = "scan_node"
	FieldLaptops     = "scan_laptops"
)

// Fields of scans and findings.
const (
	FieldRange     = "scan_range"
	FieldScanner   = "scan_device"
	FieldResult    = "scan_result" // a Progress or a Sighting; only the scanning device writes it
	FieldCancelled = "scan_cancelled"
	FieldIgnored   = "scan_ignored" // the proposals of a finding that people have ignored
)

// Permission is needed to start scans and to review findings.
const Permission = "asset.edit"

// Kinds returns the area's record kinds.
func Kinds() []record.Kind {
	field := func(name, label string, of record.Type) record.Definition {
		return record.Definition{Name: name, Label: label, Rule: record.RuleRegister, Type: of}
	}
	ref := func(name, label, target string) record.Definition {
		return record.Definition{Name: name, Label: label, Rule: record.RuleRegister, Type: record.TypeRef, Target: target, Filter: true}
	}
	internal := func(name, label string, own ...record.Definition) record.Kind {
		return trait.Compose(record.Kind{Name: name, Label: label, Title: trait.FieldTitle, Fields: append([]record.Definition{
			field(trait.FieldTitle, "Title", record.TypeText), ref(FieldRange, "Discovery range", KindRange),
			field(FieldResult, "Scan result", record.TypeEntry),
		}, own...)}, trait.Internal)
	}
	return []record.Kind{
		trait.Compose(record.Kind{
			Name: KindRange, Label: "Discovery range", Shared: true, Title: trait.FieldTitle, Fields: []record.Definition{
				field(FieldAddresses, "Addresses to scan", record.TypeText),
				field(FieldExclusions, "Excluded addresses", record.TypeText),
				field(FieldEnabled, "Allow scans", record.TypeFlag),
				field(FieldSite, "Target site", record.TypeText),
				field(FieldRate, "Requests per second", record.TypeInteger),
				field(FieldInterval, "Scan interval (hours)", record.TypeInteger),
				field(FieldPing, "Ping each address", record.TypeFlag),
				field(FieldReverseDNS, "Reverse DNS", record.TypeFlag),
				field(FieldDNSServer, "DNS server", record.TypeText),
				field(FieldPort, "SNMP port", record.TypeInteger),
				field(FieldCredentials, "SNMP credentials", record.TypeText),
				ref(FieldNode, "Scanning node", identity.Device),
				{Name: FieldLaptops, Label: "Scanning laptops", Rule: record.RuleSet, Type: record.TypeRef, Target: identity.Device},
			},
		}, trait.Titled, trait.Privileged),
		internal(
			KindScan, "Discovery scan", ref(FieldScanner, "Scanned from", identity.Device),
			field(FieldCancelled, "Scan cancelled", record.TypeFlag),
		),
		internal(
			KindFinding, "Discovery finding",
			record.Definition{Name: FieldIgnored, Label: "Ignored proposals", Rule: record.RuleSet, Type: record.TypeText},
		),
	}
}

const resultKey = "json"

// EncodeResult returns the value of FieldResult.
func EncodeResult[T Progress | Sighting](result T) record.Value {
	raw, _ := json.Marshal(result) // both types hold only plain values
	return record.Named(map[string]record.Value{resultKey: record.Bytes(raw)})
}

// decodeResult reads FieldResult. ok is false if it is empty or unreadable.
func decodeResult[T Progress | Sighting](state *record.State) (result T, ok bool) {
	err := json.Unmarshal(state.Shown(FieldResult).AsNamed()[resultKey].AsBytes(), &result)
	return result, err == nil
}
