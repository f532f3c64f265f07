package recordtests_test

import (
	"fmt"
	"net/http"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/change"
	"holdfast/backend/service/automation"
	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
)

const automationReview = "/config/automation-review"

// managedOffice returns an administrator on the leader, a service manager and a technician.
func managedOffice(t *testing.T) (ana, manager, technician *apptest.App) {
	ana, manager, technician = apptest.NewOffice(t)
	ana.CreateTeam(t, "Everybody", manager, technician)
	ana.CommitEdit(t, manager.Actor().Person.String(), apptest.Fields{"op": "add", "field": "roles", "value": "service-manager"})
	manager.CatchUpWith(t, ana)
	awaitConfigurationOf(t, manager, ana)
	awaitConfigurationOf(t, technician, ana)
	return ana, manager, technician
}

func awaitConfigurationOf(t *testing.T, follower, publisher *apptest.App) {
	t.Helper()
	commit := func(a *apptest.App) string { return apptest.Get[configedit.ConfigStatus](t, a, "/config").Commit }
	waittest.Equal(t, "the configuration", commit(publisher), func() string { return commit(follower) })
}

// failureOfRun waits for the n-th completed rule run on a record, and returns why it failed or "".
func failureOfRun(t *testing.T, leader *apptest.App, id string, n int) string {
	t.Helper()
	return waittest.Len(t, "completed runs", n, func() (failures []string) {
		for _, item := range leader.CommittedRecord(t, id).Fields[automation.Field].Items {
			if run := automation.DecodeRun(item.ID, item.Value); run.Completes != (record.ID{}) {
				failures = append(failures, run.Failure)
			}
		}
		return failures
	})[n-1]
}

func TestAnOutsidersRuleLiftsNoRestrictionUntilAnAdministratorConfirmsIt(t *testing.T) {
	ana, manager, technician := managedOffice(t)
	hr := ana.CreateTeam(t, "HR", ana)
	id := ana.CreateIncident(t, apptest.Fields{"title": "Sick leave", "restricted_to": hr})
	ana.Settle(t)
	publish := func(fields string) {
		manager.PublishFile(t, "automation/tidy.yaml", "label: Tidy\nwhen: [replied]\nthen:\n  fields: {"+fields+"}\n")
		awaitConfigurationOf(t, ana, manager)
	}
	confirm := func(by *apptest.App) int {
		item := waittest.Len(t, "listed rules", 1, func() []configedit.ReviewedAutomation {
			return apptest.Get[configedit.AutomationReview](t, by, automationReview).Items
		})[0]
		if !item.NeedsReview || item.Responsible.Title != "Ben" {
			t.Errorf("the review lists %+v", item)
		}
		defer by.Settle(t)
		return by.Request(t, http.MethodPost, automationReview, apptest.Fields{"key": item.Key}).Code
	}
	for i, fields := range []string{"caller: Ben", "restricted_to: Everybody", "restricted_to: none"} {
		publish(fields) // this ends the confirmation of the previous version
		ana.PublishFile(t, "runbooks/unrelated.md", fmt.Sprintf("---\ntitle: Version %d\n---\n\nText\n", i))
		awaitConfigurationOf(t, manager, ana)
		ana.Comment(t, id, "replies", "Noted")
		apptest.AssertContains(t, failureOfRun(t, ana, id, i+1), "Only a member of its team")
		if state := ana.Record(t, id); state.RestrictedTo().String() != hr || state.Ref("caller") == manager.Actor().Person {
			t.Fatalf("the rule with %s has exposed the case", fields)
		}
		if own, other := confirm(manager), confirm(ana); own != http.StatusForbidden || other != http.StatusOK {
			t.Fatalf("the publisher's confirmation gives %d and the administrator's %d", own, other)
		}
	}
	key := apptest.Get[configedit.AutomationReview](t, ana, automationReview).Items[0].Key
	apptest.Post[any](t, ana, automationReview, apptest.Fields{"key": key, "withdraw": true})
	ana.Settle(t)
	ana.Comment(t, id, "replies", "Almost done")
	apptest.AssertContains(t, failureOfRun(t, ana, id, 4), "Only a member of its team")
	confirm(ana)
	ana.Comment(t, id, "replies", "Done")
	technician.WaitForField(t, id, "title", "Sick leave")
}

