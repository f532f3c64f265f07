package mib

import (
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
