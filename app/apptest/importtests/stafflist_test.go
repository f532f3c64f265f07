package importtests_test

import (
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
)

func TestOnlyAListOfPeopleIsSharedWithOtherSites(t *testing.T) {
	const staff = "Name,Email,Login,Manager,Team,Job title\n" +
		"Bo Holt,bo@example.org,bholt,Eva Roth,Sales,Clerk\nEva Roth,eva@example.org,eroth,,Sales,Director\n"
	p := apptest.New(t)
	first := importSettled(t, p, "person", staff)
	apptest.Post[any](t, p, "/imports/"+first.ID+"/undo", nil)
	p.Settle(t)
	importSettled(t, p, "person", staff)
	importSettled(t, p, "incident", "Title,Caller,Team\nVPN drops,bo@example.org,Sales\nNo sound,Ida Berg,Printing\n")
	importSettled(t, p, "person", strings.Replace(staff, "Clerk", "Buyer", 1))

	own := record.SiteSpace(p.Actor().Site)
	want := map[string]record.Space{
		"Bo Holt": record.Organisation, "Eva Roth": record.Organisation, "Sales": record.Organisation, "Ida Berg": own, "Printing": own,
	}
	for _, kind := range []string{"person", "team"} {
		for _, state := range p.Desk().Records().Find(kind, nil) {
			if name := state.Text("title"); state.ID != p.Actor().Person && state.Space != want[name] {
				t.Errorf("%s is in %s, want %q", name, state.Space, want[name])
			} else {
				delete(want, name)
			}
		}
	}
	if len(want) > 0 {
		t.Errorf("these are missing: %v", want)
	}
	apptest.AssertContains(t, p.Body(t, "/records?kind=person&view=all&columns=job_title"), "Buyer")
	expectNoConflicts(t, p)
}

func TestTicketsKeepTheStaffThatWereImportedWithThemOffline(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	ana.Promote(t, ben)
	ben.GoOffline(t)
	for _, table := range []string{
		"Name,Email,Login,Team\nBo Holt,bo@example.org,bholt,Sales\n",
		"Number,Short description,Caller,Assigned to,Assignment group\nINC001,VPN drops,bo@example.org,bholt,Sales\n",
	} {
		path := "/imports/" + ben.PlanImport(t, table).ID
		apptest.Post[any](t, ben, path+"/run", nil)
		ben.WaitForText(t, path, `"state":"done"`)
	}
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	ana.Settle(t)
	ticket, bo := activeTitled(t, ana, "VPN drops"), activeTitled(t, ana, "Bo Holt")
	if ticket.Ref("caller") != bo.ID || ticket.Ref("assignee") != bo.ID || ticket.Ref("team") != activeTitled(t, ana, "Sales").ID {
		t.Errorf("the ticket has lost its people: %v", ticket.Fields)
	}
	expectNoConflicts(t, ana)
}