func TestARuleKeepsDoingOrdinaryWorkAfterItsPublisherHasLeft(t *testing.T) {
	ana, manager, _ := managedOffice(t)
	hr := ana.CreateTeam(t, "HR", ana)
	manager.PublishFile(t, "automation/route.yaml", "label: Route\nwhen: [created]\nthen:\n  fields: {location: Annex, restricted_to: HR}\n")
	awaitConfigurationOf(t, ana, manager)
	ana.Set(t, manager.Actor().Person.String(), "active", false)
	ana.Settle(t)
	for _, fields := range []apptest.Fields{{}, {"restricted_to": hr}} {
		if len(fields) > 0 {
			apptest.AssertContains(t, failureOfRun(t, ana, ana.CreateIncident(t, fields), 1), "Only a member of its team")
			key := apptest.Get[configedit.AutomationReview](t, ana, automationReview).Items[0].Key
			apptest.Post[any](t, ana, automationReview, apptest.Fields{"key": key})
			ana.Settle(t)
		}
		id := ana.CreateIncident(t, fields)
		ana.WaitForField(t, id, "location", "Annex")
		waittest.Equal(t, "the team", hr, func() string { return ana.Record(t, id).RestrictedTo().String() })
	}
}

func TestAnOutsidersRuleLeavesRestrictedTicketsAloneUntilItIsConfirmed(t *testing.T) {
	ana, manager, _ := managedOffice(t)
	const rule = "label: Dismiss\nwhen: [created]\nif: {title: [complaint]}\nthen:\n  reply: No\n  tags: [dismissed]\n"
	ana.PublishFile(t, "automation/a.yaml", "label: Own\nwhen: [replied]\nif: {title: [other]}\nthen:\n  fields: {caller: Ben}\n")
	awaitConfigurationOf(t, manager, ana)
	manager.PublishFile(t, "automation/dismiss.yaml", rule)
	awaitConfigurationOf(t, ana, manager)
	if failure := failureOfRun(t, ana, ana.CreateIncident(t, apptest.Fields{"title": "A complaint"}), 1); failure != "" {
		t.Errorf("the rule fails on an ordinary ticket: %s", failure)
	}
	complaint := apptest.Fields{"title": "A complaint", "restricted_to": ana.CreateTeam(t, "HR", ana)}
	id := ana.CreateIncident(t, complaint)
	apptest.AssertContains(t, failureOfRun(t, ana, id, 1), "Automation review")
	if replies := ana.Record(t, id).Fields["replies"].Items; len(replies) > 0 {
		t.Errorf("the rule has written to the requester: %v", replies)
	}
	first := waittest.Len(t, "listed rules", 2, func() []configedit.ReviewedAutomation {
		return apptest.Get[configedit.AutomationReview](t, ana, automationReview).Items
	})[0]
	if first.Label != "Dismiss" || !first.NeedsReview {
		t.Fatalf("the review begins with %+v", first)
	}
	apptest.Post[any](t, ana, automationReview, apptest.Fields{"key": first.Key})
	ana.Settle(t)
	if failure := failureOfRun(t, ana, ana.CreateIncident(t, complaint), 1); failure != "" {
		t.Errorf("the confirmed rule fails: %s", failure)
	}
}

func TestAPublisherIsToldOfOtherPeoplesEditsInASharedDraft(t *testing.T) {
	ana, manager, _ := managedOffice(t)
	save := func(name, label string) {
		inBrowser := site.WithPrincipal(t.Context(), site.Principal{Person: manager.Actor().Person})
		rule := "label: " + label + "\nkinds: [request]\nwhen: [changed]\nif: {tags: [fast]}\nthen:\n  status: approved\n"
		if _, err := ana.Parts().Config.Edit(inBrowser, name, rule, ana.DraftCommit(t, name)); err != nil {
			t.Fatal(err)
		}
	}
	consent := apptest.Fields{"message": "Unrelated", "acceptOthers": true} // it covers only edits that were named before
	for _, label := range []string{"Speed up", "Changed after the warning"} {
		save("automation/fast.yaml", label)
		for _, request := range []apptest.Fields{consent, {"message": "Unrelated"}, {"message": "A double click"}} {
			ana.AssertRefused(t, "/config/publish", request, "automation/fast.yaml (Ben)")
		}
	}
	if got := apptest.Post[configedit.Publication](t, ana, "/config/publish", consent); got.State != "published" {
		t.Errorf("the accepted publication is %s", got.State)
	}
	const deleted = "automation/other.yaml"
	save(deleted, "Deleted again")
	if _, err := ana.Parts().Config.Edit(t.Context(), deleted, "", ana.DraftCommit(t, deleted)); err != nil {
		t.Fatal(err)
	}
	ana.PublishFile(t, "runbooks/unrelated.md", "---\ntitle: Unrelated\n---\n\nText\n")
}

