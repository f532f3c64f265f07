package module_test

import (
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/testinput"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/exchange/inventory"
	"holdfast/backend/itsm/asset"
)

// expectAssets compares the number of assets, and fields of some of them by name.
func expectAssets(t *testing.T, p *apptest.App, count int, want map[string]map[string]string) {
	t.Helper()
	p.WaitCommitted(t)
	p.AwaitLists(t.Context())
	all := listAssets(t, p, "")
	if len(all) != count {
		t.Errorf("there are %d assets, want %d", len(all), count)
	}
	for name, fields := range want {
		if all[name] == nil {
			t.Errorf("there is no asset %s", name)
			continue
		}
		for field, value := range fields {
			if got := all[name][field]; got != value {
				t.Errorf("the %s of %s is %q, want %q", field, name, got, value)
			}
		}
	}
}

func importWithoutWarnings(t *testing.T, p *apptest.App, file string) {
	t.Helper()
	if plan := p.ImportDetected(t, file).Plan; plan.Failed > 0 || len(plan.Warnings) > 0 {
		t.Errorf("%.200s: errors %+v, warnings %+v", file, plan.Errors, plan.Warnings)
	}
}

func TestSmallInventoriesAreImported(t *testing.T) {
	p := apptest.New(t)
	for _, name := range []string{"switch.json", "placeholder-tag-1.json", "placeholder-tag-2.json"} {
		importWithoutWarnings(t, p, testinput.Read(t, name))
	}
	expectAssets(t, p, 3, map[string]map[string]string{
		"sw-hall": {
			"class": "Network device", "serial": "FX100A", "model": "M1", "manufacturer": "Maker", "own_ip_address": "192.0.2.7",
		},
		"pc1": {"class": "Laptop", "serial": "PF77K1", "asset_tag": ""},
		"pc2": {"class": "Laptop", "serial": "PF77K2", "asset_tag": ""},
	})

	empty, err := inventory.Read(strings.NewReader(`{"deviceid": "new-2026-01-01-10-00-00", "content": {"versionclient": "1"}}`))
	if err != nil {
		t.Fatal(err)
	}
	if err := p.ImportInventories(t.Context(), empty...)[0]; !strings.Contains(fault.SentenceOf(err), "no device name") {
		t.Errorf("an empty inventory is answered with %v", err)
	}
}

// The expected values are model-labelled from the files.
func TestInventoriesOfComputersSwitchesAndPrintersAreImported(t *testing.T) {
	p := apptest.New(t)
	for name := range strings.FieldsSeq(`computer_1 computer_1_partial_cpu computer_1_partial_softs computer_2 computer_2_partial_vms
		networkequipment_3 networkequipment_5 printer_1 printer_3`) {
		importWithoutWarnings(t, p, testinput.ReadShared(t, "corpora/glpi-inventory/"+name+".json"))
	}
	for _, partial := range []string{`"bios": {"ssn": "640HP72"}`, `"hardware": {"name": "glpixps"}`, `"versionclient": "1"`} {
		file := `{"deviceid": "glpixps-2018-07-09-09-07-13", "partial": true, "content": {` + partial + `}}`
		if plan := p.ImportDetected(t, file).Plan; plan.Skip != 1 || plan.Change > 0 || len(plan.Create) > 0 {
			t.Errorf("an inventory of only %s would do %+v", partial, plan)
		}
	}
	expectAssets(t, p, 8, map[string]map[string]string{
		"'T":      {"class": "Virtual machine"},
		"glpixps": {"class": "Laptop", "serial": "640HP72", "model": "XPS 13 9350", "own_disk": "256", "own_memory": "8"},
		"COMP1":   {"asset_tag": "COMP1", "serial": "2FAGP34"},
		"HP-2530-48G": {
			"serial": "CN5BFP62CP", "own_firmware": "YA.15.12.0015", "own_ports": "52", "own_mac_address": "b0:5a:da:10:10:80",
		},
		"DGS-3420-52T": {"serial": "R3843D1000001", "location": "WOB Serverraum", "manufacturer": "D-Link"},
		"NPIF2BE10":    {"class": "Printer", "serial": "PHCVN191TG", "model": "HP LaserJet M507", "own_ip_address": "10.59.29.175"},
		"MX5970":       {"class": "Printer", "serial": "SDFSDF9874"},
	})

	if got := inventoryOf(t, p, "DGS-3420-52T").Components; len(got) != 8 {
		t.Errorf("want the firmware, two modules, two power supplies and three fans, got %+v", got)
	}
}

