package program

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

func committedRecord(t *testing.T, p *Program, id string) *record.State {
	t.Helper()
	agreed(t, p)
	state, err := p.site.store.Committed(uuid.MustParse(id))
	if err != nil || state == nil {
		t.Fatalf("the record %s is not committed: %v", id, err)
	}
	return state
}

// importUpdate imports one row that begins with the number and title of a record, and returns the reasons for refusing it.
func importUpdate(t *testing.T, p *Program, id, headings, cells string) string {
	t.Helper()
	state := committedRecord(t, p, id)
	table := fmt.Sprintf("Number,Title,%s\n%s,%s,%s\n", headings, state.Text(record.FieldNumber), state.Text(trait.FieldTitle), cells)
	return fmt.Sprint(brought(t, p, state.Kind, table, api.ImportCorrections{}).Plan.Errors)
}

func expectStatus(t *testing.T, p *Program, id, want string) {
	t.Helper()
	if got := committedRecord(t, p, id).Text(trait.FieldStatus); got != want {
		t.Fatalf("the status is %s, want %s", got, want)
	}
}

func TestAnImportBypassesNeitherApprovalNorBlackout(t *testing.T) {
	t.Parallel()
	ana, ben, _, _ := office(t)
	writeConfig(t, ana, "changes/periods/year-end.yaml", yearEndBlackout)
	publish(t, ana)
	service := made(t, ana, "service", facts{"title": "Files"})
	agreed(t, ana)
	id := changeFor(t, ben, "normal", service, nil)
	takeSteps(t, ben, id, "assess", "authorize")
	agreed(t, ben)
	approve := func() {
		t.Helper()
		asked[any](t, ana, "POST", "/records/"+id+"/vote", facts{"approve": true})
		expectStatus(t, ana, id, "scheduled")
	}
	approve()

	saysAll(t, importUpdate(t, ana, id, "Start,End", "2026-12-22 10:00,2026-12-22 11:00"), "Year end")
	importUpdate(t, ana, id, "Tags", "network")
	expectStatus(t, ana, id, "scheduled")
	importUpdate(t, ana, id, "Start,End,Implementation plan", "2026-11-10 10:00,2026-11-10 11:00,Wipe it")
	expectStatus(t, ana, id, "authorize")
	saysAll(t, committedRecord(t, ana, id).Text("plan"), "Wipe it")
	approve()

	draft := changeFor(t, ana, "normal", service, nil)
	saysAll(t, importUpdate(t, ana, draft, "Status", "Scheduled"), "needs an approval")
	expectStatus(t, ana, draft, "new")

	const history = "Number,Title,Status,Start,End\nCHG0001,Old,%s,2026-12-22 10:00,2026-12-22 %s\n"
	for _, row := range [][2]string{{"Scheduled", "11:00"}, {"Closed", "12:00"}, {"Closed", "13:00"}} {
		plan := brought(t, ana, "change", fmt.Sprintf(history, row[0], row[1]), api.ImportCorrections{}).Plan
		if plan.Failed > 0 || plan.Create["change"]+plan.Change != 1 {
			t.Errorf("another tool's change %v gives %+v", row, plan)
		}
	}
}

func TestAnImportChangesNoDecidedRiskScoreOrTestResult(t *testing.T) {
	t.Parallel()
	ana, ben, _, now := office(t)
	const register = "Risk ID;Risk;Likelihood;Impact;Status;Created\nR-1;Flood;%d;2;Open;2026-01-05\n"
	first := brought(t, ana, "risk", fmt.Sprintf(register, 2), api.ImportCorrections{})
	ids, err := ana.site.imports.Brought(first.ID)
	if err != nil || len(ids) != 1 {
		t.Fatalf("the import brought %v: %v", ids, err)
	}
	risk := ids[0].String()
	made(t, ana, "risk_alternative", facts{"title": "Move", "of_risk": risk})
	agreed(t, ana)
	decision := facts{"owner": ana.site.actor().Person, "review_on": dayFrom(now, 7), "decision_reason": "Rare"}
	asked[any](t, ana, "POST", "/records/"+risk+"/changes", stepping("accepted", decision))
	control := made(t, ana, "control", facts{"title": "Backup"})
	test := made(t, ana, "evidence", facts{
		"title": "Restore", "of_control": control, "test_result": "failed", "tested_on": "2026-10-01T00:00:00Z",
	})
	changeOn(t, ana, ben.site.actor().Person.String(), facts{"op": "add", "field": "roles", "value": "administrator"})
	setOn(t, ana, control, "title", "Backups")
	untilSays(t, ben, "/records/"+control, "Backups")

	brought(t, ben, "risk", fmt.Sprintf(register, 5), api.ImportCorrections{})
	if state := committedRecord(t, ben, risk); state.Text("likelihood") != "2" && state.Text(trait.FieldStatus) == "accepted" {
		t.Errorf("the risk stays accepted with the likelihood %s", state.Text("likelihood"))
	}
	brought(t, ben, "evidence", "title,of_control,test_result,tested_on\nRestore,Backups,passed,2026-10-01\n", api.ImportCorrections{})
	if got := committedRecord(t, ben, test).Text("test_result"); got != "failed" {
		t.Errorf("the result of the control test is %s", got)
	}
}

