package importtests_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/site"
)

const (
	snipeUsers = "Name,Title,Email,Username,Manager,Login Enabled,Password\n" +
		"Tom Baker,Fitter,ward@example.org,tbaker,Eva Roth,False,SECRET-1\n" +
		"Name,Title,Email,Username,Manager,Login Enabled,Password\nEva Roth,,ward@example.org,eroth,,True,\n"
	snipeLocations = "Standortname,Übergeordneter Standort,Adresse,Ort,Manager\nRoom 4,Depot,,,\nDepot,,1 Mill Lane,Lyon,Tom Baker\n"
	snipeModels    = "Name,Manufacturer,Assets,Category,EOL Rate\nBook,Maker,3,Laptops,36 months\n,,3,,\n"
	snipeAssets    = "Asset Name,Asset Tag,Model,Manufacturer,Status,Checked Out To,Location,Purchase Date,Current Value\n" +
		"dock,A-3,Dock,,Ready to Deploy Deployed,nb-1 (A-1) - Book,,,\n" +
		"nb-1,A-1,Book,,Ready to Deploy Deployed,Tom Baker (tbaker),Depot,\"Tue Mar 04, 2025\",5.00\n" +
		"nb-2,A-2,Book,,Bereit Herausgegeben,Room 4,Room 4,2025.03.04.,\n,,,,,,,,5.00\n"
	snipeLicences = "Name,Produktschlüssel,Gesamt,Verfügbar,Einkaufspreis,Bestellnummer,Bestellnummer\n" +
		"Office,SECRET-A,5,5,\"10,00\",PO1,O1\nOffice,SECRET-B,7,5,,PO1,O1\n,,12,10,\"50,00\",,\n"
	snipeAccessories = "Name,Accessory Category,Min. QTY,Total,Checked Out\nMouse,Mice,'--,10,3\n,,,10,3\n"
	snipeActivity    = "Date,Action,Type,Item,Serial/Product Key,To\n" +
		"2025-03-05 10:00:00,checkin from,license,Office,SECRET-B,Eva Roth\n" +
		"2025-03-04 10:00:00,checkout,license,Office,SECRET-B,Eva Roth\n" +
		"2025-03-03 10:00:00,checkout,license,Office,SECRET-B,Tom Baker\n" +
		"2025-03-02 10:00:00,checkout,license,Office,SECRET-B,nb-2 (A-2) - Book\n" +
		"2025-03-01 10:00:00,checkout,accessory,Mouse,,Eva Roth\n"
)

// expectRows compares some columns of all records of a kind, joined by "|", with the sorted rows in want.
func expectRows(t *testing.T, p *apptest.App, kind, columns string, want ...string) {
	t.Helper()
	p.AwaitLists(t.Context())
	_, rows := p.ExportTable(t, "kind="+kind+"&columns="+strings.ReplaceAll(columns, ",", "&columns="))
	var got []string
	for _, row := range rows[1:] {
		got = append(got, strings.Join(row, "|"))
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		t.Errorf("the records of kind %s are %q, want %q", kind, got, want)
	}
}

