package module_test

import (
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
)

const sickLeave = "Sick leave of Petra Zwillingsberg"

// privacyOffice has a node, an operator's laptop, and the laptop of a technician in HR with two restricted tickets.
type privacyOffice struct {
	node, operator, member *apptest.App
	team, old, unrelated   string
}

func newPrivacyOffice(t *testing.T) (o privacyOffice) {
	t.Helper()
	o.node, o.operator, o.member = apptest.NewOffice(t)
	o.team = o.node.CreateTeam(t, "HR", o.member)
	o.node.CommitEdit(t, o.operator.Actor().Person.String(), apptest.Fields{"op": "add", "field": "roles", "value": "administrator"})
	o.node.Settle(t)
	o.node.Import(t, "Number,Title,Requester,Status,Created,Closed,Restricted to\n"+
		"OLD1,"+sickLeave+",Petra Zwillingsberg,Closed,2020-01-01 11:00,2020-01-02 10:00,HR\nOLD2,Pay rise,Finn,New,2020-01-01 11:00,,HR\n")
	o.node.Settle(t)
	o.old, o.unrelated = awaitIncident(t, o.member, sickLeave), awaitIncident(t, o.member, "Pay rise")
	o.operator.WaitForText(t, "/me", `"record.redact":true`)
	return o
}

func awaitOne(t *testing.T, what string, find func() []record.ID) string {
	t.Helper()
	var ids []record.ID
	waittest.True(t, what, func() bool { ids = find(); return len(ids) == 1 })
	return ids[0].String()
}

func awaitIncident(t *testing.T, p *apptest.App, title string) string {
	t.Helper()
	return awaitOne(t, title, func() []record.ID { return p.Tables().For("incident").FindByTitle(title) })
}

// awaitTask returns the member's task once both laptops know of it.
func (o privacyOffice) awaitTask(t *testing.T, request string) string {
	t.Helper()
	o.operator.WaitForText(t, "/privacy-status/"+request, "still open: 1 of 1")
	o.member.WaitForStatus(t, request, "open")
	o.member.WaitForText(t, "/privacy-status/"+request, "still open: 1 of 1")
	return awaitOne(t, "the task", func() []record.ID { return o.member.Tables().For(governance.KindPrivacyTask).Matching(nil) })
}

// assertLeaderRefuses hands a person's mutation to the leader's check as an edit, an import and the edit of a rule.
func (o privacyOffice) assertLeaderRefuses(t *testing.T, by *apptest.App, m record.Mutation) {
	t.Helper()
	person := by.Actor().Person
	for _, draft := range []record.Draft{
		{Author: person, Action: "edit"}, {Author: person, Action: desk.ActionImport}, {OnBehalfOf: person},
	} {
		draft.Mutations = []record.Mutation{m}
		if o.node.Desk().CheckProtectedFacts(o.node.Store(), draft) == nil {
			t.Errorf("%s of %q is accepted with the action %q", m.Op, m.Field, draft.Action)
		}
	}
}

func TestAnOfflineErasureRequestBecomesATaskOfTheOwningTeam(t *testing.T) {
	o := newPrivacyOffice(t)
	o.operator.GoOffline(t)
	apptest.AssertContains(t, o.operator.Body(t, "/personal-data/file?also=Zwillingsberg"), "restricted to other teams")
	body := apptest.Fields{"type": "erasure", "also": []string{"Zwillingsberg"}}
	o.member.AssertRefused(t, "/privacy-requests", body, "permission")
	request := apptest.Post[site.RecordSummary](t, o.operator, "/privacy-requests", body).ID
	o.operator.AssertRefused(t, "/records/"+request+"/changes", apptest.TransitionBody("done", apptest.Fields{}), "stays open")
	o.operator.GoOnline(t)
	task := o.awaitTask(t, request)
	o.member.WaitForText(t, "/due", task)
	for _, outsider := range []*apptest.App{o.node, o.operator} {
		for _, path := range []string{
			"/due", "/records/" + request, "/privacy-tasks/" + task + "/matches", "/privacy-tasks/" + task + "/file",
		} {
			apptest.AssertOmits(t, outsider.Request(t, "GET", path, nil).Body.String(), "Sick leave", `"HR"`)
		}
	}
	open := o.node.CommittedRecord(t, request)
	for _, m := range []record.Mutation{
		desk.TransitionTo(open, "done"), {Op: record.OpArchive, Record: open.ID},
		open.SetMutation(governance.FieldTerms, record.Text("Pay")),
		open.SetMutation(governance.FieldProgress, nil), desk.TransitionTo(o.node.CommittedRecord(t, task), "done"),
	} {
		o.assertLeaderRefuses(t, o.operator, m)
	}

	places := []governanceservice.ErasureTarget{{Record: o.unrelated, Field: "title"}}
	for _, place := range apptest.Get[governanceservice.PersonalData](t, o.member, "/privacy-tasks/"+task+"/matches").Places {
		places = append(places, governanceservice.ErasureTarget{Record: place.Record.ID, Field: place.Field, Item: place.Item})
	}
	apptest.Post[any](t, o.member, "/privacy-tasks/"+task+"/removals", apptest.Fields{"places": places})
	o.member.Transition(t, task, "done")
	o.operator.WaitForText(t, "/privacy-status/"+request, "All team tasks are done.")
	o.member.WaitForField(t, o.old, "title", record.Removed)
	apptest.AssertContains(t, o.node.CommittedRecord(t, o.unrelated).Text("title"), "Pay rise")
	o.operator.Transition(t, request, "done")
	o.node.WaitForField(t, request, governance.FieldTerms, record.Removed)
}