func TestUpdateListsKeepStatusAndUserOfAssetsInAgreement(t *testing.T) {
	t.Parallel()
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	files := []string{
		importInput(t, "faults/snipe-it-custom-export.csv"), "Asset Tag,Status\nA-1,In stock\n", "Asset Tag,User\nA-2,Tom Baker\n",
		"Name,Asset Tag,User\nnb-4,A-4,Tom Baker\nnb-5,A-5,Tom Baker\n", "Asset Tag,Status,User\nA-5,In stock,Tom Baker\n",
	}
	for _, file := range files {
		importDetected(t, p, file)
	}
	for _, file := range files[1:3] {
		if plan := importDetected(t, p, file).Plan; plan.Skip != 1 {
			t.Errorf("%q again gives %+v", file, plan)
		}
	}
	brought(t, p, "", files[4], api.ImportCorrections{Answers: map[string]string{"edited": "replace"}})
	stocked, used := map[string]string{"status": "In stock", "user": ""}, map[string]string{"status": "In use", "user": "Tom Baker"}
	expectAssets(t, p, 5, map[string]map[string]string{"nb-1": stocked, "nb-2": used, "nb-4": used, "nb-5": stocked})
}

func TestDuplicateNamesAreImportedOnceWithAWarning(t *testing.T) {
	t.Parallel()
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	file := importInput(t, "corpora/snipe-it/locations-sample.csv")
	rows := strings.Count(strings.TrimSpace(file), "\n")
	first := importDetected(t, p, file).Plan
	if first.Create["location"] != rows-2 || first.Skip != 2 {
		t.Errorf("%d rows give %+v", rows, first)
	}
	saysAll(t, fmt.Sprint(first.Warnings), "duplicate_name name 2")
	if again := importDetected(t, p, file).Plan; again.Skip != rows || again.Failed > 0 {
		t.Errorf("the second import gives %+v", again)
	}

	const namesakes = "Name,E-mail\nMiller,a@one.example\nMiller,b@two.example\n"
	if plan := brought(t, p, "supplier", namesakes, api.ImportCorrections{}).Plan; plan.Create["supplier"] != 2 || len(plan.Warnings) != 1 {
		t.Errorf("two suppliers of one name give %+v", plan)
	}
	if plan := brought(t, p, "supplier", namesakes, api.ImportCorrections{}).Plan; plan.Skip != 2 || plan.Failed > 0 {
		t.Errorf("their second import gives %+v", plan)
	}
}

func TestDifferencesOfDatesBeginWithTheDayAtTheSite(t *testing.T) {
	t.Parallel()
	now := &calendar{}
	now.now.Store(time.Date(2026, 10, 23, 12, 0, 0, 0, time.UTC).UnixMilli())
	p := atNoon(t, now)
	if _, err := p.Found(t.Context(), api.FirstSite{Name: "Berlin", Code: "BER", Person: "Ana", Zone: "Europe/Berlin"}); err != nil {
		t.Fatal(err)
	}
	agreed(t, p)
	importDetected(t, p, "Name,Asset Tag\nnb-1,A-1\n")
	got := importDetected(t, p, "Asset Tag,Warranty until\nA-1,2028-01-31\n").Plan.Differences
	if len(got) != 1 || !got[0].Day || got[0].There != "2028-01-31T00:00:00+01:00" {
		t.Errorf("the differences are %+v", got)
	}
}