func TestSnipeITFilesGiveTheSameRecordsInAnyOrderAndOnlyOnce(t *testing.T) {
	for name, files := range map[string][]string{
		"users first": {snipeUsers, snipeLocations, snipeModels, snipeAssets, snipeLicences, snipeAccessories, snipeActivity},
		"users last":  {snipeAccessories, snipeLicences, snipeLocations, snipeAssets, snipeModels, snipeUsers, snipeActivity},
	} {
		t.Run(name, func(t *testing.T) {
			p := apptest.New(t)
			apptest.AssertContains(t, fmt.Sprint(p.PlanImport(t, snipeActivity).Plan.Errors), "and then this file again")
			for i, file := range slices.Concat(files, files) {
				done := p.ImportDetected(t, file)
				if done.Plan.Failed > 0 || len(done.Plan.Kept) > 0 || (done.Result == nil) != (i >= len(files)) {
					t.Errorf("import %d gives %+v", i, done.Plan)
				}
				apptest.AssertOmits(t, fmt.Sprint(done.Table, done.Plan), "SECRET")
			}
			expectRows(t, p, "person", "job_title,superior,other_details",
				"Fitter|Eva Roth|- Login Enabled: False", "||- Login Enabled: True")
			expectRows(t, p, "location", "title,parent_location,address,manager", "Depot||1 Mill Lane, Lyon|Tom Baker", "Room 4|Depot||")
			expectRows(t, p, "asset", "name,status,user,manufacturer,life_months,purchased_at",
				"dock|In use||||", "nb-1|In use|Tom Baker|Maker|36|2025-03-04", "nb-2|In use||Maker|36|2025-03-04")
			expectRows(t, p, "licence", "seats,users,order_number", "5||O1", "7|Tom Baker|O1")
			expectRows(t, p, "supply", "title,quantity,users", "Mouse|7|Eva Roth")
			p.WaitForText(t, "/licences/positions", `"owned":12,"used":2`)
			var export bytes.Buffer
			if err := p.Imports().Export(t.Context(), &export, false); err != nil {
				t.Fatal(err)
			}
			apptest.AssertOmits(t, export.String(), "SECRET")
		})
	}
}

func TestSnipeITProductKeysReachOnlyRestrictedLicences(t *testing.T) {
	p := apptest.New(t)
	team := joinTeamHR(t, p)
	first, _, _ := strings.Cut(snipeLicences, "Office,SECRET-B")
	p.ImportDetected(t, first)
	answers := imports.ImportCorrections{Answers: map[string]string{"keys": "HR"}}
	apptest.AssertContains(t, fmt.Sprint(p.ImportTable(t, "", snipeLicences, answers).Plan.Warnings), "product_key Produktschlüssel 1 2")
	var notes []string
	err := p.Store().EachView(t.Context(), func(state *record.State) error {
		for _, note := range state.Fields["notes"].Items {
			notes = append(notes, state.Space.Team().String()+note.Value.AsNamed()["text"].AsText())
		}
		return nil
	})
	if err != nil || !slices.Equal(notes, []string{team + "- Produktschlüssel: SECRET-B"}) {
		t.Errorf("the notes are %q (%v)", notes, err)
	}
	if again := p.ImportTable(t, "", snipeLicences, answers); again.Result != nil {
		t.Errorf("the same file gives %+v", again.Plan)
	}
	const numbered = "ID,Name,Product Key,Total\n1,CAD,SECRET-C,5\n"
	p.ImportTable(t, "", numbered, answers)
	differences := fmt.Sprint(p.ImportTable(t, "", strings.Replace(numbered, "-C", "-D", 1), answers).Plan.Differences)
	apptest.AssertContains(t, differences, "Product Key: ••••••")
	apptest.AssertOmits(t, differences, "SECRET")
}

func TestANewerSnipeITFileUpdatesImportedValuesAndKeepsEdits(t *testing.T) {
	p := apptest.New(t)
	const file = "Item name,Username,Seats,Purchase Cost,Manufacturer,Reassignable\nCAD,tom,5,10,Maker,yes\nCAD,eva,5,10,Maker,yes\n"
	p.ImportTable(t, "", file, imports.ImportCorrections{Answers: map[string]string{"cost": "seat"}})
	p.WaitForText(t, "/licences/positions", `"owned":5,"used":2`)
	id := apptest.Get[site.RecordList](t, p, "/records?kind=licence").Records[0].ID
	p.CommitEdit(t, id, map[string]any{"op": "set", "field": "publisher", "value": "Ours"})
	if plan := p.ImportDetected(t, strings.ReplaceAll(file, ",5,", ",8,")).Plan; plan.Change != 1 || plan.Kept["publisher"] != 1 {
		t.Errorf("the newer file gives %+v", plan)
	}
	expectRows(t, p, "licence", "seats,price,publisher", "8|80.00|Ours")

	const seats = "User,Email,Asset,Location\ntom,,,\nNo Body,,,\n"
	questions := slices.DeleteFunc(p.PlanImport(t, seats).Table.Questions, func(q imports.ImportQuestion) bool { return q.Answer != "" })
	if len(questions) != 1 || questions[0].About != "item" {
		t.Errorf("a list of seats asks %+v", questions)
	}
	plan := p.ImportTable(t, "", seats, imports.ImportCorrections{Answers: map[string]string{"item": "CAD"}}).Plan
	if plan.Change != 1 || plan.Failed != 1 {
		t.Errorf("the seats give %+v", plan)
	}
}

