package inventory_test

import (
	"bytes"
	"compress/zlib"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/testinput"
	"holdfast/backend/exchange/inventory"
	"holdfast/backend/itsm/asset"
)

func sample(t testing.TB) []byte {
	raw, err := os.ReadFile(testinput.Repository("backend/itsm/asset/module/testdata/glpi-inventory.json"))
	if err != nil {
		t.Fatal(err)
	}
	return raw
}

func TestInventoryHasDeviceAndMonitors(t *testing.T) {
	told := readOne(t, sample(t))
	rows := told.Rows
	if len(rows) != 2 {
		t.Fatalf("it has the rows %v", rows)
	}
	programs := []string{
		"Billing Client|8.4.1||Northlake Water", "Sketchline Pro|2024.2||Sketchline", "Zip Tool 24.08 (x64)|24.08||Ziptool",
	}
	if !slices.Equal(told.Programs, programs) {
		t.Errorf("its programs are %q", told.Programs)
	}
	wide, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().Bytes(sample(t))
	if again := readOne(t, wide); !reflect.DeepEqual(again, told) {
		t.Errorf("in UTF-16 it reads %v", again)
	}
	for field, want := range map[string]string{
		"name": "lyo-nb-014", "class": "laptop", "serial": "HF7K2M1", "asset_tag": "000217", "manufacturer": "Fenwick", "model": "Book 14",
		"user": "mokafor", "own_operating_system": "Microsoft Windows 11 Pro 24H2", "own_memory": "16", "own_disk": "512",
		"own_ip_address": "192.0.2.114", "own_disk_encrypted": "true", "own_virus_guard_current": "false",
	} {
		if rows[0][field] != want {
			t.Errorf("%s is %q, want %q", field, rows[0][field], want)
		}
	}
	if screen := rows[1]; screen["class"] != "screen" || screen["serial"] != "LM27-40031" {
		t.Errorf("the screen: %v", screen)
	}
}

func readOne(t *testing.T, raw []byte) *inventory.Inventory {
	t.Helper()
	all, err := inventory.Read(bytes.NewReader(raw))
	if err != nil || len(all) != 1 {
		t.Fatalf("%d inventories, %v", len(all), err)
	}
	return all[0]
}

func compressed(text string) []byte {
	var packed bytes.Buffer
	packer := zlib.NewWriter(&packed)
	_, _ = packer.Write([]byte(text))
	_ = packer.Close()
	return packed.Bytes()
}

const ocsComputer = `<?xml version="1.0" encoding="UTF-8"?><REQUEST><DEVICEID>a</DEVICEID><QUERY>INVENTORY</QUERY><CONTENT>
	<HARDWARE><NAME>B` + "\xfcro\x01" + `</NAME><OSNAME>Windows 11</OSNAME><OSVERSION>10.0</OSVERSION><USERID>jörg</USERID></HARDWARE>
	<BIOS><TYPE>Notebook</TYPE><SSN>S7</SSN></BIOS><CPUS><TYPE>Core i5</TYPE></CPUS>
	<NETWORKS><MACADDR>00-1B-A9-12-11-F2</MACADDR><IPADDRESS>192.0.2.4</IPADDRESS><SPEED>1 Gb/s</SPEED></NETWORKS></CONTENT></REQUEST>`

const scannedPrinter = `<REQUEST><DEVICEID>a</DEVICEID><QUERY>SNMPQUERY</QUERY><CONTENT><DEVICE>
	<INFO><NAME>pr-1</NAME><TYPE>PRINTER</TYPE><IPS><IP>127.0.0.1</IP><IP>192.0.2.9</IP></IPS></INFO>
	<CARTRIDGES><DRUMBLACK>0</DRUMBLACK><TONERCYAN>OK</TONERCYAN></CARTRIDGES><PAGECOUNTERS><TOTAL>94</TOTAL><COLOR/></PAGECOUNTERS>
	<PORTS><PORT><IFNAME>eth0</IFNAME><IFTYPE>6</IFTYPE><IFSTATUS>1</IFSTATUS><VLANS><VLAN><NUMBER>7</NUMBER></VLAN></VLANS>
	<CONNECTIONS><CDP>1</CDP><CONNECTION><SYSNAME>sw-1</SYSNAME><IFDESCR>Gi0/2</IFDESCR></CONNECTION></CONNECTIONS></PORT></PORTS>
	</DEVICE></CONTENT></REQUEST>`