func TestAnAccessRequestLetsTheTeamExportButNotErase(t *testing.T) {
	o := newPrivacyOffice(t)
	body := apptest.Fields{"type": "access", "also": []string{"Zwillingsberg"}}
	request := apptest.Post[site.RecordSummary](t, o.operator, "/privacy-requests", body).ID
	task := o.awaitTask(t, request)
	file := o.member.Body(t, "/privacy-tasks/"+task+"/file")
	apptest.AssertContains(t, file, sickLeave)
	apptest.AssertOmits(t, file, "Pay rise")
	places := []governanceservice.ErasureTarget{{Record: o.old, Field: "title"}}
	o.member.AssertRefused(t, "/privacy-tasks/"+task+"/removals", apptest.Fields{"places": places}, "does not allow erasure")

	for _, id := range []string{request, task} { // as a confirmed rule would, which has no responsible person
		state := o.node.CommittedRecord(t, id)
		closure := desk.SystemDraft(state.Space, "edit", []record.Mutation{desk.TransitionTo(state, "done")})
		if _, err := o.node.Store().Append(t.Context(), closure); err != nil {
			t.Fatal(err)
		}
		waittest.True(t, "the leader to reopen it", func() bool { return o.node.Record(t, id).Text("status") == "open" })
	}
}

func TestRetentionCoversRestrictedAndArchivedRecords(t *testing.T) {
	o := newPrivacyOffice(t)
	o.member.CommitEdit(t, o.old, apptest.Fields{"op": "archive"})
	rule := o.operator.Create(t, "retention_rule", apptest.Fields{"title": "Year", "retained_list": "incident", "retained_months": 12})
	path := "/retention-rules/" + rule
	o.member.WaitForField(t, rule, "title", "Year")
	o.member.WaitForText(t, path+"/run", `"total":1`)
	o.operator.WaitForText(t, path+"/run", "restricted to other teams")
	request := apptest.Post[site.RecordSummary](t, o.operator, "/privacy-requests", apptest.Fields{"type": "retention", "rule": rule}).ID
	task := o.awaitTask(t, request)
	o.member.WaitForText(t, "/privacy-tasks/"+task+"/matches", sickLeave)
	o.member.Transition(t, task, "done")
	o.operator.WaitForText(t, "/privacy-status/"+request, "not everything was erased")

	o.assertLeaderRefuses(t, o.member, o.node.CommittedRecord(t, rule).SetMutation(governance.FieldUnattended, record.Text("12 incident")))
	apptest.Post[any](t, o.operator, path+"/unattended", apptest.Fields{"settings": "12 incident"})
	o.operator.WaitForText(t, "/records/"+rule, "in an unattended run")
	if old := o.node.CommittedRecord(t, o.old); old.Text("title") != record.Removed || !old.Archived {
		t.Errorf("the title is %q, and archived is %v", old.Text("title"), old.Archived)
	}
	apptest.AssertContains(t, o.node.CommittedRecord(t, o.unrelated).Text("title"), "Pay rise")
}