func TestPlaceholdersAndSharedTagsBlockNoDevice(t *testing.T) {
	p := apptest.New(t)
	report := func(name, serial, tag string) *imports.ImportPlan {
		const file = `{"deviceid": "a", "content": {"hardware": {"name": %q}, "bios": {"ssn": %q, "assettag": %q}}}`
		return p.ImportDetected(t, fmt.Sprintf(file, name, serial, tag)).Plan
	}
	// Earlier releases stored the placeholders that an import brought.
	for name, tag := range map[string]string{"old-1": "No Asset Information", "old-2": "Asset-1234567890"} {
		report(name, "SER-"+name, "")
		old := assetNamed(t, p, name)
		stored := old.SetMutation(asset.FieldTag, record.Text(tag))
		stored.On = old.Created.When()
		item := exchange.Item{Mutations: []record.Mutation{stored}}
		if _, err := p.Store().Append(t.Context(), item.Draft(old.Space, p.Actor().Person)); err != nil {
			t.Fatal(err)
		}
	}
	expectAssets(t, p, 2, map[string]map[string]string{"old-1": {"asset_tag": "No Asset Information"}})
	report("new-1", "SER-1", "No Asset Information")
	report("new-2", "SYS-1234567890", "No Asset Information")
	report("new-3", "SYS-1234567890", "Asset-1234567890")
	report("old-1", "SER-old-1", "No Asset Information")
	report("renamed", "SER-old-2", "A-7")
	if warnings := report("clone", "SER-2", "A-7").Warnings; len(warnings) != 1 || warnings[0].Cause != "shared_tag" {
		t.Errorf("a tag that another device has gives the warnings %+v", warnings)
	}
	listed := p.ImportDetected(t, "Name,Asset Tag\nrow-1,No Asset Tag\nrow-2,No Asset Tag\n").Plan
	if len(listed.Warnings) != 1 || listed.Warnings[0].Cause != "placeholder" || listed.Warnings[0].Count != 2 {
		t.Errorf("placeholders in a table give the warnings %+v", listed.Warnings)
	}
	none := map[string]string{"asset_tag": "", "serial": ""}
	expectAssets(t, p, 8, map[string]map[string]string{
		"new-1": {"asset_tag": "", "serial": "SER-1"}, "new-2": none, "new-3": none, "row-1": none, "row-2": none,
		"old-1": {"asset_tag": ""}, "renamed": {"asset_tag": "A-7"}, "clone": {"asset_tag": "", "serial": "SER-2"},
	})
}

func TestInventoryImportDescribesItsFieldsAndUpgrades(t *testing.T) {
	p := apptest.New(t)
	const file = `{"deviceid": "a", "content": {"hardware": {"name": "pc", "chassis_type": "Laptop"}, "bios": {"smodel": "M"},
		"softwares": [{"name": "zip", "version": "%d"}]}}`
	job := p.ImportDetected(t, fmt.Sprintf(file, 1))
	if strings.Join(job.Columns, " ") != "class model name" || !strings.Contains(job.Mapping, "state: in_use") || job.Table == nil ||
		job.Table.Columns[1].Samples[0] != "M" || job.Table.Words[0].Key != "laptop" {
		t.Errorf("the import is %+v", job)
	}
	got := p.ImportDetected(t, fmt.Sprintf(file, 2)).Plan.Differences
	if len(got) != 1 || got[0].Here != "zip 1" || got[0].There != "zip 2" {
		t.Errorf("an upgrade is described as %+v", got)
	}
}

func TestTruncatedArchiveIsRecognisedAsAnInventory(t *testing.T) {
	var packed bytes.Buffer
	packer := gzip.NewWriter(&packed)
	_, _ = packer.Write(laptopInventory("nb-1", "Book"))
	_ = packer.Flush()
	if _, err := inventory.Read(&packed); !errors.Is(err, inventory.ErrMalformed) {
		t.Errorf("the error is %v", err)
	}
}
