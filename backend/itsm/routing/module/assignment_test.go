package module_test

import (
	"slices"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/routing/service"
	"holdfast/backend/site"
)

// newAgent creates a technician in a team and returns their id.
func newAgent(t *testing.T, p *apptest.App, name, team string) string {
	return p.Create(t, "person", apptest.Fields{"title": name, "team": team, "roles": []string{"technician"}})
}

// assigneeOf runs the job and returns the name of a ticket's assignee, or "".
func assigneeOf(t *testing.T, p *apptest.App, id string) string {
	p.RunJobs(t, service.AssignmentJob)
	return p.Desk().NameOf(p.Record(t, id).Ref("assignee"))
}

// absence returns the operation that enters an absence from yesterday until a number of days from now, which covers today in any zone.
func absence(p *apptest.App, days int) apptest.Fields {
	today := p.Clock.Now().UTC()
	period := today.AddDate(0, 0, -1).Format(time.DateOnly) + "/" + today.AddDate(0, 0, days).Format(time.DateOnly)
	return apptest.Fields{"op": "add", "field": identity.FieldAbsences, "value": period}
}

func TestRoundRobinTakesTurnsAmongAvailableAgents(t *testing.T) {
	p := apptest.New(t)
	team := p.Create(t, "team", apptest.Fields{"title": "Network"})
	newAgent(t, p, "Ben", team)
	newAgent(t, p, "Cem", team)
	p.Edit(t, newAgent(t, p, "Absent", team), absence(p, 2))
	p.Set(t, newAgent(t, p, "Left", team), "active", false)
	p.Create(t, "person", apptest.Fields{"title": "No agent", "team": team, "roles": []string{"requester"}})
	backlog := p.CreateIncident(t, apptest.Fields{"team": team})
	p.Set(t, team, identity.FieldAssignmentMethod, identity.AssignRoundRobin)

	var tickets, names []string
	for i := range 5 {
		if tickets = append(tickets, p.CreateIncident(t, apptest.Fields{"team": team})); i == 2 {
			p.RunJobs(t, service.AssignmentJob) // the next run continues the turn
		}
	}
	for _, id := range tickets {
		names = append(names, assigneeOf(t, p, id))
	}
	if want := []string{"Ben", "Cem", "Ben", "Cem", "Ben"}; !slices.Equal(names, want) {
		t.Errorf("assigned to %q, want %q", names, want)
	}
	p.RequireStatus(t, tickets[0], "new")
	apptest.AssertContains(t, p.Body(t, "/records/"+tickets[0]+"/history"), "Round robin in Network: Ben was next in turn.")
	apptest.AssertContains(t, p.Body(t, "/people?q=Absent"), `"absentUntil":"`)

	p.Comment(t, backlog, "notes", "Still open")
	p.Set(t, tickets[0], "assignee", nil)
	if old, removed := assigneeOf(t, p, backlog), assigneeOf(t, p, tickets[0]); old != "" || removed != "" {
		t.Errorf("an earlier ticket went to %q, and one that a person had unassigned to %q", old, removed)
	}
}

func TestLoadBalancingWaitsForAbsencesAndFollowsTheTeam(t *testing.T) {
	p := apptest.New(t)
	desk := p.Create(t, "team", apptest.Fields{"title": "Desk", identity.FieldAssignmentMethod: identity.AssignByLoad})
	servers := p.Create(t, "team", apptest.Fields{"title": "Servers", identity.FieldAssignmentMethod: identity.AssignByLoad})
	ben := newAgent(t, p, "Ben", desk)
	newAgent(t, p, "Cem", desk)
	p.Edit(t, newAgent(t, p, "Dora", servers), absence(p, 1))
	for range 2 {
		p.CreateIncident(t, apptest.Fields{"assignee": ben})
	}
	first, second := p.CreateIncident(t, apptest.Fields{"team": desk}), p.CreateIncident(t, apptest.Fields{"team": desk})
	waiting := p.CreateIncident(t, apptest.Fields{"team": servers})
	got := []string{assigneeOf(t, p, first), assigneeOf(t, p, second), assigneeOf(t, p, waiting)}
	if !slices.Equal(got, []string{"Cem", "Cem", ""}) {
		t.Errorf("assigned to %q", got)
	}
	p.Clock.AdvanceDays(3)
	p.Set(t, first, "team", servers)
	if got := []string{assigneeOf(t, p, first), assigneeOf(t, p, waiting)}; !slices.Equal(got, []string{"Dora", "Dora"}) {
		t.Errorf("after the absence, assigned to %q", got)
	}
}