func TestUnattendedRetentionReportsFailuresAndPausesWhenEdited(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	p.Import(t, "Number,Title,Status,Opened,Closed\n1,Old,Closed,2020-01-01,2020-01-02\n")
	old := awaitIncident(t, p, "Old")
	rule := p.Create(t, "retention_rule", apptest.Fields{"title": "Ever", "retained_list": "incident", "retained_months": 5000})
	path := "/retention-rules/" + rule + "/unattended"
	apptest.Post[any](t, p, path, apptest.Fields{"settings": "5000 incident"})
	p.WaitForText(t, "/sync/care", "1 to 1,200 months")
	p.Set(t, rule, "retained_months", 1)
	p.Clock.AdvanceDays(1)
	p.RunJobs(t, "retention")
	p.WaitForText(t, "/sync/care", "is paused")
	apptest.AssertContains(t, p.Record(t, old).Text("title"), "Old")
	apptest.Post[any](t, p, path, apptest.Fields{"settings": "1 incident"})
	p.WaitForText(t, "/privacy-status/"+rule, "The last one was")
	p.WaitForField(t, old, "title", record.Removed)
	apptest.Post[any](t, p, path, apptest.Fields{"settings": ""})
	p.WaitForText(t, "/privacy-status/"+rule, "only by hand")
}

func TestARequestAsksForANameThatWasErased(t *testing.T) {
	p := apptest.New(t)
	for _, fields := range []apptest.Fields{{"title": "Ivo Brandhuber"}, {"title": "Ida Brandhuber", "email": "ib@example.com"}} {
		person := p.Create(t, "person", fields)
		p.Settle(t)
		places := []governanceservice.ErasureTarget{{Record: person, Field: "title"}}
		apptest.Post[any](t, p, "/removals", apptest.Fields{"why": "Requested", "places": places})
		p.WaitForField(t, person, "title", record.Removed)
		left := apptest.Get[governanceservice.PersonalData](t, p, "/personal-data?person="+person).Names
		body := apptest.Fields{"type": "erasure", "person": person, "also": left}
		p.AssertRefused(t, "/privacy-requests", body, "Enter it as a search term")
		body["also"] = []string{"Brandhuber"}
		request := apptest.Post[site.RecordSummary](t, p, "/privacy-requests", body).ID
		apptest.AssertContains(t, p.Record(t, request).Text(governance.FieldTerms), "Brandhuber")
	}
	fields := map[string]record.Value{"title": record.Text("Nobody"), governance.FieldRequestType: record.Text(governance.ForErasure)}
	if _, err := p.Desk().Create(t.Context(), p.Actor(), desk.Creation{Kind: governance.KindPrivacyRequest, Fields: fields}); err == nil {
		t.Error("a request without search terms is accepted")
	}
}

func TestClosingARequestSearchesOnceMore(t *testing.T) {
	o := newPrivacyOffice(t)
	body := apptest.Fields{"type": "erasure", "also": []string{"Brandhuber"}}
	request := apptest.Post[site.RecordSummary](t, o.operator, "/privacy-requests", body).ID
	status := "/privacy-status/" + request
	o.operator.WaitForText(t, status, "no matches")
	o.assertLeaderRefuses(t, o.operator, record.Mutation{Op: record.OpArchive, Record: o.node.CommittedRecord(t, request).ID})

	// The first note arrives after the last search, and the second after the team has finished its task and kept the first.
	for _, tasks := range []string{"1 of 1", "1 of 2"} {
		o.member.Comment(t, o.unrelated, "notes", "Ask Brandhuber")
		o.member.WaitCommitted(t)
		o.operator.Transition(t, request, "done")
		o.operator.WaitForText(t, status, "still open: "+tasks)
		o.operator.WaitForStatus(t, request, "open")
		apptest.AssertContains(t, o.node.CommittedRecord(t, request).Text(governance.FieldTerms), "Brandhuber")
		task := awaitOne(t, "the open task", func() []record.ID {
			return o.member.Tables().For(governance.KindPrivacyTask).Matching(map[string][]string{"status": {"open"}})
		})
		o.member.Transition(t, task, "done")
		o.operator.WaitForText(t, status, "not everything was erased")
		o.member.Settle(t)
	}
	o.operator.Transition(t, request, "done")
	o.node.WaitForField(t, request, governance.FieldTerms, record.Removed)
}

func TestHealthNamesATeamThatCannotDoItsTask(t *testing.T) {
	o := newPrivacyOffice(t)
	body := apptest.Fields{"type": "access", "also": []string{"Zwillingsberg"}}
	request := apptest.Post[site.RecordSummary](t, o.operator, "/privacy-requests", body).ID
	o.awaitTask(t, request)
	o.node.Set(t, o.member.Actor().Person.String(), "active", false)
	o.operator.WaitForText(t, "/sync/care", "Check these teams: HR.")
	apptest.AssertOmits(t, o.operator.Body(t, "/privacy-status/"+request), "HR")
	o.node.CommitEdit(t, o.team, apptest.Fields{"op": "add", "field": "members", "value": o.node.Actor().Person.String()})
	waittest.True(t, "the warning to end", func() bool { return !strings.Contains(o.operator.Body(t, "/sync/care"), "waits for a team") })
}
