package module_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/engine/identity"
	routingservice "holdfast/backend/itsm/routing/service"
)

func assertMembers(t *testing.T, p *apptest.App, team string, want ...string) {
	t.Helper()
	var got []string
	for _, m := range apptest.Get[routingservice.TeamAvailability](t, p, "/teams/"+team+"/availability").Members {
		got = append(got, fmt.Sprintf("%s|%d|%s|%s", m.Person.Title, m.OpenTickets, m.Availability, m.AbsentUntil))
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		t.Errorf("the members are %q, want %q", got, want)
	}
}

func isNobodyAvailable(t *testing.T, p *apptest.App, ticket string) bool {
	return apptest.Get[routingservice.TicketAvailability](t, p, "/tickets/"+ticket+"/availability").NobodyAvailable
}

func TestAvailabilityExplainsWhomAssignmentSkips(t *testing.T) {
	p := apptest.New(t)
	team := p.Create(t, "team", apptest.Fields{"title": "Desk", identity.FieldAssignmentMethod: identity.AssignByLoad})
	lastDay := p.Clock.Now().UTC().AddDate(0, 0, 1).Format(time.DateOnly)
	p.Edit(t, newAgent(t, p, "Ben", team), absence(p, 1))
	p.Set(t, newAgent(t, p, "Cem", team), "active", false)
	p.Create(t, "person", apptest.Fields{"title": "Eva", "team": team, "roles": []string{"requester"}})
	waiting := p.CreateIncident(t, apptest.Fields{"team": team})
	manual := p.CreateIncident(t, apptest.Fields{"team": p.Create(t, "team", apptest.Fields{"title": "Manual"})})
	p.Settle(t)
	assertMembers(t, p, team, "Ben|0|absent|"+lastDay, "Cem|0|inactive|", "Eva|0|no_agent_role|")
	if assigneeOf(t, p, waiting) != "" || !isNobodyAvailable(t, p, waiting) || isNobodyAvailable(t, p, manual) {
		t.Error("only the ticket of the automatic team must wait for somebody")
	}
	p.Clock.AdvanceDays(3)
	if isNobodyAvailable(t, p, waiting) || assigneeOf(t, p, waiting) != "Ben" {
		t.Error("Ben is not available after his absence")
	}
	p.Settle(t)
	assertMembers(t, p, team, "Ben|1|available|", "Cem|0|inactive|", "Eva|0|no_agent_role|")
}

func TestAvailabilityRespectsRestrictions(t *testing.T) {
	p := apptest.New(t)
	team := p.Create(t, "team", apptest.Fields{"title": "Desk", identity.FieldAssignmentMethod: identity.AssignByLoad})
	hr := p.CreateTeam(t, "HR", p)
	outsider := p.InBrowser(newAgent(t, p, "Ben", team))
	p.CreateIncident(t, apptest.Fields{"restricted_to": hr, "assignee": p.Actor().Person.String()})
	waiting := p.CreateIncident(t, apptest.Fields{"restricted_to": hr, "team": team})
	p.Settle(t)
	name := p.Desk().NameOf(p.Actor().Person)
	assertMembers(t, p, hr, name+"|1|available|")
	assertMembers(t, outsider, hr, name+"|0|available|")
	if !isNobodyAvailable(t, p, waiting) {
		t.Error("a member who may not read the ticket counts as available")
	}
	apptest.AssertOmits(t, outsider.Request(t, "GET", "/tickets/"+waiting+"/availability", nil).Body.String(), "nobodyAvailable")
}
