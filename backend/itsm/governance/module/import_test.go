package module_test

import (
	"fmt"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/imports"
)

func TestAnImportChangesNoDecidedRiskScoreOrTestResult(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	const register = "Risk ID;Risk;Likelihood;Impact;Status;Created\nR-1;Flood;%d;2;Open;2026-01-05\n"
	first := ana.ImportTable(t, "risk", fmt.Sprintf(register, 2), imports.ImportCorrections{})
	_, ids, err := ana.Imports().ImportedRecords(first.ID)
	if err != nil || len(ids) != 1 {
		t.Fatalf("the import brought %v: %v", ids, err)
	}
	risk := ids[0].String()
	ana.Create(t, "risk_alternative", apptest.Fields{"title": "Move", "of_risk": risk})
	ana.WaitCommitted(t)
	decision := apptest.Fields{"owner": ana.Actor().Person, "review_on": ana.Clock.Day(7), "decision_reason": "Rare"}
	apptest.Post[any](t, ana, "/records/"+risk+"/changes", apptest.TransitionBody("accepted", decision))
	control := ana.Create(t, "control", apptest.Fields{"title": "Backup"})
	test := ana.Create(t, "evidence", apptest.Fields{
		"title": "Restore", "of_control": control, "test_result": "failed", "tested_on": "2026-10-01T00:00:00Z",
	})
	ana.Edit(t, ben.Actor().Person.String(), apptest.Fields{"op": "add", "field": "roles", "value": "administrator"})
	ana.Set(t, control, "title", "Backups")
	ben.WaitForText(t, "/records/"+control, "Backups")

	ben.ImportTable(t, "risk", fmt.Sprintf(register, 5), imports.ImportCorrections{})
	if state := ben.CommittedRecord(t, risk); state.Text("likelihood") != "2" && state.Text(trait.FieldStatus) == "accepted" {
		t.Errorf("the risk stays accepted with the likelihood %s", state.Text("likelihood"))
	}
	ben.ImportTable(
		t, "evidence", "title,of_control,test_result,tested_on\nRestore,Backups,passed,2026-10-01\n", imports.ImportCorrections{},
	)
	if got := ben.CommittedRecord(t, test).Text("test_result"); got != "failed" {
		t.Errorf("the result of the control test is %s", got)
	}
}
