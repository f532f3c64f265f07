package importtests_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/testinput"
	"holdfast/backend/desk"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/site"
)

func TestDuplicateNamesAreImportedWithAWarning(t *testing.T) {
	checkDuplicateNames(t, `name,address,address2,city,state,country,zip,manager,manager username,currency
Depot,1 Quay Street,,Lyon,,FR,69001,,,EUR
Annex,2 Mill Lane,,Lyon,,FR,69002,,,EUR
Depot,3 Hill Road,,Lille,,FR,59000,,,EUR
Annex,4 Park Row,,Lille,,FR,59001,,,EUR
`)
}

func TestDuplicateNamesInTheSampleOfSnipeIT(t *testing.T) {
	checkDuplicateNames(t, testinput.ReadShared(t, "corpora/snipe-it/locations-sample.csv"))
}

// checkDuplicateNames takes a table of locations in which two names occur twice, with different addresses.
func checkDuplicateNames(t *testing.T, file string) {
	p := apptest.New(t)
	rows := strings.Count(strings.TrimSpace(file), "\n")
	first := p.ImportDetected(t, file).Plan
	if first.Create["location"] != rows || first.Skip != 0 {
		t.Errorf("%d rows give %+v", rows, first)
	}
	apptest.AssertContains(t, fmt.Sprint(first.Warnings), "duplicate_name name 2")
	if again := p.ImportDetected(t, file).Plan; again.Skip != rows || again.Failed > 0 {
		t.Errorf("the second import gives %+v", again)
	}

	const namesakes = "Name,E-mail\nMiller,a@one.example\nMiller,b@two.example\n"
	if plan := p.ImportTable(t, "supplier", namesakes, imports.ImportCorrections{}).Plan; plan.Create["supplier"] != 2 ||
		len(plan.Warnings) != 1 {
		t.Errorf("two suppliers of one name give %+v", plan)
	}
	if plan := p.ImportTable(t, "supplier", namesakes, imports.ImportCorrections{}).Plan; plan.Skip != 2 || plan.Failed > 0 {
		t.Errorf("their second import gives %+v", plan)
	}
}

func TestImportShowsDateDifferencesInTheSiteZone(t *testing.T) {
	p := apptest.New(t, apptest.FrozenAt(apptest.OfficeStart),
		apptest.WithSite(site.SiteOptions{Name: "Berlin", Code: "BER", Person: "Ana", Zone: "Europe/Berlin"}))
	p.ImportDetected(t, "Name,Asset Tag\nnb-1,A-1\n")
	got := p.ImportDetected(t, "Asset Tag,Warranty until\nA-1,2028-01-31\n").Plan.Differences
	if len(got) != 1 || !got[0].Day || got[0].There != "2028-01-31T00:00:00+01:00" {
		t.Errorf("the differences are %+v", got)
	}
}

// planChanged returns the dry run of a file with an answer about its changed rows. It fails unless the file raises that question.
func planChanged(t *testing.T, p *apptest.App, kind, file, answer string) imports.Import {
	t.Helper()
	planned := p.ReplanImport(t, p.PlanImport(t, file).ID, imports.ImportCorrections{Kind: kind})
	isOpen := func(q imports.ImportQuestion) bool { return q.About == "changed" && q.Answer == "" }
	if !slices.ContainsFunc(planned.Table.Questions, isOpen) {
		t.Fatalf("nobody is asked about the changed rows of %q: %+v", file, planned.Plan)
	}
	if err := p.Imports().Run(t.Context(), planned.ID); err == nil {
		t.Fatal("the import runs without an answer")
	}
	return p.ConfirmImport(t, p.ReplanImport(t, planned.ID, imports.ImportCorrections{Answers: map[string]string{"changed": answer}}))
}

