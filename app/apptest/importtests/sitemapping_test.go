package importtests_test

import (
	"slices"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/exchange/imports"
)

// saveForSite corrects the mapping of a table of incidents, and saves it under a name without importing.
func saveForSite(t *testing.T, p *apptest.App, table, name string, corrections imports.ImportCorrections) imports.SiteMappingResult {
	t.Helper()
	corrections.Kind = "incident"
	planned := p.ConfirmImport(t, p.ReplanImport(t, p.PlanImport(t, table).ID, corrections))
	return apptest.Post[imports.SiteMappingResult](t, p, "/imports/"+planned.ID+"/save-mapping", apptest.Fields{"name": name})
}

func mappingColumn(column, field string) imports.ImportCorrections {
	return imports.ImportCorrections{Columns: map[string]string{column: field}}
}

func expectSaved(t *testing.T, planned imports.Import, want imports.ImportSavedMapping, lastField string) {
	t.Helper()
	table := planned.Table
	if table.Saved == nil || *table.Saved != want || table.Columns[len(table.Columns)-1].Field != lastField {
		t.Errorf("the saved mapping is %+v and the columns are %+v, want %+v and %q", table.Saved, table.Columns, want, lastField)
	}
}

func TestTheSitesMappingOutranksTheMemoryOfEveryDevice(t *testing.T) {
	ana := apptest.New(t, apptest.Joinable())
	ben := ana.AddDesktopOf(t, ana.Actor().Person)
	const next = "Weekly list\n\nSTATUS;Title;Xq\nXqz;Hum;Fan\n"
	ben.ImportTable(t, "incident", "Title,Status,Xq\nJam,New,Tray\n", mappingColumn("Xq", "notes"))
	expectSaved(t, ben.PlanImport(t, next), imports.ImportSavedMapping{State: "used"}, "notes")

	corrections := mappingColumn("Xq", "description")
	corrections.Words = map[string]map[string]string{"status": {"Xqz": "in_progress"}}
	if !saveForSite(t, ana, "Title,Status,Xq\nToner,Xqz,Magenta\n", "Desk", corrections).Published {
		t.Fatal("it is not published")
	}
	waittest.For(t, "the mapping to arrive", func() (int, bool) { return 0, ben.PlanImport(t, next).Table.Saved.Name != "" })
	saved := ana.Parts().Config.Published().Configuration().TableMappings[0]
	apptest.AssertOmits(t, ana.Body(t, "/config/file?path="+saved.Path), "Toner", "Magenta")
	planned := ben.PlanImport(t, next)
	expectSaved(t, planned, imports.ImportSavedMapping{Name: "Desk", State: "used"}, "description")
	ben.RunImport(t, planned.ID)
	if state := activeTitled(t, ben, "Hum"); state.Text("description") != "Fan" || state.Text("status") != "in_progress" {
		t.Errorf("the ticket is %+v", state)
	}
	if other := ben.PlanImport(t, "Title,Status\nJam,New\n").Table.Saved; other != nil {
		t.Errorf("other headings get %+v", other)
	}
}

func TestTheSitesMappingIsDeclinedReplacedAndRemoved(t *testing.T) {
	p := apptest.New(t)
	const table = "Title,\"a: #b\nc\",Status,Xq\nJam,,New,Tray\n"
	saveForSite(t, p, table, "First", mappingColumn("Xq", "description"))
	saveForSite(t, p, table, "Second", mappingColumn("Xq", "notes"))
	planned := p.PlanImport(t, table)
	expectSaved(t, planned, imports.ImportSavedMapping{Name: "Second", State: "used"}, "notes")
	planned = p.ReplanImport(t, planned.ID, imports.ImportCorrections{IgnoreSaved: new(true)})
	expectSaved(t, planned, imports.ImportSavedMapping{Name: "Second", State: "declined"}, "")
	planned = p.ReplanImport(t, planned.ID, imports.ImportCorrections{IgnoreSaved: new(false), Kind: "problem"})
	expectSaved(t, planned, imports.ImportSavedMapping{Name: "Second", State: "other_kind"}, "")

	apptest.Post[imports.SiteMappingResult](t, p, "/imports/"+planned.ID+"/remove-mapping", nil)
	if left := p.PlanImport(t, table).Table.Saved; left != nil {
		t.Errorf("%+v is left", left)
	}
	p.AssertRefused(t, "/imports/"+planned.ID+"/remove-mapping", nil, "no saved mapping")
}

func TestOnlyAnAnsweredMappingOfAPublisherIsSavedForTheSite(t *testing.T) {
	p := apptest.New(t)
	name := apptest.Fields{"name": "Desk"}
	path := func(table string) string { return "/imports/" + p.PlanImport(t, table).ID + "/save-mapping" }
	p.AssertRefused(t, path("Title,Status\nJam,Xqz\n"), name, "Answer the questions")
	p.AssertRefused(t, path("Jam,2026-01-05\nHum,2026-01-06\n"), name, "header row")
	agent := p.Create(t, "person", apptest.Fields{"title": "Bo Chen", "roles": []string{"technician"}})
	p.InBrowser(agent).AssertRefused(t, path("Title,Status\nJam,New\n"), name, "publish configuration")
}

func TestARefusedCorrectionKeepsTheEarlierOnes(t *testing.T) {
	p := apptest.New(t)
	id := p.PlanImport(t, "Title,Status,Xq\nJam,New,Tray\n").ID
	before := p.ReplanImport(t, id, mappingColumn("Xq", "description")).Mapping
	apptest.Post[imports.Import](t, p, "/imports/"+id+"/dry-run", apptest.Fields{"answers": apptest.Fields{"zone": "Mars/Base"}})
	p.WaitForText(t, "/imports/"+id, `"state":"failed"`)
	if failed := apptest.Get[imports.Import](t, p, "/imports/"+id); failed.Table == nil || failed.Mapping != before {
		t.Errorf("the import is %+v", failed)
	}
	if after := p.ReplanImport(t, id, imports.ImportCorrections{}).Mapping; after != before {
		t.Errorf("the mapping changed from %s to %s", before, after)
	}
}

func TestTheSamplesShowAWrongEncoding(t *testing.T) {
	p := apptest.New(t)
	planned := p.PlanImport(t, "Title,Status\nJam,New\nHum,New\nFan,New\n\xa3\xf3d\x9f,New\n")
	for encoding, want := range map[string]string{"windows-1252": "£ódŸ", "windows-1250": "Łódź"} {
		table := p.ReplanImport(t, planned.ID, imports.ImportCorrections{Answers: map[string]string{"encoding": encoding}}).Table
		if !slices.Contains(table.Columns[0].Samples, want) {
			t.Errorf("the samples in %s are %q", encoding, table.Columns[0].Samples)
		}
	}
}
