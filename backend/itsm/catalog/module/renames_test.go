package module_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	catalogapi "holdfast/backend/itsm/catalog/httpapi"
	"holdfast/backend/itsm/change/changeconfig"
	changeservice "holdfast/backend/itsm/change/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

func formKeys(t *testing.T, p *apptest.App, service string) (keys []string) {
	t.Helper()
	for _, form := range apptest.Get[catalogapi.RequestForms](t, p, "/forms?service="+service).Forms {
		if form.Key != "something-else" { // every service offers it
			keys = append(keys, form.Key)
		}
	}
	return keys
}

func createLiveService(t *testing.T, p *apptest.App, name, team string) string {
	t.Helper()
	id := p.Create(t, "service", apptest.Fields{
		"title": name, "owner": p.Actor().Person.String(), "team": team, "description": "For everybody", "sla": "standard",
		"continuity_class": "important",
	})
	p.Transition(t, id, "live")
	p.WaitCommitted(t)
	return id
}

func TestFormsAndTheirApproversSurviveRenames(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	team := p.Create(t, "team", apptest.Fields{"title": "Workshop"})
	ben := p.Create(t, "person", apptest.Fields{"title": "Ben Miller", "roles": []string{"service-owner"}})
	service := createLiveService(t, p, "Computers", team)
	const badge = "label: Badge\nservices: [Computers]\ntitle: A badge\nquestions: [{key: why, label: Why, type: text}]\n"
	p.PublishFile(t, "forms/badge.yaml", badge+"approval:\n  groups: [{label: Security, people: [Ben Miller]}]\n")
	p.Clock.Advance(time.Minute)
	p.Set(t, service, "title", "Workplace")
	p.Set(t, ben, "title", "Ben Baker")
	if got := formKeys(t, p, service); !slices.Equal(got, []string{"badge", "laptop"}) {
		t.Fatalf("the renamed service offers %v", got)
	}

	p.Clock.Advance(time.Minute)
	successor := createLiveService(t, p, "Computers", team)
	p.Create(t, "person", apptest.Fields{"title": "Ben Miller", "roles": []string{"service-owner"}})
	p.Clock.Advance(time.Minute)
	p.PublishFile(t, "forms/mouse.yaml", badge)
	p.PublishFile(
		t, "forms/badge.yaml", badge+"description: Edited later\napproval:\n  groups: [{label: Security, people: [Ben Miller]}]\n",
	)
	for id, want := range map[string][]string{service: {"badge", "laptop"}, successor: {"mouse"}} {
		if got := formKeys(t, p, id); !slices.Equal(got, want) {
			t.Errorf("%s offers %v, want %v", p.Record(t, id).Text("title"), got, want)
		}
	}
	request := apptest.Post[ticketservice.TicketView](t, p, "/forms/badge/request", apptest.Fields{
		"service": service, "answers": apptest.Fields{"why": "New"},
	})
	p.WaitForStatus(t, request.ID, "awaiting_approval")
	p.WaitCommitted(t)
	if got := fmt.Sprint(p.Record(t, request.ID).Refs("deciders")); got != "["+ben+"]" {
		t.Errorf("the approvers are %s, want %s", got, ben)
	}
}

func TestRulesMacrosTemplatesAgreementsAndBlackoutsSurviveRenames(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	team, service := p.Create(t, "team", apptest.Fields{"title": "Network"}), p.Create(t, "service", apptest.Fields{"title": "Wireless"})
	router := p.Create(t, "asset", apptest.Fields{"title": "rt-1", "class": "server"})
	p.WaitCommitted(t)
	for file, text := range map[string]string{
		"automation/route.yaml":       "label: Route\nwhen: [created]\nif: {service: [Wireless]}\nthen:\n  fields: {team: Network}\n",
		"macros/escalate.yaml":        "label: Escalate\nthen:\n  fields: {team: Network}\n",
		"replies/passed-on.yaml":      "label: Passed on\ntext: Passed on.\nfields: {team: Network}\n",
		"levels/standard.yaml":        "agreements: [{team: Network, within: 3 hours}]\n",
		"changes/periods/freeze.yaml": "label: Freeze\nblackout: true\nassets: [rt-1]\ntimes: [{from: 2030-01-02, to: 2030-01-03}]\n",
		"templates/kinds/ap.yaml": "label: Access point\nkind: incident\n" +
			"fields: {service: Wireless}\ntasks: [{title: Mount, team: Network}]\n",
	} {
		p.PublishFile(t, file, text)
	}
	p.Clock.Advance(time.Minute)
	for id, name := range map[string]string{team: "Connectivity", service: "Wi-Fi", router: "core-1"} {
		p.Set(t, id, "title", name)
	}
	p.Clock.Advance(time.Minute)
	otherTeam, otherRouter := p.Create(t, "team", apptest.Fields{"title": "Network"}),
		p.Create(t, "asset", apptest.Fields{"title": "rt-1", "class": "server"})
	p.WaitCommitted(t)
	p.AwaitLists(t.Context())

	for _, request := range []apptest.Fields{{"macro": "escalate"}, {"reply": "passed-on"}} {
		id := p.CreateIncident(t, apptest.Fields{})
		request["records"] = []string{id}
		if done := apptest.Post[site.BulkEditResult](t, p, "/records/changes", request); p.Record(t, id).Ref("team").String() != team {
			t.Fatalf("%v did not reach the renamed team: %+v", request, done)
		}
	}
	template, err := p.Services().CreationFromTemplate("incident", "ap")
	if err != nil {
		t.Fatal(err)
	}
	fields := apptest.Fields{"title": "No signal", "caller_name": "Eva", "channel": "phone", "service": template.Fields["service"].AsRef()}
	id := apptest.Post[site.RecordView](t, p, "/records/incident", apptest.Fields{"template": "ap", "fields": fields}).ID
	waittest.Equal(t, "the ticket's team", team, func() string { return p.Record(t, id).Ref("team").String() })
	p.AwaitLists(t.Context())
	if tasks := p.Desk().Records().Find("task", nil); len(tasks) != 1 || tasks[0].Ref("team").String() != team {
		t.Errorf("the template's task is not with the renamed team")
	}
	for ticket, want := range map[string]bool{id: true, p.CreateIncident(t, apptest.Fields{"team": otherTeam}): false} {
		clocks := apptest.Get[ticketservice.TicketView](t, p, "/tickets/"+ticket).Clocks
		at := slices.IndexFunc(clocks, func(c ticketservice.SLAClock) bool { return c.Name == "agreement Network" })
		if want != (at >= 0) || want && clocks[at].Label.String() != "Connectivity" {
			t.Errorf("want an agreement: %t; the clocks are %+v", want, clocks)
		}
	}
	freeze := changeservice.WindowsOf(p.Desk(), p.Tables(), changeconfig.Rules(p.Services().Config.Published().Configuration()))[0]
	if !freeze.AssetFilter(p.Record(t, router).ID) || freeze.AssetFilter(p.Record(t, otherRouter).ID) {
		t.Error("the blackout did not stay with the renamed asset")
	}
}