func TestAnIncidentThatPagesIsLeftToOnCall(t *testing.T) {
	p := apptest.New(t)
	team := p.Create(t, "team", apptest.Fields{"title": "Desk", identity.FieldAssignmentMethod: identity.AssignRoundRobin})
	p.Create(t, "rota", apptest.Fields{
		"title": "Nights", "members": []string{newAgent(t, p, "Ben", team)}, "first_hand_over": p.Clock.Now().Add(-time.Hour),
		"zone": "UTC",
	})
	p.Settle(t)
	critical := p.CreateIncident(t, apptest.Fields{"team": team, "impact": "1", "urgency": "1"})
	ordinary := p.CreateIncident(t, apptest.Fields{"team": team})
	if paged, other := assigneeOf(t, p, critical), assigneeOf(t, p, ordinary); paged != "" || other != "Ben" {
		t.Errorf("the critical incident went to %q, and the other to %q", paged, other)
	}
}

func TestAnOfflineChoiceReplacesTheAutomaticAssignee(t *testing.T) {
	ana, ben, cem := apptest.NewOffice(t)
	team := ana.CreateTeam(t, "Desk", cem)
	taken, chosen := ana.CreateIncident(t, nil), ana.CreateIncident(t, nil)
	ana.Set(t, team, identity.FieldAssignmentMethod, identity.AssignRoundRobin)
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	apptest.Post[any](t, ben, "/tickets/"+taken+"/take", apptest.Fields{"expectedAssignee": nil})
	ben.Edit(t, chosen, apptest.Fields{"op": "set", "field": "assignee", "value": ben.Actor().Person.String()})
	ana.Clock.Advance(time.Minute)
	for _, id := range []string{taken, chosen} {
		if ana.Set(t, id, "team", team); assigneeOf(t, ana, id) != "Cem" {
			t.Fatal("the ticket was not assigned automatically")
		}
	}
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	for _, id := range []string{taken, chosen} {
		if got := assigneeOf(t, ana, id); got != "Ben" || len(ana.Record(t, id).Fields["assignee"].Values) != 1 {
			t.Errorf("assigned to %q, with the values %v", got, ana.Record(t, id).Fields["assignee"].Values)
		}
		ana.RequireStatus(t, id, "assigned")
	}
	apptest.AssertContains(t, ben.Body(t, "/conflicts"), `"total":0`)
}

func TestAnOfflineStartReplacesAnAutomaticAssigneeWhoHasNotAccepted(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	team := ana.CreateTeam(t, "Desk", ana)
	untouched, accepted := ana.CreateIncident(t, nil), ana.CreateIncident(t, nil)
	ana.Set(t, team, identity.FieldAssignmentMethod, identity.AssignRoundRobin)
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	ana.Clock.Advance(time.Minute)
	for _, id := range []string{untouched, accepted} {
		apptest.Post[any](t, ben, "/tickets/"+id+"/start?assignOnStart=true", nil)
		ana.Set(t, id, "team", team)
		ana.RunJobs(t, service.AssignmentJob)
		apptest.AssertContains(t, ana.Body(t, "/tickets/"+id), `"canAccept":true`)
	}
	apptest.Post[any](t, ana, "/tickets/"+accepted+"/start", nil)
	ana.WaitCommitted(t)
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	for id, want := range map[string]string{untouched: "Ben", accepted: ana.Desk().NameOf(ana.Actor().Person)} {
		if got := assigneeOf(t, ana, id); got != want {
			t.Errorf("assigned to %q, want %q", got, want)
		}
	}
	apptest.AssertContains(t, ben.Body(t, "/conflicts"), `"total":0`)
}

