package recordtests_test

import (
	"net/http"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/site"
)

// siteWithHR returns a site whose user is the only member of the team HR, and the team's id.
func siteWithHR(t *testing.T) (p *apptest.App, hr string) {
	t.Helper()
	apptest.Parallel(t)
	p = apptest.New(t, apptest.Frozen())
	hr = p.Create(t, "team", apptest.Fields{"title": "HR", "members": []string{p.Actor().Person.String()}})
	p.Settle(t)
	return p, hr
}

// waitForTeamSpace waits until a record is in the restricted space of a team.
func waitForTeamSpace(t *testing.T, p *apptest.App, id, team string) {
	t.Helper()
	waittest.Equal(t, "the team of the record's space", team, func() string { return p.Record(t, id).Space.Team().String() })
	p.Settle(t)
}

// setRestriction returns the body of an edit that restricts a record to a team, or lifts its restriction for nil.
func setRestriction(team any) apptest.Fields {
	return apptest.EditBody(apptest.Fields{"op": "set", "field": "restricted_to", "value": team})
}

func TestFormsAndCategoriesRestrictTheirTickets(t *testing.T) {
	p, hr := siteWithHR(t)
	p.PublishFile(t, config.FileRestrictions,
		"forms:\n  - {form: something-else, team: HR}\ncategories:\n  - {category: security, team: HR}\n  - {category: web, team: Nobody}\n")
	p.Rename(t, uuid.MustParse(hr), "People")
	p.Settle(t)
	waitForTeamSpace(t, p, p.CreateIncident(t, apptest.Fields{"category": "security"}), hr)
	service := p.CreateLiveService(t, "Payroll")
	request := apptest.Fields{"title": "Leave", "caller_name": "Eva", "channel": "phone", "service": service, "form": "something-else"}
	waitForTeamSpace(t, p, p.Create(t, "request", request), hr)

	later := p.CreateIncident(t, apptest.Fields{"category": "hardware"})
	if team := p.Record(t, later).RestrictedTo(); team != (record.ID{}) {
		t.Errorf("a ticket of another category is restricted to %s", team)
	}
	choose := func(category string) apptest.Fields {
		return apptest.Fields{"op": "set", "field": "category", "value": category}
	}
	p.AssertRefused(t, "/records/"+later+"/changes", apptest.EditBody(choose("web")), "must be restricted to the team “Nobody”")
	p.AssertRefused(t, "/records/incident",
		apptest.CreateBody("title", "X", "caller_name", "Eva", "channel", "phone", "category", "web"), "the team “Nobody”")
	p.CommitEdit(t, later, choose("security"))
	waitForTeamSpace(t, p, later, hr)
	p.Set(t, later, "restricted_to", nil)
	waitForTeamSpace(t, p, later, record.ID{}.String())
	if p.Set(t, later, "title", "Harmless"); p.Record(t, later).RestrictedTo() != (record.ID{}) {
		t.Error("a lifted default restriction comes back")
	}
}

func TestRestrictingAKindRestrictsItsExistingRecords(t *testing.T) {
	p, hr := siteWithHR(t)
	licence := apptest.Fields{"title": "Office", "program": "Office", "seats": 5}
	existing, archived := p.Create(t, "licence", licence), p.Create(t, "licence", licence)
	risk := p.Create(t, "risk", apptest.Fields{"title": "Fraud"})
	p.CommitMutations(t, uuid.MustParse(archived), record.Mutation{Op: record.OpArchive})
	p.PublishFile(t, config.FileRestrictions, "kinds:\n  - {kind: licence, team: HR}\n  - {kind: risk, team: HR}\n")
	p.RunJobs(t, "restricted-kinds")
	for _, id := range []string{existing, archived, risk, p.Create(t, "risk", apptest.Fields{"title": "New"})} {
		waitForTeamSpace(t, p, id, hr)
	}
	p.AssertRefused(t, "/records/"+existing+"/changes", setRestriction(nil), "restricts all records of this type")
	p.PublishFile(t, config.FileRestrictions, "kinds: []\n")
	apptest.Post[any](t, p, "/records/"+existing+"/changes", setRestriction(nil))
	waitForTeamSpace(t, p, existing, record.ID{}.String())
}

