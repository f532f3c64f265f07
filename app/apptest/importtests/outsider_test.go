package importtests_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/site/conflict"
)

const contractsForHR = "Title,Supplier,Start,End,Price\nLeasing,Acme Ltd,2026-01-01,2036-01-01,100\n"

// officeWithRestrictedContracts returns the leader, a member of the team to which all contracts are restricted, and an outsider.
func officeWithRestrictedContracts(t *testing.T) (leader, member, outsider *apptest.App) {
	t.Helper()
	leader, member, outsider = apptest.NewOffice(t)
	members := []string{leader.Actor().Person.String(), member.Actor().Person.String()}
	leader.Create(t, "team", apptest.Fields{"title": "HR", "members": members})
	leader.Settle(t)
	leader.PublishFile(t, "restrictions/defaults.yaml", "kinds:\n  - {kind: contract, team: HR}\n")
	for _, desktop := range []*apptest.App{member, outsider} {
		desktop.CatchUpWith(t, leader)
		desktop.WaitForText(t, "/config/file?path=restrictions/defaults.yaml", "contract")
	}
	return leader, member, outsider
}

func importOffline(t *testing.T, p *apptest.App, file string) string {
	t.Helper()
	p.GoOffline(t)
	id := p.ConfirmImport(t, p.PlanImport(t, file)).ID
	runOffline(t, p, id)
	return id
}

func TestAnOutsidersUndoCountsTheRestrictedRecordsAndLeavesTheirSuppliers(t *testing.T) {
	for _, isSynced := range []bool{true, false} {
		leader, _, outsider := officeWithRestrictedContracts(t)
		id := importOffline(t, outsider, contractsForHR)
		if isSynced {
			reconnect(t, outsider, leader)
		}
		if undo := apptest.Post[imports.ImportUndo](t, outsider, "/imports/"+id+"/undo", nil); undo.Restricted != 1 || undo.KeptCount != 1 {
			t.Errorf("the undo reports %+v", undo)
		}
		reconnect(t, outsider, leader)
		activeTitled(t, leader, "Leasing")
		activeTitled(t, leader, "Acme Ltd")
	}
}

func TestAnOutsidersImportDoesNotHoldARecordAgainstAMembersUndo(t *testing.T) {
	for _, isMemberFirst := range []bool{true, false} {
		leader, member, outsider := officeWithRestrictedContracts(t)
		id, other := importOffline(t, member, contractsForHR), importOffline(t, outsider, contractsForHR)
		order := []*apptest.App{member, outsider}
		if !isMemberFirst {
			slices.Reverse(order)
		}
		for _, desktop := range order {
			reconnect(t, desktop, leader)
		}
		contract := activeTitled(t, leader, "Leasing").ID.String()
		outsider.CatchUpWith(t, leader)
		apptest.Post[imports.ImportUndo](t, outsider, "/imports/"+other+"/undo", nil)
		reconnect(t, outsider, leader)
		member.CatchUpWith(t, leader)
		expectUndo(t, member, id, "map[contract:1 supplier:1] 0 []")
		reconnect(t, member, leader)
		if !leader.Record(t, contract).Archived {
			t.Error("the contract is active")
		}
	}
}

func TestAnOutsiderIsToldOfARefusedRestrictedRow(t *testing.T) {
	leader, member, outsider := officeWithRestrictedContracts(t)
	const file = "Number,Title,Restricted to\nT1,Dismissal,HR\n"
	importOffline(t, member, file)
	importOffline(t, outsider, strings.Replace(file, "Dismissal", "Dismissal of Bo", 1)+"T2,Lawsuit,HR\n")
	reconnect(t, member, leader)
	reconnect(t, outsider, leader)
	outsider.WaitForText(t, "/conflicts?mine=true", "team_reviews")
	apptest.AssertOmits(t, outsider.Body(t, "/conflicts"), "Dismissal", "already")
	parked := apptest.Get[conflict.ConflictReview](t, outsider, "/conflicts").Parked
	if len(parked) != 1 || !strings.HasPrefix(parked[0].Record.Title, "INC-") || parked[0].Options.Apply || !parked[0].Options.Keep {
		t.Fatalf("the outsider sees %+v", parked)
	}
	member.WaitForText(t, "/conflicts", `"exists"`) // Restricted records sync apart from the site's.
	if seen := apptest.Get[conflict.ConflictReview](t, member, "/conflicts").Parked; len(seen) != 1 || seen[0].Reason.Code != "exists" {
		t.Errorf("the member sees %+v", seen)
	}
	apptest.AssertOmits(t, member.Body(t, "/conflicts"), "file again")
	apptest.Post[any](t, outsider, "/conflicts/settle", apptest.Fields{"items": []apptest.Fields{{"edit": parked[0].Edit, "choice": "keep"}}})
	reconnect(t, outsider, leader)
	expectNoConflicts(t, outsider)
}

func TestOnlyTheImporterIsAdvisedToImportAgain(t *testing.T) {
	leader, first, second := apptest.NewOffice(t)
	importOffline(t, first, "Number,Title\nT1,Jam\n")
	importOffline(t, second, "Number,Title\nT1,Paper jam\n")
	reconnect(t, first, leader)
	reconnect(t, second, leader)
	second.WaitForText(t, "/conflicts", "import your file again")
	leader.WaitForText(t, "/conflicts", "already been created")
	apptest.AssertOmits(t, leader.Body(t, "/conflicts"), "file again")
}