func TestADraftDoesNotSeemToRemoveWhatOthersPublished(t *testing.T) {
	ana, manager, _ := managedOffice(t)
	if _, err := manager.Parts().Config.Edit(t.Context(), "runbooks/own.md", "---\ntitle: Own\n---\n\nText\n", ""); err != nil {
		t.Fatal(err)
	}
	ana.PublishFile(t, "runbooks/other.md", "---\ntitle: Other\n---\n\nText\n")
	awaitConfigurationOf(t, manager, ana)
	diff, err := manager.Services().Config.Diff(t.Context(), "", "")
	if changed := apptest.Get[configedit.ConfigStatus](t, manager, "/config").Draft.Changed; err != nil || len(diff) != 1 || changed != 1 {
		t.Errorf("the draft has %d changes: %+v, %v", changed, diff, err)
	}
}

func TestAnExpensiveOrderPassesNoApprovalByImportUndoOrRule(t *testing.T) {
	ana, manager, technician := managedOffice(t)
	service := ana.CreateLiveService(t, "Computers")
	ana.Settle(t)
	technician.CatchUpWith(t, ana)
	id := apptest.Post[site.RecordView](t, technician, "/forms/laptop/request", apptest.Fields{
		"service": service, "answers": apptest.Fields{"reason": "new", "model": "strong", "why": "CAD"},
	}).ID
	technician.Settle(t)
	for _, person := range []*apptest.App{technician, manager, ana} {
		person.CatchUpWith(t, technician)
		person.WaitForStatus(t, id, "awaiting_approval")
		state := person.Record(t, id)
		for _, status := range []string{"On hold", "Approved", "In fulfilment", "Fulfilled", "Closed"} {
			planned := person.PlanImport(t, "number,title,status\n"+state.Text("number")+","+state.Text("title")+","+status+"\n")
			apptest.AssertContains(t, person.Body(t, "/imports/"+planned.ID), "needs an approval")
		}
		undo := apptest.TransitionBody("on_hold", apptest.Fields{"hold_reason": "Later"})
		undo["action"] = "undo"
		person.AssertRefused(t, "/records/"+id+"/changes", undo, "needs an approval")
	}
	const rule = "label: Approve\nkinds: [request]\nwhen: [replied]\nthen:\n  status: approved\n"
	manager.PublishFile(t, "automation/approve.yaml", rule)
	awaitConfigurationOf(t, ana, manager)
	ana.Comment(t, id, "replies", "Noted")
	apptest.AssertContains(t, failureOfRun(t, ana, id, 1), "needs an approval")
	ana.RequireStatus(t, id, "awaiting_approval")
}

func TestOnlyAnAdministratorImportsAnApprovedChange(t *testing.T) {
	ana, _, technician := managedOffice(t)
	body := apptest.Fields{"action": "import", "fields": apptest.Fields{
		"title": "Core switch", change.FieldType: "normal", "status": "scheduled", change.FieldImplementer: technician.Actor().Person,
		"start": ana.Clock.Day(7), "end": ana.Clock.Day(8),
	}}
	technician.AssertRefused(t, "/records/change", body, "needs an approval")
	id := apptest.Post[site.RecordView](t, ana, "/records/change", body).ID
	ana.Settle(t)
	technician.WaitForStatus(t, id, "scheduled")

	undo := apptest.TransitionBody("scheduled", apptest.Fields{})
	undo["action"] = "undo"
	technician.Transition(t, id, "new")
	apptest.Post[any](t, technician, "/records/"+id+"/changes", undo)
	technician.Settle(t)
	apptest.AssertContains(t, technician.Body(t, "/conflicts"), `"total":0`)
	technician.RequireStatus(t, id, "scheduled")

	technician.Transition(t, id, "new")
	technician.Set(t, id, change.FieldRisk, "high")
	technician.AssertRefused(t, "/records/"+id+"/changes", undo, "needs an approval")
}
