package module_test

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/testinput"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/site"
)

func TestSnipeITReportsAndUpdateListsAreImported(t *testing.T) {
	p := apptest.New(t)
	p.ImportDetected(t, testinput.Read(t, "item-name.csv"))
	report := testinput.Read(t, "snipe-it-custom-export.csv") +
		"4,Acme,,A-4,Book 13,B13,Laptops,Maker,SN444A,,,,,,Lyon,Room 4,location,,Ready to Deploy (deployed),\n" +
		"5,Acme,nb-5,A-5,Book 13,B13,Laptops,Maker,SN555A,,,,,,Lyon,,,,Out for Repair (undeployable),\n"
	if plan := p.ImportDetected(t, report).Plan; plan.Failed > 0 || plan.Create["person"] != 1 || len(plan.Warnings) > 0 {
		t.Errorf("the report would do %+v", plan)
	}
	expectAssets(t, p, 6, map[string]map[string]string{
		"X1":          {"class": "Laptop", "asset_tag": "1234", "status": "In stock"},
		"nb-1":        {"class": "Laptop", "price": "1299.00", "status": "In use", "user": "Tom Baker"},
		"nb-2":        {"class": "Laptop", "price": "1299.00", "status": "In stock", "user": ""},
		"nb-3":        {"class": "Laptop", "price": "1299.00", "status": "Retired"},
		"Book 13 A-4": {"status": "In use", "user": "", "location": "Room 4"},
		"nb-5":        {"status": "In repair", "location": "Lyon"},
	})

	p.CommitEdit(t, assetNamed(t, p, "nb-2").ID.String(), map[string]any{"op": "set", "field": "location", "value": "Desk"})
	const moves = "Tag,Location\nA-1,Berlin\nA-2,Berlin\nA-3,#REF!\nA-9,Berlin\n"
	plan := p.ImportDetected(t, moves).Plan
	if plan.Change != 1 || plan.Kept["location"] != 1 || plan.Failed != 1 ||
		!strings.Contains(plan.Errors[0].Reason.String(), "“A-9” in the column Tag matches no asset") {
		t.Errorf("the list of moves would do %+v", plan)
	}
	want := imports.ImportWarning{Cause: "unreadable", Column: "Location", Count: 1, Line: 4, Sample: "#REF!"}
	if !slices.ContainsFunc(plan.Warnings, func(w imports.ImportWarning) bool { return reflect.DeepEqual(w, want) }) {
		t.Errorf("the warnings are %+v", plan.Warnings)
	}
	expectAssets(t, p, 6, map[string]map[string]string{
		"nb-1": {"location": "Berlin", "user": "Tom Baker", "serial": "SN111A"}, "nb-2": {"location": "Desk"}, "nb-3": {"location": "Lyon"},
	})
	p.ImportTable(t, "", moves, imports.ImportCorrections{Answers: map[string]string{"edited": "replace"}})
	expectAssets(t, p, 6, map[string]map[string]string{"nb-2": {"location": "Berlin"}})
	p.CommitEdit(t, assetNamed(t, p, "nb-2").ID.String(), map[string]any{"op": "set", "field": "location", "value": "Desk"})
	if plan := p.ImportDetected(t, moves).Plan; plan.Change > 0 {
		t.Errorf("the decision to replace was applied to the next file: %+v", plan)
	}
}

func TestConsumablesBecomeSuppliesAndAreCountedOnce(t *testing.T) {
	p := apptest.New(t)
	file := testinput.Read(t, "consumables.csv")
	if created := p.ImportDetected(t, file).Plan.Create; !maps.Equal(created, map[string]int{"supply": 1, "supplier": 1}) {
		t.Fatalf("it creates %v", created)
	}
	p.ImportDetected(t, file)
	id := apptest.Get[site.RecordList](t, p, "/records?kind=supply").Records[0].ID
	p.CommitEdit(t, id, map[string]any{"op": "count", "field": "quantity", "delta": -1})
	if plan := p.ImportDetected(t, strings.Replace(file, ",50,", ",48,", 1)).Plan; plan.Kept["quantity in stock"] != 1 {
		t.Errorf("another quantity would do %+v", plan)
	}
	p.ImportDetected(t, strings.Replace(file, ",50,Store,", ",7,Workshop,", 1))
	p.AwaitLists(t.Context())
	_, got := p.ExportTable(t, "kind=supply&columns=title&columns=location&columns=quantity&columns=minimum&columns=price")
	slices.SortFunc(got[1:], slices.Compare)
	want := [][]string{{"Toner black", "Store", "49", "10", "35.20"}, {"Toner black", "Workshop", "7", "10", "35.20"}}
	if !apptest.EqualRows(got[1:], want) {
		t.Errorf("the supplies are %q", got)
	}
}

func TestAnUncertainKindIsAskedFor(t *testing.T) {
	p := apptest.New(t)
	const file = "Name,Address,City\nDepot,1 Mill Lane,Lyon\n"
	open := p.PlanFile(t, "table.csv", file)
	var asked []string
	for _, question := range open.Table.Questions {
		if question.Answer == "" {
			asked = append(asked, question.About)
		}
	}
	if !slices.Equal(asked, []string{"kind"}) || open.Result != nil {
		t.Fatalf("it asks %v and did %+v", asked, open.Result)
	}
	answer := imports.ImportCorrections{Answers: map[string]string{"kind": "location"}}
	if created := p.ReplanImport(t, open.ID, answer).Plan.Create; !maps.Equal(created, map[string]int{"location": 1}) {
		t.Errorf("after the answer it creates %v", created)
	}
}