func TestCompressedOCSInventoryWithMixedEncodings(t *testing.T) {
	got := readOne(t, compressed(ocsComputer))
	want := inventory.Row{
		"name": "Büro", "class": "laptop", "serial": "S7", "user": "jörg", "own_operating_system": "Windows 11 10.0",
		"own_processor": "Core i5", "own_ip_address": "192.0.2.4", "own_mac_address": "00:1b:a9:12:11:f2",
	}
	if !reflect.DeepEqual(got.Rows[0], want) || got.Ports[0].SpeedMbps != 1000 {
		t.Errorf("it reads %+v", got)
	}
}

func TestNetworkInventoryInXML(t *testing.T) {
	got := readOne(t, []byte(scannedPrinter))
	want := []any{
		inventory.Row{"name": "pr-1", "class": "printer", "own_ip_address": "192.0.2.9"}, map[string]int64{"total": 94},
		[]asset.Supply{{Type: "drum", Colour: "black", Percent: new(0)}, {Type: "toner", Colour: "cyan", Level: "OK"}},
		[]asset.Port{{Name: "eth0", Status: "up", VLANs: []string{"7"}, Neighbours: []asset.Neighbour{{Name: "sw-1", Port: "Gi0/2"}}}},
	}
	if !reflect.DeepEqual([]any{got.Rows[0], got.Counters, got.Supplies, got.Ports}, want) {
		t.Errorf("it reads %+v", got)
	}
}

func TestOtherInputIsRejected(t *testing.T) {
	for message, inputs := range map[string][]string{
		"not an inventory": {"", "{", "[]", `{"deviceid": "x"}`, `{"content": {}}`, `{"action": "contact"}`, "<html/>", "<REQUEST/>"},
		"cannot be read": {
			scannedPrinter[:200], `{"deviceid": "x", "content": {}} {}`, strings.Repeat("<REQUEST>", 100),
			`<!DOCTYPE a [<!ENTITY e "text">]><REQUEST><DEVICEID>&e;</DEVICEID></REQUEST>`,
		},
		"incomplete":  {string(compressed(ocsComputer)[:50])},
		"larger than": {string(compressed(strings.Repeat(" ", inventory.BytesMax+1)))},
	} {
		for _, raw := range inputs {
			if _, err := inventory.Read(strings.NewReader(raw)); !fault.Is(err, fault.Invalid) || !strings.Contains(err.Error(), message) {
				t.Errorf("%.60q: %v, want %q", raw, err, message)
			}
		}
	}
}

func FuzzRead(f *testing.F) {
	f.Add(
		[]byte(
			`{"deviceid": "a", "content": {"hardware": {"name": "a\n\"b\"", "memory": 1e300}, "softwares": [{"name": "\",\""}], "monitors": [{"serial": "1"}]}}`,
		),
	)
	f.Add([]byte(`{"deviceid": "a", "itemtype": "Phone", "content": {"storages": [{"disksize": -1}]}}`))
	f.Add([]byte(`{"deviceid": "a", "content": {"network_device": {"serial": "S7", "ips": ["::1"]}, "network_ports": [{"iftype": 6}]}}`))
	f.Add([]byte(ocsComputer))
	f.Add([]byte(scannedPrinter))
	f.Fuzz(func(t *testing.T, raw []byte) {
		all, err := inventory.Read(bytes.NewReader(raw))
		if (len(all) == 0) != fault.Is(err, fault.Invalid) {
			t.Fatalf("%d inventories, %v", len(all), err)
		}
		for _, one := range all {
			for field, value := range one.Rows[0] {
				if value == "" || !utf8.ValidString(value) || strings.ContainsAny(value, "\x00\n") {
					t.Errorf("%s is %q", field, value)
				}
			}
		}
	})
}
