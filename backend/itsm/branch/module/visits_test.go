package module_test

import (
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/itsm/branch/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site/phone"
)

func (c company) technician(t *testing.T, name string) string {
	t.Helper()
	id := c.Create(t, "person", apptest.Fields{"title": name, "site": "LYO", "roles": []any{"technician"}})
	c.Settle(t)
	return id
}

func TestAPhoneCarriesASitesUnrestrictedWork(t *testing.T) {
	c := newCompany(t, "2027-03-01T09:00:00Z")
	c.Edit(t, c.sites["BER"], apptest.Fields{"op": "text", "field": "access_notes", "value": "Ring **twice**", "base": ""})
	c.Edit(t, c.sites["BER"], apptest.Fields{"op": "add", "field": "local_contacts", "value": c.people["BER"]})
	open, ben, cem := c.report(t, "BER"), c.OnPhone(c.technician(t, "Ben")), c.OnPhone(c.technician(t, "Cem"))
	c.report(t, "LYO")
	c.createAt(t, "BER", "incident", apptest.Fields{
		"title": "Payroll", "caller_name": "Eva", "channel": "phone", "restricted_to": c.CreateTeam(t, "HR", c.App),
	})
	data := apptest.PhoneData[service.PhoneSite](t, ben, "site?key=BER")
	if len(data.Tickets) != 1 || data.Tickets[0].Job.ID != open || len(data.Workflows[0]) == 0 || len(data.Contacts) != 1 ||
		len(data.People) == 0 || data.People[0].Name != "Employee BER" {
		t.Fatalf("the phone carries %+v", data)
	}
	apptest.AssertContains(t, data.AccessNotes, "<strong>twice</strong>")
	if other := apptest.PhoneData[service.PhoneSite](t, c.OnPhone(c.people["BER"]), "site?key=BER"); other.AccessNotes != "" ||
		len(other.Tickets) > 0 {
		t.Errorf("a requester's phone carries %+v", other)
	}
	apptest.AssertOmits(t, c.PDFText(t, "/records/"+c.sites["BER"]+"/paper", "site-sheet"), "Payroll")

	first, second := ben.NewAction("take", open, apptest.Fields{}), cem.NewAction("take", open, apptest.Fields{})
	if a, b := ben.Send(t, first), cem.Send(t, second); a.State != phone.Committed || b.State != phone.Parked {
		t.Errorf("two people took one ticket: %+v, %+v", a, b)
	}
}

func TestAPhoneChecksAnAssetOutWithASignature(t *testing.T) {
	c := newCompany(t, "2027-03-01T09:00:00Z")
	laptop := c.createAt(t, "BER", "asset", apptest.Fields{"class": "laptop", "name": "Laptop"})
	handset, receipt := c.OnPhone(c.technician(t, "Ben")), uuid.NewString()
	out := handset.NewAction("hand-over", receipt, apptest.Fields{
		"direction": "out", "asset": laptop, "person": c.people["BER"], "signer": "Eva", "until": "2027-04-01",
		"file": apptest.PhoneFile("signature.png", "image/png", apptest.PNG(t)),
	})
	handset.Upload(t, out, apptest.PNG(t))
	for range 2 {
		if result := handset.Send(t, out); result.State != phone.Committed {
			t.Fatalf("the check-out is %+v", result)
		}
	}
	saved := c.Record(t, receipt)
	if files := attachment.Of(saved); len(files) != 1 || files[0].Signer != "Eva" || saved.Space.Site() != "BER" ||
		c.Record(t, laptop).Ref("user").String() != c.people["BER"] {
		t.Errorf("the receipt is %s", c.Body(t, "/records/"+receipt))
	}
	stale := handset.NewAction("hand-over", uuid.NewString(), apptest.Fields{
		"direction": "out", "asset": laptop, "person": c.people["LYO"], "signer": "Luc",
	})
	handset.AssertRefused(t, stale.Path(), stale, "Employee BER")
	handset.Do(t, "hand-over", uuid.NewString(), apptest.Fields{
		"direction": "back", "asset": laptop, "person": c.people["BER"], "holder": c.people["BER"], "signer": "Eva",
	})
	c.RequireStatus(t, laptop, "in_stock")
}

func TestAWeekGroupsUnplannedWorkBySiteAndVisitsHaveAFeed(t *testing.T) {
	c := newCompany(t, "2027-03-01T09:00:00Z")
	ben, planned := c.technician(t, "Ben"), c.report(t, "BER")
	c.report(t, "BER")
	c.report(t, "BER")
	c.report(t, "NYC")
	c.Set(t, planned, "assignee", ben)
	c.Set(t, planned, "visit_start", "2027-03-04T09:00:00Z")
	c.Settle(t)
	board := apptest.Get[ticketservice.DispatchBoard](t, c.App, "/dispatch?day=2027-03-01&days=7")
	if len(board.Sites) != 2 || board.Sites[0].Name != "Berlin" || board.Sites[0].JobsTotal != 2 || board.Sites[1].JobsTotal != 1 {
		t.Errorf("the unplanned work is %+v", board.Sites)
	}
	if narrowed := apptest.Get[ticketservice.DispatchBoard](t, c.App, "/dispatch?site=NYC"); narrowed.UnplannedTotal != 1 {
		t.Errorf("New York has %d unplanned jobs", narrowed.UnplannedTotal)
	}
	apptest.AssertContains(t, c.Body(t, "/visits.ics?technician="+ben), "DTSTART:20270304T090000Z", "Berlin")
	apptest.AssertOmits(t, c.Body(t, "/visits.ics"), "VEVENT")
	home := apptest.Get[service.SiteHome](t, c.App, "/sites/"+c.sites["BER"]+"/home")
	if home.State.Open != 3 || home.State.Unassigned != 2 || len(home.Tickets) != 3 || len(home.Visits) != 1 {
		t.Errorf("Berlin's page has %+v", home)
	}
}
