package importtests_test

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/imports"
)

// restrictToHR restricts the record with a title, and waits until the outsider has only its placeholder.
func restrictToHR(t *testing.T, leader, outsider *apptest.App, title string) {
	t.Helper()
	leader.Set(t, activeTitled(t, leader, title).ID.String(), "restricted_to", activeTitled(t, leader, "HR").ID.String())
	finishFollowUps(t, leader)
	outsider.CatchUpWith(t, leader)
}

// expectHiddenRows compares the new records with the rows that are skipped as restricted records, and as their possible corrections.
func expectHiddenRows(t *testing.T, plan *imports.ImportPlan, want string) {
	t.Helper()
	if got := fmt.Sprint(plan.Create, plan.ReasonCodes["recordRestricted"], plan.ReasonCodes["mayCorrectRestricted"]); got != want {
		t.Errorf("got %s, want %s: %+v", got, want, plan)
	}
}

func TestACorrectedRowCreatesNoCopyOfARecordThatWasRestrictedSince(t *testing.T) {
	const dated = "ID,Title,Created\n1,Jam,2026-03-13 09:00\n2,Secret,2026-03-14 09:00\n3,Hum,2026-03-15 09:00\n"
	for name, c := range map[string]struct{ kind, file, from, to, newRow, want string }{
		"date":           {"incident", dated, "03-14", "04-14", "4,Fan,2026-03-16 09:00\n", "map[incident:1] 1 0"},
		"date and title": {"incident", dated, "Secret,2026-03", "Pay,2026-04", "4,Fan,2026-03-16 09:00\n", "map[incident:1] 1 0"},
		"title":          {"incident", "ID,Title\n1,Jam\n2,Secret\n", "Secret", "Secret pay", "3,Fan\n", "map[] 0 2"},
		"own number":     {"incident", "Number,Title\nT1,Jam\nT2,Secret\n", "Secret", "Secret pay", "T3,Fan\n", "map[incident:1] 1 0"},
		"no number":      {"problem", "Title,Description\nSecret,Too low\nJam,Tray 2\n", "low", "high", "Fan,Loud\n", "map[] 0 2"},
		"asset tag":      {"asset", "Name,Asset tag\nPC1,A-1\nSecret,A-2\n", "A-2", "A-9", "PC3,A-3\n", "map[] 0 2"},
		"contract":       {"contract", "Title,Price\nHosting,5\nSecret,100\n", "100", "200", "Cleaning,7\n", "map[] 0 2"},
		"risk":           {"risk", "Title,Description\nFire,Hall\nSecret,Fraud\n", "Fraud", "Theft", "Flood,Cellar\n", "map[] 0 2"},
	} {
		t.Run(name, func(t *testing.T) {
			leader, _, outsider := apptest.NewOffice(t)
			leader.Create(t, "team", apptest.Fields{"title": "HR", "members": []string{leader.Actor().Person.String()}})
			importSettled(t, leader, c.kind, c.file)
			restrictToHR(t, leader, outsider, "Secret")
			expectHiddenRows(t, importSettled(t, outsider, c.kind, c.file).Plan, "map[] 1 0")
			corrected := importSettled(t, outsider, c.kind, strings.Replace(c.file, c.from, c.to, 1)+c.newRow)
			expectHiddenRows(t, corrected.Plan, c.want)
			expectHiddenRows(t, cmp.Or(corrected.Result, corrected.Plan), c.want)
			apptest.AssertOmits(t, outsider.Body(t, "/records?kind="+c.kind), "Secret", "Pay")
			if strings.HasPrefix(c.want, "map[] ") { // New rows are imported once the restricted record's row is unchanged.
				expectHiddenRows(t, importSettled(t, outsider, c.kind, c.file+c.newRow).Plan, "map["+c.kind+":1] 1 0")
			}
		})
	}
}

func TestARestrictedRecordDoesNotHoldBackAnotherList(t *testing.T) {
	leader, _, outsider := officeWithRestrictedContracts(t)
	importSettled(t, leader, "incident", "ID,Title,Created\n1,Jam,2026-03-13 09:00\n2,Secret,2026-03-14 09:00\n")
	restrictToHR(t, leader, outsider, "Secret")
	const numbered = "ID,Title,Created\n1,Fan,2026-05-01 08:00\n2,Hum,2026-05-02 08:00\n"
	for _, file := range []string{numbered, "Title,Status\nMouse,New\nDesk,New\n"} {
		expectHiddenRows(t, importSettled(t, outsider, "incident", file).Plan, "map[incident:2] 0 0")
	}
}

