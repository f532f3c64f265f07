package module_test

import (
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/testinput"
	"holdfast/backend/core/waittest"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/asset"
	assetservice "holdfast/backend/itsm/asset/service"
)

func dataQualityFindings(t *testing.T, p *apptest.App, what string) []assetservice.DataQualityIssue {
	t.Helper()
	return slices.DeleteFunc(
		apptest.Get[assetservice.DataQualityIssues](t, p, "/assets/untidy").Found,
		func(one assetservice.DataQualityIssue) bool { return one.What != what },
	)
}

func TestRepeatedImportsFromSeveralSourcesApplyOnlyNewValues(t *testing.T) {
	p := apptest.New(t)
	files := []string{readTestdata(t, "snipe-it.csv"), readTestdata(t, "glpi-computers.csv"), readTestdata(t, "glpi-inventory.json")}
	importFile := func(file string) *imports.ImportPlan { return p.ImportDetected(t, file).Plan }
	assertReimportChangesNothing := func() {
		t.Helper()
		for i, file := range files {
			if plan := importFile(file); plan.Change > 0 || len(plan.Create) > 0 || len(plan.Kept) > 0 {
				t.Errorf("file %d again: %+v", i, plan)
			}
		}
	}
	if plan := importFile(files[0]); plan.Create["supplier"] != 1 {
		t.Errorf("it makes %v", plan.Create)
	}
	importFile(files[1])
	importFile(files[2])
	assertReimportChangesNothing()
	laptop := assetNamed(t, p, "lyo-nb-014")
	if laptop.Fields[asset.FieldLocation].Values[0].When() <= laptop.Created.When() {
		t.Error("it was moved before it was there")
	}

	p.CommitEdit(t, laptop.Shown(asset.FieldUser).AsRef().String(), map[string]any{"op": "set", "field": "archived", "value": true})
	// with her screen
	waittest.Equal(t, "the number of assets of a leaver", 2, func() int { return len(dataQualityFindings(t, p, "left")) })
	if listed, untidy := listAssets(t, p, "")["lyo-nb-014"]["user"],
		dataQualityFindings(t, p, "left")[0].Other.Title; listed != "Maren Okafor" || untidy != listed {
		t.Errorf("once archived she is called %q and %q", listed, untidy)
	}
	assertReimportChangesNothing()

	p.CommitEdit(t, laptop.ID.String(), map[string]any{"op": "set", "field": "model", "value": "Mine"})
	var differences []string
	for _, one := range importFile(strings.Replace(files[1], "Room 2.16", "Room 9", 1)).Differences {
		differences = append(
			differences, strings.Join([]string{one.Record.Title, one.Here, one.There, map[bool]string{true: "kept"}[one.Kept]}, "|"),
		)
	}
	if !slices.Equal(differences, []string{
		"lyo-nb-014|Mine|Book 14|kept", "lyo-nb-015|Lyon > Floor 2 > Room 2.16|Lyon > Floor 2 > Room 9|",
	}) {
		t.Errorf("the dry run tells %q", differences)
	}
	if plan := importFile(files[1]); plan.Change != 1 {
		t.Errorf("moving back changes %d", plan.Change)
	}
}

func TestReportingAssetIsInUseOrFlaggedIfRetired(t *testing.T) {
	p := apptest.New(t)
	report := func() int {
		return p.ImportDetected(t, string(laptopInventory("nb-1", "Book"))).Plan.Change
	}
	report()
	for _, name := range []string{"nb-1", "Screen M-nb-1"} {
		if status := assetNamed(t, p, name).Shown(asset.FieldStatus).AsText(); status != asset.InUse {
			t.Errorf("%s is %s", name, status)
		}
	}
	retire := map[string]any{"op": "transition", "to": "retired", "with": map[string]any{"status_reason": "Lost"}}
	p.CommitEdit(t, assetNamed(t, p, "nb-1").ID.String(), retire)
	if first, second := report(), report(); first != 1 || second != 0 {
		t.Errorf("its reports change %d, then %d", first, second)
	}
	waittest.Equal(t, "the number of retired assets that still report", 1, func() int { return len(dataQualityFindings(t, p, "retired")) })
}

func TestUpdateListsKeepStatusAndUserOfAssetsInAgreement(t *testing.T) {
	p := apptest.New(t)
	files := []string{
		testinput.Read(t, "snipe-it-custom-export.csv"), "Asset Tag,Status\nA-1,In stock\n", "Asset Tag,User\nA-2,Tom Baker\n",
		"Name,Asset Tag,User\nnb-4,A-4,Tom Baker\nnb-5,A-5,Tom Baker\n", "Asset Tag,Status,User\nA-5,In stock,Tom Baker\n",
	}
	for _, file := range files {
		p.ImportDetected(t, file)
	}
	for _, file := range files[1:3] {
		if plan := p.ImportDetected(t, file).Plan; plan.Skip != 1 {
			t.Errorf("%q again gives %+v", file, plan)
		}
	}
	p.ImportTable(t, "", files[4], imports.ImportCorrections{Answers: map[string]string{"edited": "replace"}})
	stocked, used := map[string]string{"status": "In stock", "user": ""}, map[string]string{"status": "In use", "user": "Tom Baker"}
	expectAssets(t, p, 5, map[string]map[string]string{"nb-1": stocked, "nb-2": used, "nb-4": used, "nb-5": stocked})
}
