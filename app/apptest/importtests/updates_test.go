package importtests_test

import (
	"fmt"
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

func TestACorrectedTitleUpdatesItsNumberedTicket(t *testing.T) {
	p := apptest.New(t)
	const list = "id,title,priority\n1,Login fails,High\n2,Slow disk,Low\n3,Gateway timeout"
	p.ImportDetected(t, list+",Low")
	for _, changes := range []int{1, 0} {
		if plan := p.ImportDetected(t, list+"s,Low").Plan; plan.Change != changes || len(plan.Create) > 0 {
			t.Errorf("the corrected list would do %+v", plan)
		}
	}
	other := p.ImportDetected(t, "id,title,priority\n1,Paper jam,Low\n3,Gateway is down,Low").Plan
	if other.Create["incident"] != 2 || len(other.Warnings) != 1 {
		t.Errorf("another list would do %+v", other)
	}
}

func TestCorrectedDatesMakeNoSecondTickets(t *testing.T) {
	p := apptest.New(t)
	list := func(day string, titles ...string) string {
		text := "Ticket ID,Subject,Description,Created\n"
		for i, title := range titles {
			text += fmt.Sprintf("%d,%s,Reported at desk %d,2026-%s 1%d:15\n", i+1, title, i, day, i)
		}
		return text
	}
	p.ImportDetected(t, list("03-04", "Backup failed", "VPN drops", "xxx"))
	plan := p.PlanImport(t, list("04-03", "Backup failed", "VPN drops", "Printer jam")).Plan
	if plan.Change != 1 || len(plan.Create) > 0 || !strings.Contains(fmt.Sprint(plan.Warnings), "keeps its creation time") {
		t.Errorf("the corrected list would do %+v", plan)
	}
	otherMonths := [][]string{{"Backup failed"}, {"Backup failed", "Disk full", "No toner"}, {"Backup failed", "VPN drops", "xxx"}}
	for _, titles := range otherMonths {
		if plan := p.PlanImport(t, list("04-04", titles...)).Plan; plan.Create["incident"] != len(titles) ||
			!strings.Contains(fmt.Sprint(plan.Warnings), "namesake") {
			t.Errorf("another month's list would do %+v", plan)
		}
	}
}

func TestAListWhoseTitlesAndDatesWereMostlyCorrectedIsTheSameList(t *testing.T) {
	const headings = "ID,Title,Requester,Created\n"
	const first = headings + "101,Pritner jams,Al Roy,2026-03-04\n102,Mailbox full,Bo Holt,2026-03-05\n103,tbd,Ed Wu,2026-03-06\n"
	const second = headings + "101,Printer jams,Al Roy,2026-04-03\n102,Mailbox is full,Bo Holt,2026-05-03\n103,No boot,Ed Wu,2026-06-03\n"
	p := apptest.New(t)
	id := importSettled(t, p, "incident", first).ID
	if plan := p.PlanImport(t, second).Plan; plan.Change != 3 || len(plan.Create) > 0 {
		t.Errorf("the corrected list would do %+v", plan)
	}
	branch := importSettled(t, p, "incident", headings+"101,Printer dark,Di Eck,2026-06-04\n102,No tone,Di Eck,2026-06-05\n").ID
	if plan := p.PlanImport(t, second).Plan; plan.Change != 3 || len(plan.Create) > 0 {
		t.Errorf("beside another list, the corrected one would do %+v", plan)
	}
	expectUndo(t, p, branch, "map[incident:2 person:1] 0 []")
	undone := activeTitled(t, p, "tbd").ID
	expectUndo(t, p, id, "map[incident:3 person:3] 0 []")
	if importSettled(t, p, "incident", second); activeTitled(t, p, "No boot").ID != desk.ReplacementID(undone) {
		t.Error("the corrected row does not replace its undone ticket")
	}
}

func TestBareTitlesFindTheirListAmongTwoWithTheSameNumbers(t *testing.T) {
	p := apptest.New(t)
	const list = "ID,Title,Created\n1,Printer jams,2026-03-14\n2,VPN drops,2026-03-15\n3,"
	importSettled(t, p, "incident", list+"Payroll acess for Dana,2026-03-16")
	importSettled(t, p, "incident", "ID,Title,Created\n1,No badge,2026-05-14\n2,Wifi slow,2026-05-15\n3,No tone for Ed,2026-05-16")
	if plan := p.PlanImport(t, list+"Payroll access for Dana,2026-03-26").Plan; plan.Change != 1 || len(plan.Create) > 0 {
		t.Errorf("the corrected list would do %+v", plan)
	}
}
