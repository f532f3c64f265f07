package module_test

import (
	"fmt"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/imports"
)

// importUpdate imports one row that begins with the number and title of a record, and returns the reasons for refusing it.
func importUpdate(t *testing.T, p *apptest.App, id, headings, cells string) string {
	t.Helper()
	state := p.CommittedRecord(t, id)
	table := fmt.Sprintf("Number,Title,%s\n%s,%s,%s\n", headings, state.Text(record.FieldNumber), state.Text(trait.FieldTitle), cells)
	return fmt.Sprint(p.ImportTable(t, state.Kind, table, imports.ImportCorrections{}).Plan.Errors)
}

func TestAnImportBypassesNeitherApprovalNorBlackout(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	ana.PublishFile(t, "changes/periods/year-end.yaml", yearEndBlackout)
	ana.Publish(t)
	service := ana.Create(t, "service", apptest.Fields{"title": "Files"})
	ana.WaitCommitted(t)
	id := createChange(t, ben, "normal", service, nil)
	ben.Transition(t, id, "assess", "authorize")
	ben.WaitCommitted(t)
	approve := func() {
		t.Helper()
		apptest.Post[any](t, ana, "/records/"+id+"/vote", apptest.Fields{"approve": true})
		ana.RequireStatus(t, id, "scheduled")
	}
	approve()

	apptest.AssertContains(t, importUpdate(t, ana, id, "Start,End", "2026-12-22 10:00,2026-12-22 11:00"), "Year end")
	importUpdate(t, ana, id, "Tags", "network")
	ana.RequireStatus(t, id, "scheduled")
	importUpdate(t, ana, id, "Start,End,Implementation plan", "2026-11-10 10:00,2026-11-10 11:00,Wipe it")
	ana.RequireStatus(t, id, "authorize")
	apptest.AssertContains(t, ana.CommittedRecord(t, id).Text("plan"), "Wipe it")
	approve()

	draft := createChange(t, ana, "normal", service, nil)
	apptest.AssertContains(t, importUpdate(t, ana, draft, "Status", "Scheduled"), "needs an approval")
	ana.RequireStatus(t, draft, "new")

	const history = "Number,Title,Status,Start,End\nCHG0001,Old,%s,2026-12-22 10:00,2026-12-22 %s\n"
	for _, row := range [][2]string{{"Scheduled", "11:00"}, {"Closed", "12:00"}, {"Closed", "13:00"}} {
		plan := ana.ImportTable(t, "change", fmt.Sprintf(history, row[0], row[1]), imports.ImportCorrections{}).Plan
		if plan.Failed > 0 || plan.Create["change"]+plan.Change != 1 {
			t.Errorf("another tool's change %v gives %+v", row, plan)
		}
	}
}
