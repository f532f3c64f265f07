package mib

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"unicode"

	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/discovery"
)

func TestMisleadingEvidenceDoesNotDecideTheType(t *testing.T) {
	for want, v := range map[string]Values{
		discovery.Computer:    {sysDescr: "Linux ups-monitor 6.1", ipForwarding: "1", sysServices: "76", lldpLocSysCapEnabled: "\x28"},
		discovery.AccessPoint: {sysDescr: "Linux 4.4 mips", dot11ProductName + ".5": "AP"},
		discovery.Switch:      {ipForwarding: "1", sysServices: "6", dot1dBaseNumPorts: "48"},
		discovery.Router:      {sysDescr: "IOS Software, ISR4331", dot1dBaseNumPorts: "4"},
		discovery.PDU:         {sysObjectID: enterprises + "318.1.3.4.6"},
		discovery.UPS:         {sysObjectID: enterprises + "318.1.3.27", enterprises + "318.1.1.1.2.2.1.0": "0"},
		discovery.Unknown:     {sysDescr: "Backups appliance", sysServices: "79"},
	} {
		if got := Describe(v).Type; got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestRoutersWithABridgeAreNotSwitches(t *testing.T) {
	for _, c := range []struct{ product, description, model, capabilities, want string }{
		{"9.1", "Cisco IOS Software, C2900 Software (C2900-UNIVERSALK9-M)", "", "\x28", discovery.Router},
		{"9.1", "Cisco IOS Software, C880 Software (C880DATA-UNIVERSALK9-M)", "", "", discovery.Router},
		{"9.1", "Cisco Catalyst Edge", "C8300-1N1S-6T", "\x28", discovery.Router},
		{"9.1", "IOS (tm) C2900XL Software (C2900XL-C3H2S-M)", "", "", discovery.Switch},
		{"9.1", "Cisco IOS Software, C2960 Software (C2960-LANBASEK9-M)", "", "", discovery.Switch},
		{"9.1", "Cisco IOS Software, C3560 Software", "WS-C3560-8PC", "\x08", discovery.Switch},
		{"9.1", "Cisco IOS Software", "C9300-24T", "\x28", discovery.Switch},
		{"2636.1", "Juniper Networks, Inc. ex4200-48t internet router", "", "\x28", discovery.Switch},
		{"2636.1", "Juniper Networks, Inc. srx240h internet router", "", "\x28", discovery.Firewall},
		{"2011.2", "Huawei AR1220 Huawei Versatile Routing Platform Software", "", "", discovery.Router},
		{"2356.11", "LANCOM 1781VA (over ISDN) 10.12", "", "", discovery.Router},
		{"32473", "", "", "\x08", discovery.Router},
	} {
		got := Describe(Values{
			sysObjectID: enterprises + c.product, sysDescr: c.description, lldpLocSysCapEnabled: c.capabilities, dot1dBaseNumPorts: "8",
			entPhysicalClass + ".1": "3", entPhysicalModelName + ".1": c.model,
		}).Type
		if got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

func TestSupplyLevels(t *testing.T) {
	got := Describe(Values{
		prtMarkerSuppliesDescription + ".1.1": "Toner f\xfcr A4\x00", prtMarkerSuppliesType + ".1.1": "3",
		prtMarkerSuppliesLevel + ".1.1": "2030", prtMarkerSuppliesMaxCapacity + ".1.1": "7000",
		prtMarkerSuppliesColorant + ".1.1": "2", prtMarkerColorantValue + ".1.2": "cyan",
		prtMarkerSuppliesDescription + ".1.2": "Drum", prtMarkerSuppliesLevel + ".1.2": "-3", prtMarkerSuppliesMaxCapacity + ".1.2": "-2",
	}).Supplies
	want := []asset.Supply{{Name: "Toner für A4", Type: "toner", Colour: "cyan", Percent: new(29)}, {Name: "Drum"}}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v", got)
	}
}

func TestNeighbourIsOnThePortThatLLDPNames(t *testing.T) {
	ports := Describe(Values{
		ifDescr + ".1": "Vlan1", ifDescr + ".10101": "GigabitEthernet0/1", ifName + ".10101": "Gi0/1", lldpLocPortID + ".1": "Gi0/1",
		lldpRemChassisIDSubtype + ".77.1.4": "4", lldpRemChassisID + ".77.1.4": "00-00-5E-00-53-01", lldpRemPortID + ".77.1.4": "eth0",
		lldpRemManAddrIfSubtype + ".77.1.4.1.4.192.0.2.7": "2",
	}).Ports
	if want := []asset.Neighbour{{MAC: "00:00:5e:00:53:01", Address: "192.0.2.7", Port: "eth0"}}; !slices.Equal(ports[1].Neighbours, want) {
		t.Errorf("got %+v", ports)
	}
}

func FuzzDescribe(f *testing.F) {
	f.Add("0.1.1", "5", "\x1b[2J\xff", uint64(0x5555555555555555))
	f.Fuzz(func(t *testing.T, index, a, b string, choice uint64) {
		v, oids := Values{}, append(System(), Details(nil)...)
		for _, column := range slices.Concat(Tables()...) {
			oids = append(oids, column+"."+index)
		}
		for i, oid := range oids {
			v[oid] = []string{a, b}[choice>>i&1]
		}
		d := Describe(v)
		if strings.ContainsFunc(d.Name+d.Model+d.Serial+d.Location, unicode.IsControl) || !reflect.DeepEqual(d, Describe(v)) {
			t.Fatalf("got %+v", d)
		}
	})
}
