package mib

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"holdfast/backend/itsm/discovery"
)

// Bits of LldpSystemCapabilitiesMap and of sysServices.
const (
	capabilityBridge      = 0x20
	capabilityAccessPoint = 0x10
	capabilityRouter      = 0x08
	capabilityTelephone   = 0x04
	serviceDatalink       = 0x02
	serviceInternet       = 0x04
)

// routerPortsMax is the largest built-in switch of a typical router.
const routerPortsMax = 8

// keywords are the words of a sysDescr that name a type. The first type that matches counts.
var keywords = []struct {
	deviceType string
	words      []string
}{
	{discovery.UPS, []string{"ups"}},
	{discovery.PDU, []string{"pdu", "epdu"}},
	{discovery.Firewall, []string{"firewall", "ngfw", "security appliance", "pfsense", "opnsense"}},
	{discovery.Controller, []string{"wireless controller", "lan controller", "cisco controller"}},
	{discovery.AccessPoint, []string{"access point", "aironet", "ap software", "managed ap", "uap", "k9w7", "k9w8"}},
	{discovery.Switch, []string{"switch", "catalyst", "nx os", "edgeswitch", "usw", "routeros crs"}},
	{discovery.Router, []string{"router", "routeros", "edgeos", "vyatta", "vyos", "isr", "asr", "ios xr"}},
	{discovery.Printer, []string{"printer"}},
}

// productLines match a manufacturer's chassis model or sysDescr where keywords and capabilities mislead: branch routers have a built-in
// switch, the Catalyst 8000 is a router, and Junos calls switches and firewalls "internet router" too.
var productLines = []struct {
	manufacturer, deviceType string
	pattern                  *regexp.Regexp
}{
	{"Cisco", discovery.Switch, regexp.MustCompile(`^WS-C`)},
	{"Cisco", discovery.Router, regexp.MustCompile(`^([IAC]SR|CISCO\d{3}|C8\d\d|C11\d\d|C9[23]\d-|RV\d{3})`)},
	{"Cisco", discovery.Router, regexp.MustCompile(`(?i)\bC?(8\d\d|900|[123][89][04][01]e?|2951|7200|8000[a-z]*) Software`)},
	{"Juniper", discovery.Switch, regexp.MustCompile(`(?i)\b(ex|qfx)\d{4}`)},
	{"Juniper", discovery.Firewall, regexp.MustCompile(`(?i)\bsrx\d{3}`)},
	{"Huawei", discovery.Router, regexp.MustCompile(`\b(AR\d{3}|NE\d\d|NetEngine)`)},
	{"H3C", discovery.Router, regexp.MustCompile(`\bM?SR ?\d\d`)},
	{"LANCOM", discovery.Router, regexp.MustCompile(`^LANCOM (R?88\d|1[6-9]\d\d)`)},
}

// classify returns the type of a device. The evidence is ordered by how reliable it is: sysServices and IP forwarding come last, because
// many agents claim every layer, and hosts with containers forward packets.
func (v Values) classify() string {
	switch {
	case len(v.rows(prtMarkerSuppliesLevel)) > 0 || v.number(prtMarkerLifeCount) >= 0:
		return discovery.Printer
	case v.vendor().deviceType != "":
		return v.vendor().deviceType
	case v.charge() >= 0 || v.first(upsIdentModel) != "":
		return discovery.UPS
	}
	model := v.first(entPhysicalModelName + v.chassis())
	for _, line := range productLines {
		if line.manufacturer == v.vendor().name && (line.pattern.MatchString(model) || line.pattern.MatchString(v.text(sysDescr))) {
			return line.deviceType
		}
	}
	mentions := v.descriptionMatcher()
	for _, entry := range keywords {
		if mentions(entry.words...) {
			return entry.deviceType
		}
	}
	capabilities, services := (v[lldpLocSysCapEnabled] + "\x00")[0], max(0, v.number(sysServices))
	switch {
	case capabilities&capabilityTelephone != 0:
		return discovery.Phone
	case capabilities&capabilityAccessPoint != 0 || len(v.rows(dot11ProductName)) > 0:
		return discovery.AccessPoint
	case v.number(dot1dBaseNumPorts) > 2:
		if capabilities == capabilityRouter && v.number(dot1dBaseNumPorts) <= routerPortsMax {
			return discovery.Router
		}
		return discovery.Switch
	case v.vendor().name == "" && mentions("linux", "windows", "freebsd", "openbsd", "sunos", "darwin", "aix", "esxi", "computer"):
		return discovery.Computer
	case capabilities&capabilityBridge != 0:
		return discovery.Switch
	case capabilities&capabilityRouter != 0 || services&serviceInternet != 0 && v.number(ipForwarding) == 1:
		return discovery.Router
	case services&serviceDatalink != 0 && services < 8:
		return discovery.Switch
	}
	return discovery.Unknown
}

// descriptionMatcher returns a function that reports whether the sysDescr has one of some words, which may be followed by a model number.
func (v Values) descriptionMatcher() func(words ...string) bool {
	description := strings.ToLower(v.text(sysDescr))
	if strings.HasPrefix(description, "linux ") {
		description = "linux" // the host name follows, and a server may well be called "ups-monitor"
	}
	exact, withoutNumbers := " ", " "
	for _, word := range strings.FieldsFunc(description, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }) {
		exact, withoutNumbers = exact+word+" ", withoutNumbers+strings.TrimRightFunc(word, unicode.IsDigit)+" "
	}
	return func(words ...string) bool {
		return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(exact+withoutNumbers, " "+word+" ") })
	}
}