func TestACorrectedTitleUpdatesItsNumberedRecord(t *testing.T) {
	for _, kind := range []string{"incident", "problem", "risk"} {
		t.Run(kind, func(t *testing.T) {
			p := apptest.New(t)
			list := kind + " ID,Title,Description\n1,Login fails,Often\n2,Slow disk,Always\n3,Gateway timeout"
			importSettled(t, p, kind, list+",Once")
			p.Rename(t, activeTitled(t, p, "Slow disk").ID, "Mine")
			corrected := strings.Replace(list, "Always", "Daily", 1) + "s,Once"
			done := p.RunImport(t, planChanged(t, p, kind, corrected, "update").ID).Result
			if done.Change != 2 || len(done.Create) > 0 {
				t.Errorf("the corrected list did %+v", done)
			}
			activeTitled(t, p, "Gateway timeouts")
			activeTitled(t, p, "Mine")
			if again := importSettled(t, p, kind, corrected); len(again.Plan.Create)+again.Plan.Change > 0 {
				t.Errorf("a repetition would do %+v", again.Plan)
			}
			other := planChanged(t, p, kind, kind+" ID,Title,Description\n1,Paper jam,Tray 2\n3,Gateway is down,Now", "add").Plan
			if other.Create[kind] != 2 || other.Change > 0 {
				t.Errorf("another list would do %+v", other)
			}
		})
	}
}

func TestAListWhoseTitlesAndDatesWereCorrectedKeepsItsTickets(t *testing.T) {
	const headings = "ID,Title,Requester,Created\n"
	const first = headings + "101,Pritner jams,Al Roy,2026-03-04\n102,Mailbox full,Bo Holt,2026-03-05\n103,tbd,Ed Wu,2026-03-06\n"
	const second = headings + "101,Printer jams,Al Roy,2026-04-03\n102,Mailbox is full,Bo Holt,2026-05-03\n103,No boot,Ed Wu,2026-06-03\n"
	p := apptest.New(t)
	id := importSettled(t, p, "incident", first).ID
	plan := planChanged(t, p, "incident", second, "update").Plan
	if plan.Change != 3 || len(plan.Create) > 0 || !strings.Contains(fmt.Sprint(plan.Warnings), "keeps its creation time") {
		t.Errorf("the corrected list would do %+v", plan)
	}
	undone := activeTitled(t, p, "tbd").ID
	expectUndo(t, p, id, "map[incident:3 person:3] 0 []")
	p.RunImport(t, planChanged(t, p, "incident", second, "update").ID)
	if activeTitled(t, p, "No boot").ID != desk.ReplacementID(undone) {
		t.Error("the corrected row does not replace its undone ticket")
	}
}

func TestARetitledRowWithoutAKeyIsAnnouncedAsNew(t *testing.T) {
	p := apptest.New(t)
	const list = "Subject,Priority\nNo sound,Low\nVPN dorps,High\n"
	importSettled(t, p, "incident", list)
	for file, isAnnounced := range map[string]bool{strings.Replace(list, "dorps", "drops", 1): true, list + "Jam,Low\n": false} {
		planned := p.PlanImport(t, file)
		if planned.Plan.Create["incident"] != 1 || strings.Contains(fmt.Sprint(planned.Table.Assumptions), "no key") != isAnnounced {
			t.Errorf("%q would do %+v, and says %v", file, planned.Plan, planned.Table.Assumptions)
		}
	}
}

func TestAKeyColumnRenamesALicence(t *testing.T) {
	const headings = "License ID,Software,Seats\n1,Office,10\n"
	p := apptest.New(t)
	p.ImportDetected(t, headings+"2,Adobe,5\n")
	p.Settle(t)
	if plan := p.ImportDetected(t, headings+"2,Adobe CC,6\n").Plan; len(plan.Create) > 0 || plan.Change != 1 {
		t.Fatalf("the corrected list gives %+v", plan)
	}
	p.Settle(t)
	expectRows(t, p, "licence", "title,seats", "Adobe CC|6", "Office|10")
}
