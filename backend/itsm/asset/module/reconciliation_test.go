package module_test

import (
	"fmt"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/testinput"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/exchange/inventory"
	"holdfast/backend/itsm/asset"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/site"
)

func reported(source string, row inventory.Row) *inventory.Inventory {
	return &inventory.Inventory{Source: source, Rows: []inventory.Row{row}}
}

// applyInventories stores inventories and returns the result of the first.
func applyInventories(t *testing.T, p *apptest.App, all ...*inventory.Inventory) imports.InventoryResult {
	t.Helper()
	results, err := imports.Inventories(p.Services()).Apply(t.Context(), all...)
	if err != nil || results[0].Err != nil {
		t.Fatalf("%+v, %v", results, err)
	}
	return results[0]
}

func inventoryOf(t *testing.T, p *apptest.App, name string) assetservice.AssetInventory {
	t.Helper()
	return apptest.Get[assetservice.AssetInventory](t, p, "/assets/"+assetNamed(t, p, name).ID.String()+"/inventory")
}

// expectModel compares the model of the asset pc and its source, followed by the differing reports.
func expectModel(t *testing.T, p *apptest.App, want string) {
	t.Helper()
	got := ""
	for _, attribute := range inventoryOf(t, p, "pc").Attributes {
		if attribute.Field == asset.FieldModel {
			got = attribute.Source + "=" + attribute.Value
			for _, other := range attribute.Differing {
				got += " " + other.Source + "=" + other.Value
			}
		}
	}
	if got != want {
		t.Errorf("the model is %q, want %q", got, want)
	}
}

// expectLinks compares an asset's links in both directions.
func expectLinks(t *testing.T, p *apptest.App, name, want string) {
	t.Helper()
	links, err := p.Desk().Links(assetNamed(t, p, name))
	var got []string
	for _, one := range links {
		got = append(got, one.As+" "+p.Record(t, one.To.String()).Text(asset.FieldName))
	}
	if err != nil || strings.Join(got, "; ") != want {
		t.Errorf("%s has the links %q, want %q: %v", name, got, want, err)
	}
}

func TestPrecedenceOfSourcesAndManualEntries(t *testing.T) {
	p := apptest.New(t)
	report := func(source, model string) string {
		return applyInventories(t, p, reported(source, inventory.Row{"name": "pc", "serial": "S7", "model": model})).Asset.String()
	}
	id := report("discovery", "D")
	report("agent", "A")
	report("discovery", "D2")
	expectModel(t, p, "agent=A discovery=D2")

	p.Set(t, id, "model", "Mine")
	report("agent", "A2")
	expectModel(t, p, "manual=Mine agent=A2 discovery=D2")
	p.AssertRefused(t, "/assets/"+id+"/adopt", apptest.Fields{"field": "price"}, "No inventory reports")
	apptest.Post[site.RecordView](t, p, "/assets/"+id+"/adopt", apptest.Fields{"field": "model"})
	report("agent", "A3")
	expectModel(t, p, "agent=A3 discovery=D2")

	p.ImportDetected(t, "Name,Serial number,Model\npc,S7,T\n")
	report("agent", "A3")
	expectModel(t, p, "import=T agent=A3 discovery=D2")
	p.PublishFile(t, "inventory/precedence.yaml", "stale_days: 2\nattributes: [{field: model, order: [discovery, agent, import]}]\n")
	report("agent", "A3")
	p.Import(t, "Name,Serial number,Model\npc,S7,T2\n")
	expectModel(t, p, "discovery=D2 agent=A3")

	p.Clock.AdvanceDays(3)
	report("agent", "A3")
	late := reported("agent", inventory.Row{"serial": "S7", "model": "Old"})
	late.ObservedAt = p.Clock.Now().AddDate(0, 0, -1)
	applyInventories(t, p, late)
	expectModel(t, p, "agent=A3 discovery=D2")
}

func TestDailyReportsUpdateLevelsAndAgeWithoutHistory(t *testing.T) {
	checkDailyReports(t, "hall-printer", "PR400", `{"deviceid": "a", "itemtype": "Printer", "content": {
		"network_device": {"type": "Printer", "name": "hall-printer", "serial": "PR400"},
		"cartridges": [{"tonerblack": "71"}], "pagecounters": {"total": 1802},
		"network_ports": [{"ifname": "eth0", "ifnumber": 1, "iftype": 6, "mac": "00:00:5e:00:53:01"}]}}`)
}