func TestSnipeITStockFollowsTheFileUntilItMovesInHoldfast(t *testing.T) {
	p := apptest.New(t)
	const file = "Name,Category,Total,Remaining\nToner,Parts,20,"
	for _, left := range []string{"7", "12", "0", "7", "12", "5"} {
		p.ImportDetected(t, file+left+"\n")
		expectRows(t, p, "supply", "title,quantity", "Toner|"+left)
	}
	id := apptest.Get[site.RecordList](t, p, "/records?kind=supply").Records[0].ID
	p.CommitEdit(t, id, map[string]any{"op": "count", "field": "quantity", "delta": -1})
	if plan := p.ImportDetected(t, file+"0\n").Plan; plan.Kept["quantity in stock"] != 1 {
		t.Errorf("after a withdrawal the file gives %+v", plan)
	}
	expectRows(t, p, "supply", "title,quantity", "Toner|4")
}

func TestSnipeITFilesSavedByASpreadsheetChangeNothing(t *testing.T) {
	p := apptest.New(t)
	const (
		parts = "Name,Category,Remaining,Location,Model No.,Serial\nMouse,Mice,7,Depot,3533069599460644,0042\n"
		log   = "Date,Action,Type,Item,Serial/Product Key,To\n2025-03-14 10:00:05,checkout,accessory,Mouse,,Eva Roth\n" +
			"2025-03-15 10:00:05,checkout,accessory,Mouse,,Tom Baker\n2025-03-15 10:00:35,checkin from,accessory,Mouse,,Tom Baker\n"
	)
	saved := strings.NewReplacer(
		"3533069599460644", "3.53307E+15", "0042", "42", "2025-03-14", "3/14/2025", "2025-03-15", "3/15/2025", ":05", "", ":35", "",
	)
	p.ImportDetected(t, snipeUsers)
	for _, file := range []string{parts, log} {
		p.ImportDetected(t, file)
		if again := p.ImportDetected(t, saved.Replace(file)); again.Result != nil || again.Plan.Failed > 0 {
			t.Errorf("the saved file gives %+v", again.Plan)
		}
	}
	expectRows(t, p, "supply", "quantity,users", "7|Eva Roth")
	for file, warning := range map[string]string{
		saved.Replace(parts):                                                 "rounded Model No. 1 2",
		strings.Replace(parts, "Depot", "Paris", 1):                          "namesake Name 1 2",
		log + "2025-03-16 10:00:00,checkin from,accessory,Mouse,,Eva Roth\n": "checked_in To 1 5 Mouse: Eva Roth",
		strings.Replace(snipeModels, "Laptops", "Tractors", 1):               "unknown_class Category 1 2",
	} {
		apptest.AssertContains(t, fmt.Sprint(p.PlanImport(t, file).Plan.Warnings), warning)
	}
}

func TestAnAssetCheckedInInSnipeITLeavesItsParent(t *testing.T) {
	p := apptest.New(t)
	p.ImportDetected(t, snipeAssets)
	returned := strings.Replace(snipeAssets, " Deployed,nb-1 (A-1) - Book", ",", 1)
	p.ImportDetected(t, returned)
	expectRows(t, p, "asset", "name,status,parent", "dock|In stock|", "nb-1|In use|", "nb-2|In use|")
	apptest.AssertContains(t, fmt.Sprint(p.PlanImport(t, snipeAssets).Plan.Differences), "Part of")
}