func TestDefaultRestrictionsRefuseUnknownKeysAndKindsThatEverybodyNeeds(t *testing.T) {
	p, _ := siteWithHR(t)
	for text, want := range map[string]string{
		"kinds: [{kind: location, team: HR}]":                              "must be one of",
		"kinds: [{kind: rota, team: HR}]":                                  "must be one of",
		"kinds: [{kind: mailbox, team: HR}]":                               "must be one of",
		"kinds: [{kind: task, team: HR}]":                                  "must be one of",
		"forms: [{form: laptob, team: HR}]":                                "no request form",
		"categories: [{category: securty, team: HR}]":                      "no category",
		"categories: [{category: web, team: ' '}]":                         "is empty",
		"categories: [{category: web, team: A}, {category: web, team: B}]": "defined twice",
	} {
		body := apptest.Fields{"path": config.FileRestrictions, "text": text}
		apptest.AssertContains(t, p.Request(t, http.MethodPost, "/config/form", body).Body.String(), want)
	}
}

func TestOnlyMembersAreAssignedToARestrictedRecord(t *testing.T) {
	p, hr := siteWithHR(t)
	otto := p.Create(t, "person", apptest.Fields{"title": "Otto", "roles": []string{"technician"}})
	id := p.CreateIncident(t, apptest.Fields{"assignee": otto})
	waitForNobody := func() {
		t.Helper()
		waittest.Equal(t, "the assignee", record.ID{}, func() record.ID { return p.Record(t, id).Ref("assignee") })
		p.Settle(t)
	}
	p.Set(t, id, "restricted_to", hr)
	waitForTeamSpace(t, p, id, hr)
	waitForNobody()
	assign := apptest.Fields{"op": "set", "field": "assignee", "value": otto}
	p.AssertRefused(t, "/records/"+id+"/changes", apptest.EditBody(assign), "Otto cannot read this record")
	p.AssertRefused(t, "/records/incident",
		apptest.CreateBody("title", "X", "caller_name", "Eva", "channel", "phone", "assignee", otto, "restricted_to", hr),
		"Otto cannot read")
	p.CommitEdit(t, hr, apptest.Fields{"op": "add", "field": "members", "value": otto})
	p.CommitEdit(t, id, assign)
	p.Settle(t)
	p.CommitEdit(t, hr, apptest.Fields{"op": "remove", "field": "members", "value": otto})
	waitForNobody()
}

func TestAnApprovalThatWaitsForOutsidersIsReportedAndNotBypassed(t *testing.T) {
	p, hr := siteWithHR(t)
	person := func(name string) string {
		return p.Create(t, "person", apptest.Fields{"title": name, "roles": []string{"technician"}})
	}
	otto, olga, hanna := person("Otto"), person("Olga"), person("Hanna")
	p.CommitEdit(t, hr, apptest.Fields{"op": "add", "field": "members", "value": hanna})
	p.PublishFile(t, "forms/leave.yaml", "label: Leave\nservices: ['*']\ntitle: Leave\n"+
		"questions: [{key: why, label: Why, type: text}]\napproval:\n  groups:\n    - {label: Manager, people: [Otto]}\n")
	id := p.Create(t, "request", apptest.Fields{
		"title": confidentialWord, "caller_name": "Eva", "channel": "phone", "service": p.CreateLiveService(t, "Payroll"),
		"form": "leave", "restricted_to": hr,
	})
	p.WaitForText(t, "/tickets/"+id, "cannot read this restricted record: Otto")
	p.Settle(t)
	p.RequireStatus(t, id, "awaiting_approval")
	apptest.AssertContains(t, p.Body(t, "/notifications"), "mention")
	apptest.AssertOmits(t, p.As(otto).Body(t, "/notifications"), confidentialWord)
	reassign := "/records/" + id + "/reassign-approval"
	p.AssertRefused(t, reassign, apptest.Fields{"from": otto, "to": olga}, "Choose a member")
	apptest.Post[any](t, p, reassign, apptest.Fields{"from": otto, "to": hanna})
	p.Settle(t)
	p.As(hanna).ApprovePending(t)
	p.WaitForStatus(t, id, "approved")
}