func TestDailyReportsOfARealPrinter(t *testing.T) {
	checkDailyReports(t, "NPIF2BE10", "PHCVN191TG", testinput.ReadShared(t, "corpora/glpi-inventory/printer_1.json"))
}

// checkDailyReports takes the inventory of a printer with one port, 71 % of its toner and 1,802 pages.
func checkDailyReports(t *testing.T, name, serial, file string) {
	p := apptest.New(t)
	p.ImportDetected(t, file)
	path := "/records/" + assetNamed(t, p, name).ID.String()
	history, before := p.Body(t, path+"/history"), inventoryOf(t, p, name)
	for range 2 {
		p.Clock.AdvanceDays(1)
		p.Import(t, strings.NewReplacer("71", "9", "1802", "1900").Replace(file))
	}
	p.Import(t, `{"deviceid": "a", "partial": true, "content": {"network_device": {"serial": "`+serial+`"}}}`)
	after := inventoryOf(t, p, name)
	if *before.Supplies[0].Percent != 71 || *after.Supplies[0].Percent != 9 || after.Counters["total"] != 1900 || len(after.Ports) != 1 ||
		after.Attributes[0].At.Before(before.Attributes[0].At.AddDate(0, 0, 2)) {
		t.Errorf("it went from %+v to %+v", before, after)
	}
	if now := p.Body(t, path+"/history"); now != history {
		t.Errorf("the history has grown to %s", now)
	}
	apptest.AssertOmits(t, p.Body(t, path)+p.Body(t, "/kinds")+p.Body(t, "/records?kind=asset"), asset.FieldReports, asset.FieldKeys)
}

func TestNeighboursBecomeRelations(t *testing.T) {
	p := apptest.New(t)
	device := func(name string, neighbours ...asset.Neighbour) *inventory.Inventory {
		one := reported("discovery", inventory.Row{"name": name, "class": "network_device"})
		one.Ports = []asset.Port{{Name: "1", Neighbours: neighbours}}
		return one
	}
	core, edge := device("core", asset.Neighbour{Name: "edge.example.org"}), device("edge", asset.Neighbour{Name: "core"})
	preview, err := imports.Inventories(p.Services()).Preview(t.Context(), core, edge, reported("discovery", nil))
	if err != nil || !preview[0].New || len(preview[0].Differences)+len(preview[1].Differences) != 5 || preview[2].Err == nil {
		t.Errorf("the preview is %+v, %v", preview, err)
	}
	expectAssets(t, p, 0, nil)
	applyInventories(t, p, core)
	applyInventories(t, p, device("edge"))
	expectLinks(t, p, "core", "connected_to edge")
	applyInventories(t, p, edge)
	before := assetNamed(t, p, "core")
	if again := applyInventories(t, p, core, edge); again.Changed || assetNamed(t, p, "core").Changed != before.Changed {
		t.Errorf("the same inventories give %+v", again)
	}
	applyInventories(t, p, device("core"))
	expectLinks(t, p, "core", "connected_to edge")
	applyInventories(t, p, device("edge"))
	expectLinks(t, p, "core", "")

	other := applyInventories(t, p, edge).Asset
	if _, err := p.Desk().Unlink(t.Context(), p.Actor(), before.ID, "connected_to", other); err != nil {
		t.Fatal(err)
	}
	applyInventories(t, p, core, edge)
	expectLinks(t, p, "core", "")

	p.ImportDetected(t, `{"deviceid": "a", "content": {"network_device": {"type": "Networking", "name": "sw-hall", "serial": "FX100A"},
		"network_ports": [{"ifname": "2", "iftype": 6, "lldp": true, "connections": [{"sysmac": "00:00:5e:00:53:02"}]}]}}`)
	applyInventories(t, p, reported("discovery", inventory.Row{"name": "Hall phone", asset.FieldMACAddress: "00-00-5E-00-53-02"}))
	expectLinks(t, p, "Hall phone", "connected_to sw-hall")
}