func TestTheOnlyRowOfAFileCreatesNoCopyOfARecordThatWasRestrictedSince(t *testing.T) {
	leader, _, outsider := officeWithRestrictedContracts(t)
	const file = "Title,Description,Status\nSecret,The amount is off,New\n"
	importOffline(t, outsider, file)
	reconnect(t, outsider, leader)
	restrictToHR(t, leader, outsider, "Secret")
	expectHiddenRows(t, outsider.PlanImport(t, strings.Replace(file, "off", "off by 20", 1)).Plan, "map[] 0 1")
}

func TestAnExportedRowCreatesNoCopyOfARecordThatWasRestrictedSince(t *testing.T) {
	leader, _, outsider := officeWithRestrictedContracts(t)
	leader.CreateIncident(t, apptest.Fields{"title": "Secret"})
	leader.Settle(t)
	restrictToHR(t, leader, outsider, "Secret")
	expectHiddenRows(t, importSettled(t, outsider, "incident", "Number,Title\nINC-BER-00001,Secret\n").Plan, "map[] 1 0")
}

func TestAnOutsiderIsWarnedOfARecordThatWasCreatedByHandWithoutLearningItsContent(t *testing.T) {
	leader, _, outsider := officeWithRestrictedContracts(t)
	const asset, licence = "Name,Asset tag\nSecret PC,A-1\n", "Title,Seats,Software product\nSecret CAD,2,CAD\n"
	isWarned := func(p *apptest.App, kind, file string) bool {
		return strings.Contains(fmt.Sprint(importSettled(t, p, kind, file).Plan.Warnings), exchange.WarnUncompared)
	}
	leader.Create(t, "asset", apptest.Fields{"title": "Secret PC", "asset_tag": "A-1", "class": "computer"})
	leader.Create(t, "licence", apptest.Fields{"title": "Secret CAD", "program": "CAD", "seats": 2, "metric": "person"})
	leader.CreateIncident(t, apptest.Fields{"title": "Secret pay"})
	leader.Settle(t)
	for _, title := range []string{"Secret PC", "Secret CAD", "Secret pay"} {
		restrictToHR(t, leader, outsider, title)
	}
	for kind, file := range map[string]string{"asset": asset, "licence": licence} {
		if plan := importSettled(t, leader, kind, file).Plan; plan.Create[kind] > 0 || len(plan.Warnings) > 0 {
			t.Errorf("a member's import of the %s gives %+v", kind, plan)
		}
		unrelated := strings.NewReplacer("Secret", "Other", "A-1", "A-2").Replace(file)
		if !isWarned(outsider, kind, file) || !isWarned(outsider, kind, unrelated) {
			t.Errorf("the outsider must get the same warning for the restricted %s and for another", kind)
		}
	}
	if isWarned(outsider, "incident", "Title,Status\nSecret pay,New\n") { // A member's import would create a ticket too.
		t.Error("the outsider is warned of a ticket")
	}
}

func TestAnOutsiderOnANodeGetsTheSameAnswer(t *testing.T) {
	node, member, _ := apptest.NewOffice(t)
	node.Create(t, "team", apptest.Fields{"title": "HR", "members": []string{member.Actor().Person.String()}})
	const file = "ID,Title,Created\n1,Jam,2026-03-13 09:00\n2,Secret,2026-03-14 09:00\n"
	importSettled(t, node, "incident", file)
	member.CatchUpWith(t, node)
	member.Set(t, activeTitled(t, member, "Secret").ID.String(), "restricted_to", activeTitled(t, member, "HR").ID.String())
	member.WaitCommitted(t)
	finishFollowUps(t, node)
	corrected := strings.Replace(file, "03-14", "04-14", 1) + "3,Fan,2026-03-16 09:00\n"
	expectHiddenRows(t, importSettled(t, node, "incident", corrected).Plan, "map[incident:1] 1 0")
}

func TestALateImportIntoARestrictedRecordGivesItsAuthorOneConflict(t *testing.T) {
	leader, _, outsider := officeWithRestrictedContracts(t)
	const file = "Ticket ID,Title,Created\nHD-1,Jam,2026-03-13 09:00\nHD-2,Secret,2026-03-14 09:00\n"
	importSettled(t, leader, "incident", file)
	outsider.CatchUpWith(t, leader)
	importOffline(t, outsider, strings.Replace(file, "Secret", "Secret pay", 1))
	leader.Set(t, activeTitled(t, leader, "Secret").ID.String(), "restricted_to", activeTitled(t, leader, "HR").ID.String())
	finishFollowUps(t, leader)
	outsider.GoOnline(t)
	outsider.WaitForText(t, "/conflicts?mine=true", "team_reviews")
	apptest.AssertOmits(t, outsider.Body(t, "/conflicts?mine=true"), "restriction_changed")
}
