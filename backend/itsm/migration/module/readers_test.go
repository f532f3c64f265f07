package module_test

import (
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/remote/ticketapi/ticketapitest"
)

func TestAnAPIImportAsksWhoMayReadItsTickets(t *testing.T) {
	s := newSite(t, ticketapitest.Zammad, migration.ModeCopy, 1)
	path, team := "/api-imports/"+s.id+"/requests", s.CreateTeam(t, "HR", s.App)
	s.tool.Change(func() { s.tool.Ticket(1).Assignee = 0 })
	for _, action := range []string{"run", "cut_over"} {
		s.AssertRefused(t, path, apptest.Fields{"action": action}, "who may read")
	}
	s.AssertRefused(t, path, apptest.Fields{"action": "run", "readers": s.id}, "Team")
	if got := s.request("preview"); got.State != "none" || len(s.Desk().Having("incident", nil)) > 0 {
		t.Fatalf("the import is %s without an answer", got.State)
	}

	apptest.Post[any](t, s.App, path, apptest.Fields{"action": "run", "readers": team})
	s.await(func(now status) bool { return now.State == "done" })
	ticket := s.ticket(1)
	created, err := s.Store().Edit(ticket.Created.Edit)
	if err != nil || created.Space.Team().String() != team {
		t.Fatalf("the ticket was not created in the team's space: %+v, %v", created, err)
	}
	s.AssertRefused(t, path, apptest.Fields{"action": "run", "readers": "agents"}, "Restrict tickets to")

	s.Set(t, s.id, "restrict_tickets_to", nil)
	s.WaitCommitted(t)
	if got := s.awaitSchedule(); got.State != "failed" || !strings.Contains(got.Error.String(), "who may read") {
		t.Errorf("without its team, the import is %s (%s)", got.State, got.Error)
	}
	s.AssertRefused(t, path, apptest.Fields{"action": "run"}, "who may read")
	for _, body := range []apptest.Fields{{"action": "run", "readers": "agents"}, {"action": "stop"}, {"action": "run"}} {
		apptest.Post[any](t, s.App, path, body)
	}
	s.await(func(now status) bool { return now.State == "done" })
}