func TestNeighboursOfARealSwitchBecomeRelations(t *testing.T) {
	p := apptest.New(t)
	p.ImportDetected(t, testinput.ReadShared(t, "corpora/glpi-inventory/networkequipment_3.json"))
	applyInventories(t, p, reported("discovery", inventory.Row{"name": "Reception", asset.FieldMACAddress: "38-1C-1A-B5-73-22"}))
	expectLinks(t, p, "Reception", "connected_to HP-2530-48G")
	if port := inventoryOf(t, p, "HP-2530-48G").Ports[1]; port.Name != "2" || port.Neighbours[0].Asset.Label() == "" {
		t.Errorf("the phone's port is %+v", port)
	}
}

func TestGuestsBecomeRelatedAssets(t *testing.T) {
	p := apptest.New(t)
	report := func(name string, partial bool, sections string) {
		p.ImportDetected(
			t, fmt.Sprintf(`{"deviceid": "a", "partial": %t, "content": {"hardware": {"name": %q}%s}}`, partial, name, sections),
		)
	}
	const guest = `, "virtualmachines": [{"name": "Web", "uuid": "c37f7ce8-af95-4676-b454-0959f2c5e162"}]`
	report("host-1", false, guest)
	report("host-1", true, "")
	expectLinks(t, p, "Web", "runs_on host-1")
	p.ImportDetected(t, `{"deviceid": "a", "content": {"hardware": {"name": "web-1", "uuid": "E87C7FC3-95AF-7646-B454-0959F2C5E162"}}}`)
	report("host-2", false, guest)
	report("host-1", false, "")
	expectLinks(t, p, "web-1", "runs_on host-2")
	for range 2 {
		report("host-1", true, `, "databases_services": [{"name": "MariaDB", "version": "10.5", "databases": [{"name": "shop"}]}]`)
	}
	expectLinks(t, p, "MariaDB (host-1)", "needed_by shop (MariaDB, host-1); runs_on host-1")
	expectAssets(t, p, 5, map[string]map[string]string{"MariaDB (host-1)": {"class": "Database", "own_version": "10.5"}})
}

func TestRestrictedAssetIsNotRevealedByGuestsOrNeighbours(t *testing.T) {
	p := apptest.New(t)
	team := p.CreateTeam(t, "HR", p)
	p.Create(t, "asset", apptest.Fields{"name": "payroll", "class": "server", "restricted_to": team})
	p.Settle(t)
	p.Import(t, `{"deviceid": "a", "content": {"hardware": {"name": "payroll", "memory": 4096}, "databases_services": [{"name": "SQL"}]}}`)
	core := reported("discovery", inventory.Row{"name": "core"})
	core.Ports = []asset.Port{{Name: "1", Neighbours: []asset.Neighbour{{Name: "payroll"}}}}
	applyInventories(t, p, core)
	expectLinks(t, p, "core", "")
	expectLinks(t, p, "payroll", "")
	if memory := assetNamed(t, p, "payroll").Integer(asset.FieldMemory); memory != 4 {
		t.Errorf("it has %d GB of memory", memory)
	}
}

func TestReportsFromAnOfflineLaptopCauseNoConflict(t *testing.T) {
	node := apptest.New(t, apptest.Joinable())
	laptop := node.AddDesktop(t, "Ben")
	printer := reported("discovery", inventory.Row{"name": "printer", "serial": "S7"})
	printer.ObservedAt = node.Clock.Now()
	id := applyInventories(t, node, printer).Asset
	node.WaitCommitted(t)
	laptop.CatchUpWith(t, node)
	laptop.GoOffline(t)
	for level, device := range []*apptest.App{node, laptop} {
		printer.Supplies = []asset.Supply{{Type: "toner", Percent: &level}}
		applyInventories(t, device, printer)
	}
	laptop.GoOnline(t)
	laptop.WaitCommitted(t)
	state := assetNamed(t, node, "printer")
	kind, _ := node.Desk().Kinds().Kind(asset.Asset)
	parked, _, err := node.Store().Parked(t.Context(), "")
	if conflicted := kind.ConflictedFields(state); state.ID != id || len(conflicted)+len(parked) > 0 || err != nil {
		t.Errorf("conflicts in %v, parked %+v, %v", conflicted, parked, err)
	}
}