func TestRestrictedTicketsGoOnlyToReadersAndSuggestNothingToOthers(t *testing.T) {
	ana, ben, cem := apptest.NewOffice(t)
	desk, hr := ana.CreateTeam(t, "Desk", ben, cem), ana.CreateTeam(t, "HR", ana, cem)
	ana.Set(t, desk, identity.FieldAssignmentMethod, identity.AssignRoundRobin)
	for range 2 {
		id := ana.CreateIncident(t, apptest.Fields{"title": "Payslip is wrong", "team": desk, "restricted_to": hr, "category": "other"})
		if got := assigneeOf(t, ana, id); got != "Cem" {
			t.Errorf("assigned to %q", got)
		}
	}
	const path = "/ticket-suggestions?text=wrong+payslip"
	ana.WaitForText(t, path, `"display":"Desk"`)
	apptest.AssertContains(t, ana.InBrowser(ben.Actor().Person.String()).Body(t, path), `"suggestions":[]`)
}

func TestAbsencesAreCheckedAndNeedAPermission(t *testing.T) {
	p := apptest.New(t)
	team := p.Create(t, "team", apptest.Fields{"title": "Desk"})
	ben, cem := newAgent(t, p, "Ben", team), newAgent(t, p, "Cem", team)
	eva := p.Create(t, "person", apptest.Fields{"title": "Eva", "roles": []string{"requester"}})
	p.Settle(t)
	p.As(ben).CommitEdit(t, cem, absence(p, 1))
	p.As(eva).CommitEdit(t, eva, absence(p, 1))
	for _, id := range []string{cem, eva} {
		if got := identity.AbsencesOf(p.CommittedRecord(t, id)); len(got) != 1 {
			t.Errorf("the absences are %v", got)
		}
	}
	p.As(eva).AssertRefused(t, "/records/"+ben+"/changes", apptest.EditBody(absence(p, 1)), "forbidden")
	backwards := apptest.Fields{"op": "add", "field": identity.FieldAbsences, "value": "2027-07-16/2027-07-05"}
	p.AssertRefused(t, "/records/"+ben+"/changes", apptest.EditBody(backwards), "An absence needs a first day")
}

func TestAssigningOrAnsweringStartsWorkOnlyOnRequest(t *testing.T) {
	p := apptest.New(t)
	assign := apptest.Fields{"op": "set", "field": "assignee", "value": p.Actor().Person.String()}
	entry := func(field string) apptest.Fields {
		return apptest.Fields{"op": "append", "field": field, "value": apptest.Fields{"text": "On my way"}}
	}
	for _, c := range []struct {
		change    apptest.Fields
		startWork bool
		want      string
	}{{assign, true, "in_progress"}, {entry("replies"), true, "in_progress"}, {entry("notes"), true, "new"}, {assign, false, "new"}} {
		id := p.CreateIncident(t, nil)
		apptest.Post[any](t, p, "/records/"+id+"/changes", apptest.Fields{"changes": []apptest.Fields{c.change}, "startWork": c.startWork})
		p.WaitCommitted(t)
		p.RequireStatus(t, id, c.want)
	}

	team := p.Create(t, "team", apptest.Fields{"title": "Desk"})
	without, with := p.CreateIncident(t, nil), p.CreateIncident(t, apptest.Fields{"team": team})
	result := apptest.Post[site.BulkEditResult](t, p, "/records/changes", apptest.Fields{
		"records": []string{without, with}, "changes": []apptest.Fields{assign}, "startWork": true,
	})
	p.WaitCommitted(t)
	p.RequireStatus(t, without, "in_progress")
	p.RequireStatus(t, with, "assigned")
	apptest.Post[any](t, p, "/records/changes/undo", apptest.Fields{"edits": result.Edits})
	p.WaitCommitted(t)
	p.RequireStatus(t, without, "new")
	p.RequireStatus(t, with, "new")
}
