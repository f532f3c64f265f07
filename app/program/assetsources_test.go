package program

import (
	"slices"
	"strings"
	"testing"

	"holdfast/app/api"
	"holdfast/backend/itsm/asset"
	assetapi "holdfast/backend/itsm/asset/httpapi"
)

func changeRecord(t *testing.T, p *Program, id string, changes ...map[string]any) {
	t.Helper()
	asked[api.RecordView](t, p, "POST", "/records/"+id+"/changes", map[string]any{"changes": changes})
	agreed(t, p)
}

func untidyAs(t *testing.T, p *Program, what string) []assetapi.Untidy {
	t.Helper()
	return slices.DeleteFunc(asked[assetapi.UntidyList](t, p, "GET", "/assets/untidy", nil).Found, func(one assetapi.Untidy) bool { return one.What != what })
}

func TestAssetsOfSeveralSourcesTakeOnlyNews(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	files := []string{assetFile(t, "snipe-it.csv"), assetFile(t, "glpi-computers.csv"), assetFile(t, "glpi-inventory.json")}
	bring := func(file string) *api.ImportPlan { return brought(t, p, "", file, api.ImportCorrections{}).Plan }
	allAgain := func() {
		t.Helper()
		for i, file := range files {
			if plan := bring(file); plan.Change > 0 || len(plan.Create) > 0 || len(plan.Kept) > 0 {
				t.Errorf("file %d again: %+v", i, plan)
			}
		}
	}
	if plan := bring(files[0]); plan.Create["supplier"] != 1 {
		t.Errorf("it makes %v", plan.Create)
	}
	bring(files[1])
	bring(files[2])
	allAgain()
	laptop := assetCalled(t, p, "lyo-nb-014")
	if laptop.Fields[asset.FieldLocation].Values[0].When() <= laptop.Created.When() {
		t.Error("it was moved before it was there")
	}

	changeRecord(t, p, laptop.Shown(asset.FieldUser).AsRef().String(), map[string]any{"op": "set", "field": "archived", "value": true})
	until(t, p, func() bool { return len(untidyAs(t, p, "left")) == 2 }) // with her screen
	if listed, untidy := assets(t, p, "")["lyo-nb-014"]["user"], untidyAs(t, p, "left")[0].Other.Title; listed != "Maren Okafor" || untidy != listed {
		t.Errorf("once archived she is called %q and %q", listed, untidy)
	}
	allAgain()

	changeRecord(t, p, laptop.ID.String(), map[string]any{"op": "set", "field": "model", "value": "Mine"})
	var told []string
	for _, one := range bring(strings.Replace(files[1], "Room 2.16", "Room 9", 1)).Differences {
		told = append(told, strings.Join([]string{one.Record.Title, one.Here, one.There, map[bool]string{true: "kept"}[one.Kept]}, "|"))
	}
	if !slices.Equal(told, []string{"lyo-nb-014|Mine|Book 14|kept", "lyo-nb-015|Lyon > Floor 2 > Room 2.16|Lyon > Floor 2 > Room 9|"}) {
		t.Errorf("the dry run tells %q", told)
	}
	if plan := bring(files[1]); plan.Change != 1 {
		t.Errorf("moving back changes %d", plan.Change)
	}
}

func TestAnAssetThatReportsIsInUseOrSeenAgain(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	report := func() int {
		return brought(t, p, "", string(inventoryOf("nb-1", "Book")), api.ImportCorrections{}).Plan.Change
	}
	report()
	for _, name := range []string{"nb-1", "Screen M-nb-1"} {
		if status := assetCalled(t, p, name).Shown(asset.FieldStatus).AsText(); status != asset.InUse {
			t.Errorf("%s is %s", name, status)
		}
	}
	retire := map[string]any{"op": "transition", "to": "retired", "with": map[string]any{"status_reason": "Lost"}}
	changeRecord(t, p, assetCalled(t, p, "nb-1").ID.String(), retire)
	if first, second := report(), report(); first != 1 || second != 0 {
		t.Errorf("its reports change %d, then %d", first, second)
	}
	until(t, p, func() bool { return len(untidyAs(t, p, "retired")) == 1 })
}