func TestConcurrentInventoriesNeedNoDecision(t *testing.T) {
	node := apptest.New(t, apptest.Joinable())
	laptop := node.AddDesktop(t, "Ben")
	report := func(p *apptest.App, name, model string, age int) {
		one := reported("agent", inventory.Row{"name": name, "serial": "SN-" + name, "model": model})
		one.ObservedAt, one.Programs = node.Clock.Now().AddDate(0, 0, -age), []string{"zip"}
		one.Counters = map[string]int64{"total": int64(age)}
		applyInventories(t, p, one)
	}
	report(node, "known", "A", 9)
	node.WaitCommitted(t)
	laptop.CatchUpWith(t, node)
	laptop.GoOffline(t)
	for name, model := range map[string]string{"known": "A", "same": "A", "differing": "B"} {
		report(node, name, "A", 2)
		report(laptop, name, model, 5)
	}
	latest := assetNamed(t, node, "known").Shown(asset.FieldInventoriedOn)
	laptop.GoOnline(t)
	laptop.WaitCommitted(t)
	dates := assetNamed(t, node, "known").Fields[asset.FieldInventoriedOn]
	if len(dates.Values) != 1 || !dates.Values[0].Value.Equal(latest) {
		t.Errorf("the dates of the last inventory are %+v", dates.Values)
	}
	if age := inventoryOf(t, node, "known").Counters["total"]; age != 2 {
		t.Errorf("the report that is shown is %d days old, want 2", age)
	}
	parked, _, err := node.Store().Parked(t.Context(), "")
	if err != nil || len(parked) > 0 || assetNamed(t, node, "differing").Text(asset.FieldModel) != "A" {
		t.Errorf("parked %+v, %v", parked, err)
	}
	apptest.AssertOmits(t, node.Body(t, "/conflicts"), asset.FieldReports, asset.FieldReadings, asset.FieldKeys)
}

func TestLaptopsThatShareADockStayApart(t *testing.T) {
	p := apptest.New(t)
	for _, laptop := range [][2]string{{"nb-1", "01"}, {"nb-2", "02"}, {"renamed", "02"}} {
		one := reported("agent", inventory.Row{"name": laptop[0]})
		one.MACs = []string{"00:e0:4c:68:01:db", "44:85:00:2b:90:" + laptop[1]}
		applyInventories(t, p, one)
	}
	expectAssets(t, p, 2, map[string]map[string]string{"nb-1": {}, "renamed": {}})
}

func TestComponentsKeepTheirAgeAndAreRemovedByAFullInventory(t *testing.T) {
	p := apptest.New(t)
	full := testinput.ReadShared(t, "corpora/glpi-inventory/computer_1.json")
	p.ImportDetected(t, full)
	p.ImportDetected(t, testinput.ReadShared(t, "corpora/glpi-inventory/computer_1_partial_cpu.json"))
	if got := inventoryOf(t, p, "glpixps"); len(got.Components) != 7 || got.Sections[asset.SectionComponents].At.Year() != 2020 {
		t.Errorf("after a partial inventory it has %+v of %+v", got.Components, got.Sections)
	}
	p.ImportDetected(t, `{"deviceid": "a", "content": {"bios": {"ssn": "640HP72"},
		"virtualmachines": [{"name": "db", "image": "postgres", "status": "off"}]}}`)
	p.ImportDetected(t, full)
	if got := inventoryOf(t, p, "glpixps").Components; len(got) != 1 || got[0].State != "off" {
		t.Errorf("after a full inventory and an older one it has %+v", got)
	}
}

func TestOnlyAFullInventoryRemovesComponents(t *testing.T) {
	p := apptest.New(t)
	const file = `{"deviceid": "a", "partial": %t, "content": {"hardware": {"name": "nb-1"}, %q: [{"name": "Part"}]}}`
	for _, report := range []struct {
		partial bool
		section string
		want    int
	}{{false, "storages", 1}, {true, "cpus", 2}, {false, "videos", 1}} {
		p.ImportDetected(t, fmt.Sprintf(file, report.partial, report.section))
		if got := inventoryOf(t, p, "nb-1").Components; len(got) != report.want {
			t.Errorf("after %+v it has %+v", report, got)
		}
	}
}
