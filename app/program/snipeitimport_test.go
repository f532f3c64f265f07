package program

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"holdfast/app/api"
)

func TestSnipeITReportsAndUpdateListsAreImported(t *testing.T) {
	t.Parallel()
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	importDetected(t, p, importInput(t, "faults/item-name.csv"))
	report := importInput(t, "faults/snipe-it-custom-export.csv") +
		"4,Acme,,A-4,Book 13,B13,Laptops,Maker,SN444A,,,,,,Lyon,Room 4,location,,Ready to Deploy (deployed),\n" +
		"5,Acme,nb-5,A-5,Book 13,B13,Laptops,Maker,SN555A,,,,,,Lyon,,,,Out for Repair (undeployable),\n"
	if plan := importDetected(t, p, report).Plan; plan.Failed > 0 || plan.Create["person"] != 1 || len(plan.Warnings) > 0 {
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

	changeRecord(t, p, assetCalled(t, p, "nb-2").ID.String(), map[string]any{"op": "set", "field": "location", "value": "Desk"})
	const moves = "Tag,Location\nA-1,Berlin\nA-2,Berlin\nA-3,#REF!\nA-9,Berlin\n"
	plan := importDetected(t, p, moves).Plan
	if plan.Change != 1 || plan.Kept["location"] != 1 || plan.Failed != 1 ||
		!strings.Contains(plan.Errors[0].Reason, `"A-9", which no asset`) {
		t.Errorf("the list of moves would do %+v", plan)
	}
	want := api.ImportWarning{Cause: "unreadable", Column: "Location", Count: 1, Line: 4, Sample: "#REF!"}
	if !slices.Contains(plan.Warnings, want) {
		t.Errorf("the warnings are %+v", plan.Warnings)
	}
	expectAssets(t, p, 6, map[string]map[string]string{
		"nb-1": {"location": "Berlin", "user": "Tom Baker", "serial": "SN111A"}, "nb-2": {"location": "Desk"}, "nb-3": {"location": "Lyon"},
	})
	brought(t, p, "", moves, api.ImportCorrections{Answers: map[string]string{"edited": "replace"}})
	expectAssets(t, p, 6, map[string]map[string]string{"nb-2": {"location": "Berlin"}})
	changeRecord(t, p, assetCalled(t, p, "nb-2").ID.String(), map[string]any{"op": "set", "field": "location", "value": "Desk"})
	if plan := importDetected(t, p, moves).Plan; plan.Change > 0 {
		t.Errorf("the decision to replace was applied to the next file: %+v", plan)
	}
}

func TestConsumablesBecomeSuppliesAndAreCountedOnce(t *testing.T) {
	t.Parallel()
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	file := importInput(t, "faults/consumables.csv")
	if created := importDetected(t, p, file).Plan.Create; !maps.Equal(created, map[string]int{"supply": 1}) {
		t.Fatalf("it creates %v", created)
	}
	importDetected(t, p, file)
	if plan := importDetected(t, p, strings.Replace(file, ",50,", ",48,", 1)).Plan; plan.Kept["in stock"] != 1 {
		t.Errorf("another quantity would do %+v", plan)
	}
	importDetected(t, p, strings.Replace(file, ",50,Store,", ",7,Workshop,", 1))
	p.site.feed.catchUp(t.Context())
	_, got := tableOf(t, p, "kind=supply&columns=title&columns=location&columns=quantity&columns=minimum&columns=price")
	slices.SortFunc(got[1:], slices.Compare)
	want := [][]string{{"Toner black", "Store", "50", "10", "35.20"}, {"Toner black", "Workshop", "7", "10", "35.20"}}
	if !isSame(got[1:], want) {
		t.Errorf("the supplies are %q", got)
	}
}

func TestAnUncertainKindIsAskedFor(t *testing.T) {
	t.Parallel()
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	const file = "Name,Address,City\nDepot,1 Mill Lane,Lyon\n"
	open := importDetected(t, p, file)
	questions := open.Table.Questions
	if len(questions) != 1 || questions[0].About != "kind" || questions[0].Answer != "" || open.Result != nil {
		t.Fatalf("it asks %+v and did %+v", questions, open.Result)
	}
	exchange := p.Services().Exchange
	if err := exchange.Plan(t.Context(), open.ID, "", api.ImportCorrections{Answers: map[string]string{"kind": "location"}}); err != nil {
		t.Fatal(err)
	}
	if created := came(t, exchange, open.ID, "planned").Plan.Create; !maps.Equal(created, map[string]int{"location": 1}) {
		t.Errorf("after the answer it creates %v", created)
	}
}
