package module_test

import (
	"fmt"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/exchange/inventory"
	"holdfast/backend/itsm/asset"
)

// describeInventoried returns what people see of an inventoried asset.
func describeInventoried(t *testing.T, p *apptest.App, name string) string {
	t.Helper()
	state, shown := assetNamed(t, p, name), inventoryOf(t, p, name)
	kind, _ := p.Desk().Kinds().Kind(asset.Asset)
	return fmt.Sprintf(
		"%q %q %q %v %v %v %v, conflicts %v", state.Text(asset.FieldModel), state.Text(asset.FieldManufacturer),
		state.Texts(asset.FieldSoftware), state.Time(asset.FieldInventoriedOn), shown.Counters, shown.Volumes, shown.Components,
		kind.ConflictedFields(state),
	)
}

// Each pair of inventories is imported offline on two laptops, once in each order, and compared with a twin that got both online.
func TestTwoOfflineInventoriesBothApplyInEitherOrder(t *testing.T) {
	node, ben, cem := apptest.NewOffice(t)
	report := func(source, model string, age int, programs ...string) inventory.Inventory {
		return inventory.Inventory{
			Source: source, Rows: []inventory.Row{{"model": model}}, ObservedAt: node.Clock.Now().AddDate(0, 0, -age), Programs: programs,
			Counters: map[string]int64{"total": int64(100 - age)},
		}
	}
	full, partial := report("agent", "A", 5, "zip"), report("agent", "A", 2)
	full.Components = map[string][]asset.Component{"disk": {{Name: "SSD"}}}
	partial.Volumes = []asset.Volume{{Name: "C:"}}
	scan := report("discovery", "Guess", 1)
	scan.Rows[0]["manufacturer"] = "Acme"
	pairs := map[string][2]inventory.Inventory{
		"levels":    {report("agent", "A", 5, "zip"), report("agent", "A", 2, "zip")},
		"upgraded":  {report("agent", "A", 5, "zip", "old"), report("agent", "B", 2, "zip", "new")},
		"reverted":  {report("agent", "A", 5, "old"), report("agent", "Base", 2, "zip", "new")},
		"partial":   {full, partial},
		"two-tools": {report("agent", "A", 5, "zip"), scan},
	}
	apply := func(p *apptest.App, name string, one inventory.Inventory) {
		row := inventory.Row{"name": name, "serial": "SN-" + name}
		for field, value := range one.Rows[0] {
			row[field] = value
		}
		one.Rows = []inventory.Row{row}
		applyInventories(t, p, &one)
	}
	twins := map[string]string{}
	for label := range pairs {
		for _, order := range []string{"online", "0", "1"} {
			apply(node, label+"-known-"+order, report("agent", "Base", 9, "zip"))
		}
	}
	node.Settle(t)
	for _, laptop := range []*apptest.App{ben, cem} {
		node.Promote(t, laptop)
		laptop.CatchUpWith(t, node)
		laptop.AwaitLists(t.Context())
		laptop.GoOffline(t)
	}
	for label, pair := range pairs {
		for _, prefix := range []string{label + "-known-", label + "-new-"} {
			for first, one := range pair {
				apply(node, prefix+"online", one)
				name := fmt.Sprint(prefix, first)
				twins[name] = prefix + "online"
				apply(ben, name, one)
				apply(cem, name, pair[1-first])
			}
		}
	}
	for _, laptop := range []*apptest.App{ben, cem} {
		laptop.GoOnline(t)
		laptop.WaitCommitted(t)
	}
	node.Settle(t)
	for name, twin := range twins {
		if got, want := describeInventoried(t, node, name), describeInventoried(t, node, twin); got != want {
			t.Errorf("%s is\n%s, want\n%s", name, got, want)
		}
	}
	if parked, _, err := node.Store().Parked(t.Context(), ""); len(parked) > 0 || err != nil {
		t.Errorf("%d edits are parked: %v", len(parked), err)
	}
}

func TestALateInventoryKeepsAManualEntryAndBuildsOnItself(t *testing.T) {
	node, ben, _ := apptest.NewOffice(t)
	node.Promote(t, ben)
	ben.GoOffline(t)
	report := func(p *apptest.App, age int, maker string, programs ...string) string {
		one := reported("agent", inventory.Row{"name": "pc", "serial": "S7", "model": "Reported", "manufacturer": maker})
		one.ObservedAt, one.Programs = node.Clock.Now().AddDate(0, 0, -age), programs
		return applyInventories(t, p, one).Asset.String()
	}
	node.Set(t, report(node, 9, "First", "old", "zip"), "model", "Typed")
	report(ben, 5, "Second", "zip")
	report(ben, 2, "Third", "new", "zip")
	node.Settle(t)
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	node.Settle(t)
	apptest.AssertContains(t, describeInventoried(t, node, "pc"), `"Typed" "Third" ["new" "zip"]`, "conflicts []")
}