func TestAnOutsidersCorrectedRowIsNoSilentDuplicate(t *testing.T) {
	leader, member, outsider := officeWithRestrictedContracts(t)
	warns := func(p *apptest.App, file string) bool {
		return strings.Contains(fmt.Sprint(p.PlanImport(t, file).Plan.Warnings), exchange.WarnUncompared)
	}
	if warns(outsider, contractsForHR) {
		t.Error("the first import has a warning")
	}
	importOffline(t, outsider, contractsForHR)
	reconnect(t, outsider, leader)
	member.CatchUpWith(t, leader)
	member.WaitForText(t, "/records?kind=contract", "Leasing")
	if corrected := strings.Replace(contractsForHR, "100", "200", 1); !warns(outsider, corrected) || warns(member, corrected) {
		t.Error("the outsider, and nobody else, must be warned")
	}
}

func TestUndoListsAFieldThatTheConfigurationHasRemoved(t *testing.T) {
	p := apptest.New(t)
	p.PublishFile(t, "fields/rack.yaml", "kinds: [incident]\nfields:\n  - {key: rack, label: Rack, type: text}\n")
	importSettled(t, p, "incident", "Number,Title,Rack\nT1,Jam,R4\n")
	id := importSettled(t, p, "incident", "Number,Title,Rack\nT1,Jam,Q4\n").ID
	p.PublishFile(t, "fields/rack.yaml", "kinds: [incident]\nfields:\n  - {key: floor, label: Floor, type: text}\n")
	expectUndo(t, p, id, "map[] 0 [Jam/Rack]")
}

// changeMembership adds a desktop's person to the team HR, or removes them.
func changeMembership(t *testing.T, leader, desktop *apptest.App, op string) {
	t.Helper()
	change := apptest.Fields{"op": op, "field": "members", "value": desktop.Actor().Person.String()}
	leader.CommitEdit(t, activeTitled(t, leader, "HR").ID.String(), change)
}

func TestAnUndoFollowsTheImportersPresentAccess(t *testing.T) {
	leader, member, outsider := officeWithRestrictedContracts(t)
	joiners := importOffline(t, outsider, contractsForHR)
	leavers := importOffline(t, member, strings.NewReplacer("Leasing", "Hosting", "Acme", "Zeta").Replace(contractsForHR))
	reconnect(t, outsider, leader)
	reconnect(t, member, leader)
	changeMembership(t, leader, outsider, "add")
	changeMembership(t, leader, member, "remove")
	outsider.WaitForText(t, "/records?kind=contract", "Leasing")
	expectUndo(t, outsider, joiners, "map[contract:1 supplier:1] 0 []")
	member.WaitForText(t, "/imports/"+leavers+"/undo", `"restricted":1`)
}

func TestALeaverIsToldOfARefusedEdit(t *testing.T) {
	leader, member, _ := officeWithRestrictedContracts(t)
	importOffline(t, member, contractsForHR)
	reconnect(t, member, leader)
	member.GoOffline(t)
	member.Rename(t, activeTitled(t, member, "Leasing").ID, "Rental")
	changeMembership(t, leader, member, "remove")
	member.GoOnline(t)
	leader.WaitForText(t, "/conflicts", "Rental")
	finishFollowUps(t, leader)
	member.WaitForText(t, "/conflicts?mine=true", "team_reviews")
	apptest.AssertOmits(t, member.Body(t, "/conflicts"), "Rental", "Leasing", "CTR-")
}

func TestAnOutsiderIsToldOfAnOfflineEditThatARestrictionOvertook(t *testing.T) {
	leader, member, outsider := officeWithRestrictedContracts(t)
	importSettled(t, leader, "incident", "Number,Title\nT1,Pay slip\nT2,Sick note\n")
	outsider.CatchUpWith(t, leader)
	outsider.GoOffline(t)
	renamed, noted := activeTitled(t, outsider, "Pay slip").ID, activeTitled(t, outsider, "Sick note").ID
	outsider.Rename(t, renamed, "Salary of Bo")
	outsider.Edit(t, noted.String(), apptest.Fields{"op": "append", "field": "notes", "value": apptest.Fields{"text": "Called her"}})
	for _, id := range []record.ID{renamed, noted} {
		leader.Set(t, id.String(), "restricted_to", activeTitled(t, leader, "HR").ID.String())
	}
	reconnect(t, outsider, leader)
	outsider.WaitForText(t, "/conflicts?mine=true", "team_reviews")
	member.WaitForText(t, "/conflicts", "Salary of Bo")
	finishFollowUps(t, leader)
	outsider.CatchUpWith(t, leader)
	apptest.AssertOmits(t, outsider.Body(t, "/conflicts"), "Salary", "Pay slip")
	parked := apptest.Get[conflict.ConflictReview](t, outsider, "/conflicts").Parked
	if len(parked) != 1 || parked[0].Record.Title != "INC-BER-00001" || parked[0].Options.Apply || !parked[0].Options.Keep {
		t.Fatalf("the outsider sees %+v", parked)
	}
	apptest.Post[any](t, outsider, "/conflicts/settle", apptest.Fields{"items": []apptest.Fields{{"edit": parked[0].Edit, "choice": "keep"}}})
	reconnect(t, outsider, leader)
	expectNoConflicts(t, outsider)
	member.WaitForText(t, "/conflicts", "Salary of Bo")
}
