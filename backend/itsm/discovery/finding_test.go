package discovery

import (
	"fmt"
	"net/netip"
	"strings"
	"testing"
)

func TestUpdates(t *testing.T) {
	first, second := netip.MustParseAddr("192.0.2.1"), netip.MustParseAddr("192.0.2.2")
	device := func(serial string, at netip.Addr) Device { return Device{Serial: serial, Address: at, HasSNMP: true} }
	known := []*Finding{{Sighting: Sighting{Device: device("A", first)}}}
	for name, c := range map[string]struct {
		found        []Device
		status, want string
	}{
		"second address":   {[]Device{device("A", first), device("A", second)}, Completed, ""},
		"moved":            {[]Device{device("A", second)}, Completed, "A 192.0.2.2 false;"},
		"replaced":         {[]Device{device("B", first)}, Completed, "B 192.0.2.1 false;A 192.0.2.1 true;"},
		"cancelled":        {[]Device{device("B", second)}, Cancelled, "B 192.0.2.2 false;"},
		"wrong credential": {[]Device{{Address: first, Problem: Rejected}}, Completed, "Arejected 192.0.2.1 false;"},
		"wrong network":    {nil, Completed, ""},
	} {
		got := ""
		for _, s := range Updates(known, c.found, Progress{Status: c.status, Found: len(c.found), TriesPing: true}) {
			got += fmt.Sprintf("%s%s %s %t;", s.Device.Serial, s.Device.Problem, s.Device.Address, s.Missing)
			if !s.At.After(known[0].At) && s.Device.Serial == "A" {
				t.Errorf("%s: the update is not newer than the known finding", name)
			}
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestScanWarnsWhenKnownDevicesStopAnsweringSNMP(t *testing.T) {
	var known []*Finding
	var pinged []Device
	for n := range byte(6) {
		d := Device{Address: netip.AddrFrom4([4]byte{192, 0, 2, n}), DNSName: fmt.Sprint("host-", n)}
		pinged = append(pinged, d)
		d.Serial, d.HasSNMP = fmt.Sprint("S", n), true
		known = append(known, &Finding{Sighting: Sighting{Device: d}})
	}
	pinged[0] = known[0].Device
	for i, step := range []struct {
		found []Device
		want  string
	}{{pinged[:1], "Most of the known"}, {pinged, "5 devices that have answered"}, {pinged, "5 devices that have answered"}} {
		scan := Progress{Status: Completed, Found: len(step.found), WithSNMP: 1, TriesSNMP: true}
		updates := Updates(known, step.found, scan)
		if got := scan.WithLosses(known, updates).Warnings(); len(got) != 1 || !strings.Contains(got[0].String(), step.want) {
			t.Fatalf("scan %d: got %v, want %q", i, got, step.want)
		}
		for _, s := range updates {
			known[s.Device.Address.As4()[3]].Sighting = s
		}
	}
}