func TestContentIsNotCopiedOutOfARestrictedRecord(t *testing.T) {
	p, hr := siteWithHR(t)
	fields := apptest.Fields{"service": p.CreateLiveService(t, "Payroll"), "impact": "1", "urgency": "1"}
	open := p.CreateIncident(t, fields)
	fields["title"], fields["restricted_to"] = confidentialWord, hr
	parent, child := p.CreateIncident(t, fields), p.CreateIncident(t, fields)
	for _, pair := range [][2]string{{parent, open}, {open, parent}} {
		merge := apptest.EditBody(apptest.Fields{"op": "set", "field": "merged_into", "value": pair[1]})
		p.AssertRefused(t, "/records/"+pair[0]+"/changes", merge, "not restricted to the same team")
	}
	problem := apptest.Post[site.RecordView](t, p, "/problems/behind", apptest.Fields{"incidents": []string{parent, open}}).ID
	waitForTeamSpace(t, p, problem, hr)
	for _, id := range []string{child, open} {
		apptest.Post[any](t, p, "/records/"+parent+"/links", apptest.Fields{"as": "has_part", "to": id})
	}
	p.Settle(t)
	apptest.Post[any](t, p, "/tickets/"+parent+"/parts/answer", apptest.Fields{"text": confidentialWord + " update"})
	apptest.Post[any](t, p, "/problems/"+problem+"/workaround", apptest.Fields{"text": confidentialWord + " workaround"})
	p.Settle(t)
	apptest.AssertContains(t, p.Body(t, "/tickets/"+child), confidentialWord+" update")
	apptest.AssertContains(t, p.Body(t, "/tickets/"+parent), confidentialWord+" workaround")
	if replies := p.Record(t, open).Fields["replies"].Items; len(replies) > 0 {
		t.Errorf("the unrestricted ticket has received %d replies", len(replies))
	}
	attention := p.Body(t, "/handovers/attention?hours=168")
	apptest.AssertContains(t, attention, open)
	apptest.AssertOmits(t, attention, confidentialWord)

	change := p.Create(t, "change", apptest.Fields{"title": confidentialWord, "type": "normal", "restricted_to": hr})
	minute := apptest.Fields{"change": change, "text": "Agreed"}
	p.AssertRefused(t, "/meetings/"+p.Create(t, "meeting", apptest.Fields{"title": "CAB"})+"/minutes", minute, "the minutes are not")
	closed := p.Create(t, "meeting", apptest.Fields{"title": "CAB", "restricted_to": hr})
	apptest.Post[any](t, p, "/meetings/"+closed+"/minutes", minute)
}

func TestAMovedTicketIsRestrictedAtBothSites(t *testing.T) {
	p, hr := siteWithHR(t)
	p.Create(t, "site", apptest.Fields{"title": "Berlin", "code": "BER"})
	move := func(id string) string {
		t.Helper()
		apptest.Post[any](t, p, "/tickets/"+id+"/move", apptest.Fields{"site": "BER"})
		waittest.True(t, "the new number", func() bool { return p.Record(t, id).Text(sitemove.FieldMovedAs) != "" })
		p.Settle(t)
		_, arrived, err := sitemove.Destination(p.Store(), p.Record(t, id))
		if err != nil || arrived == nil || arrived.Space.Site() != "BER" {
			t.Fatalf("the ticket has not arrived: %+v, %v", arrived, err)
		}
		return arrived.ID.String()
	}
	restricted := p.CreateIncident(t, apptest.Fields{"title": confidentialWord, "restricted_to": hr})
	if arrived := p.Record(t, move(restricted)); arrived.Space.Team().String() != hr || arrived.Text("title") != confidentialWord {
		t.Errorf("the restricted ticket arrives as %+v", arrived)
	}
	former := p.CreateIncident(t, apptest.Fields{"title": confidentialWord})
	p.Set(t, move(former), "restricted_to", hr)
	waitForTeamSpace(t, p, former, hr)
}

func TestTheImportPreviewCountsTheRowsThatACategoryRestricts(t *testing.T) {
	p, _ := siteWithHR(t)
	p.PublishFile(t, config.FileRestrictions, "categories:\n  - {category: security, team: HR}\n")
	const table = "Number,Title,Status,Priority,Requester,Category\nINC1,Phishing,New,3,Eva,Security\nINC2,Toner,New,3,Eva,Hardware\n"
	plan := p.PlanImport(t, table).Plan
	if plan.Create["incident"] != 2 || len(plan.Restricted) != 1 || plan.Restricted["HR"] != 1 {
		t.Errorf("the plan is %+v", plan)
	}
}
