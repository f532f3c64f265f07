package inventory_test

import (
	"encoding/csv"
	"errors"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"holdfast/backend/core/testinput"
	"holdfast/backend/exchange/inventory"
)

func sample(t testing.TB) []byte {
	raw, err := os.ReadFile(testinput.Shared("samples/assets/glpi-inventory.json"))
	if err != nil {
		t.Fatal(err)
	}
	return raw
}

func noAssets(_, _ string) (string, error) { return "", nil }

func TestInventoryHasDeviceAndMonitors(t *testing.T) {
	told, err := inventory.Read(sample(t))
	if err != nil || len(told.Rows) != 2 {
		t.Fatalf("%v, %v", told, err)
	}
	rows, err := told.Resolve(noAssets)
	if err != nil {
		t.Fatal(err)
	}
	programs := []string{
		"Billing Client|8.4.1||Northlake Water", "Sketchline Pro|2024.2||Sketchline", "Zip Tool 24.08 (x64)|24.08||Ziptool",
	}
	if !slices.Equal(told.Programs, programs) {
		t.Errorf("its programs are %q", told.Programs)
	}
	wide, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().Bytes(sample(t))
	if again, err := inventory.Read(wide); err != nil || !reflect.DeepEqual(again, told) {
		t.Errorf("in UTF-16 it reads %v, %v", again, err)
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
	if screen := rows[1]; screen["class"] != "screen" || screen["serial"] != "LM27-40031" || screen["parent"] != "lyo-nb-014" {
		t.Errorf("the screen: %v", screen)
	}
}

func TestOtherInputIsRejected(t *testing.T) {
	for _, raw := range []string{"", "{", "[]", `{"deviceid": "x"}`, `{"content": {}}`, `{"deviceid": 3, "content": {}}`} {
		if rows, err := inventory.Read([]byte(raw)); !errors.Is(err, inventory.ErrNotInventory) {
			t.Errorf("%q: %v, %v", raw, rows, err)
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
	f.Fuzz(func(t *testing.T, raw []byte) {
		told, err := inventory.Read(raw)
		if err != nil {
			return
		}
		rows, err := told.Resolve(noAssets)
		if err != nil {
			return
		}
		table, headings := inventory.Table(rows)
		read, err := csv.NewReader(strings.NewReader(string(table))).ReadAll()
		if err != nil || len(read) != len(rows)+1 || len(read[0]) != len(headings) || rows[0]["name"] == "" {
			t.Errorf("%q gives %d rows, read as %d: %v", raw, len(rows), len(read), err)
		}
	})
}
