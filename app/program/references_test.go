package program

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"holdfast/app/api"
	catalogapi "holdfast/backend/itsm/catalog/httpapi"
	changeservice "holdfast/backend/itsm/change/service"
	ticketapi "holdfast/backend/itsm/ticket/httpapi"
)

func formKeys(t *testing.T, p *Program, service string) (keys []string) {
	t.Helper()
	for _, form := range shownBy[catalogapi.RequestForms](t, p, "/forms?service="+service).Forms {
		if form.Key != "something-else" { // every service offers it
			keys = append(keys, form.Key)
		}
	}
	return keys
}

func liveService(t *testing.T, p *Program, name, team string) string {
	t.Helper()
	id := made(t, p, "service", facts{
		"title": name, "owner": p.site.actor().Person.String(), "team": team, "description": "For everybody", "sla": "standard",
		"continuity_class": "important",
	})
	takeSteps(t, p, id, "live")
	agreed(t, p)
	return id
}

func TestFormsAndTheirApproversSurviveRenames(t *testing.T) {
	t.Parallel()
	p, now := dated(t)
	team := made(t, p, "team", facts{"title": "Workshop"})
	ben := made(t, p, "person", facts{"title": "Ben Miller", "roles": []string{"service-owner"}})
	service := liveService(t, p, "Computers", team)
	const badge = "label: Badge\nservices: [Computers]\ntitle: A badge\nquestions: [{key: why, label: Why, type: text}]\n"
	writeConfig(t, p, "forms/badge.yaml", badge+"approval:\n  groups: [{label: Security, people: [Ben Miller]}]\n")
	now.pass(time.Minute)
	setOn(t, p, service, "title", "Workplace")
	setOn(t, p, ben, "title", "Ben Baker")
	if got := formKeys(t, p, service); !slices.Equal(got, []string{"badge", "laptop"}) {
		t.Fatalf("the renamed service offers %v", got)
	}

	now.pass(time.Minute)
	successor := liveService(t, p, "Computers", team)
	made(t, p, "person", facts{"title": "Ben Miller", "roles": []string{"service-owner"}})
	now.pass(time.Minute)
	writeConfig(t, p, "forms/mouse.yaml", badge)
	writeConfig(t, p, "forms/badge.yaml", badge+"description: Edited later\napproval:\n  groups: [{label: Security, people: [Ben Miller]}]\n")
	for id, want := range map[string][]string{service: {"badge", "laptop"}, successor: {"mouse"}} {
		if got := formKeys(t, p, id); !slices.Equal(got, want) {
			t.Errorf("%s offers %v, want %v", stateWithID(p, id).Text("title"), got, want)
		}
	}
	request := asked[ticketapi.TicketView](t, p, "POST", "/forms/badge/request", facts{"service": service, "answers": facts{"why": "New"}})
	until(t, p, func() bool {
		return stateWithID(p, request.ID).Text("status") == "awaiting_approval" && p.site.store.PendingCount() == 0
	})
	if got := fmt.Sprint(stateWithID(p, request.ID).Refs("deciders")); got != "["+ben+"]" {
		t.Errorf("the approvers are %s, want %s", got, ben)
	}
}

func TestRulesMacrosTemplatesAgreementsAndBlackoutsSurviveRenames(t *testing.T) {
	t.Parallel()
	p, now := dated(t)
	team, service := made(t, p, "team", facts{"title": "Network"}), made(t, p, "service", facts{"title": "Wireless"})
	router := made(t, p, "asset", facts{"title": "rt-1", "class": "server"})
	agreed(t, p)
	for file, text := range map[string]string{
		"automation/route.yaml":       "label: Route\nwhen: [created]\nif: {service: [Wireless]}\nthen:\n  fields: {team: Network}\n",
		"macros/escalate.yaml":        "label: Escalate\nthen:\n  fields: {team: Network}\n",
		"replies/passed-on.yaml":      "label: Passed on\ntext: Passed on.\nfields: {team: Network}\n",
		"levels/standard.yaml":        "agreements: [{team: Network, within: 3 hours}]\n",
		"changes/periods/freeze.yaml": "label: Freeze\nblackout: true\nassets: [rt-1]\ntimes: [{from: 2030-01-02, to: 2030-01-03}]\n",
		"templates/kinds/ap.yaml": "label: Access point\nkind: incident\n" +
			"fields: {service: Wireless}\ntasks: [{title: Mount, team: Network}]\n",
	} {
		writeConfig(t, p, file, text)
	}
	now.pass(time.Minute)
	for id, name := range map[string]string{team: "Connectivity", service: "Wi-Fi", router: "core-1"} {
		setOn(t, p, id, "title", name)
	}
	now.pass(time.Minute)
	otherTeam, otherRouter := made(t, p, "team", facts{"title": "Network"}), made(t, p, "asset", facts{"title": "rt-1", "class": "server"})
	agreed(t, p)
	p.site.feed.catchUp(t.Context())

	for _, request := range []facts{{"macro": "escalate"}, {"reply": "passed-on"}} {
		id := incidentWith(t, p, facts{})
		request["records"] = []string{id}
		if done := together(t, p, "/records/changes", request); stateWithID(p, id).Ref("team").String() != team {
			t.Fatalf("%v did not reach the renamed team: %+v", request, done)
		}
	}
	template, err := p.Services().Templated("incident", "ap")
	if err != nil {
		t.Fatal(err)
	}
	fields := facts{"title": "No signal", "caller_name": "Eva", "channel": "phone", "service": template.Fields["service"].AsRef()}
	id := asked[api.RecordView](t, p, "POST", "/records/incident", facts{"template": "ap", "fields": fields}).ID
	until(t, p, func() bool { return stateWithID(p, id).Ref("team").String() == team })
	p.site.feed.catchUp(t.Context())
	if tasks := p.site.desk.Shelf().All("task", nil); len(tasks) != 1 || tasks[0].Ref("team").String() != team {
		t.Errorf("the template's task is not with the renamed team")
	}
	for ticket, want := range map[string]bool{id: true, incidentWith(t, p, facts{"team": otherTeam}): false} {
		clocks := shownBy[ticketapi.TicketView](t, p, "/tickets/"+ticket).Clocks
		at := slices.IndexFunc(clocks, func(c ticketapi.Clock) bool { return c.Name == "agreement Network" })
		if want != (at >= 0) || want && clocks[at].Label != "Connectivity" {
			t.Errorf("want an agreement: %t; the clocks are %+v", want, clocks)
		}
	}
	freeze := changeservice.WindowsOf(p.site.desk, p.site.tables, p.site.config.Words().Changes())[0]
	if !freeze.Fits(stateWithID(p, router).ID) || freeze.Fits(stateWithID(p, otherRouter).ID) {
		t.Error("the blackout did not stay with the renamed asset")
	}
}
