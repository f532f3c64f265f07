package module_test

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/record"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/task"
	"holdfast/backend/site"
)

func convert(t *testing.T, p *apptest.App, id, kind string) string {
	t.Helper()
	return apptest.Post[site.RecordSummary](t, p, "/tickets/"+id+"/convert", apptest.Fields{"kind": kind}).ID
}

func reconnect(t *testing.T, leader *apptest.App, laptops ...*apptest.App) {
	t.Helper()
	for _, laptop := range laptops {
		laptop.GoOnline(t)
		laptop.WaitCommitted(t)
	}
	leader.Settle(t)
}

func disconnect(t *testing.T, leader *apptest.App, laptops ...*apptest.App) {
	t.Helper()
	leader.WaitCommitted(t)
	for _, laptop := range laptops {
		laptop.CatchUpWith(t, leader)
		laptop.GoOffline(t)
	}
	leader.Clock.Advance(time.Minute)
}

func TestAConvertedTicketKeepsItsConversationLinksAndBreach(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	first, other := p.CreateIncident(t, apptest.Fields{"description": "A second screen"}), p.CreateIncident(t, nil)
	apptest.Post[any](t, p, "/records/"+other+"/links", apptest.Fields{"as": "relates_to", "to": first})
	p.Comment(t, first, "notes", "In stock")
	p.Clock.AdvanceDays(40)
	p.Settle(t)
	p.RunJobs(t)
	p.Settle(t)
	created, id := ticketView(t, p, uuid.MustParse(first)).CreatedAt, first
	for n, kind := range []string{"request", "incident"} {
		former := id
		id = convert(t, p, id, kind)
		p.Settle(t)
		page := ticketView(t, p, uuid.MustParse(id))
		if page.Kind != kind || !slices.Equal(conversationTexts(page), []string{"In stock"}) || len(page.ConvertedFrom) != n+1 ||
			len(page.Merged) > 0 || !page.CreatedAt.Equal(created) || p.Record(t, id).Text("description") != "A second screen" {
			t.Fatalf("as %s: %+v", kind, page)
		}
		if row, _ := p.Tables().Row(uuid.MustParse(id)); !row.Created.Time().Equal(created) {
			t.Errorf("lists say that it was created at %v", row.Created.Time())
		}
		if resolutionClock(t, p, uuid.MustParse(id)).State != "breached" || len(recordedBreaches(t, p, uuid.MustParse(id))) == 0 {
			t.Errorf("as %s, the breach is gone", kind)
		}
		for from, to := range map[string]string{id: other, other: id} {
			if links, _ := p.Desk().Links(p.Record(t, from)); len(links) != 1 || links[0].To.String() != to {
				t.Errorf("the links are %v, want one to %s", links, to)
			}
		}
		for one, counts := range map[string]bool{former: false, id: true} {
			history := func() ([]record.Change, error) { return p.Store().History(t.Context(), uuid.MustParse(one)) }
			fact, err := p.Desk().FactReader().Fact(p.Record(t, one), history, p.Clock.Now())
			if err != nil || (fact.EventMask != 0) != counts || fact.EventMask&(1<<metrics.Cancelled) != 0 {
				t.Errorf("counts is %v, but reports get %+v, %v", counts, fact, err)
			}
		}
	}
	if old := ticketView(t, p, uuid.MustParse(first)); !old.Converted || old.MergedInto.ID != id || convert(t, p, first, "incident") != id {
		t.Errorf("the first number leads to %+v", old.MergedInto)
	}
	apptest.AssertContains(t, p.Body(t, "/tickets?view=all"), `"statusLabel":"Converted"`)
	if p.Merge(t, uuid.MustParse(first), nil).Changed != 0 {
		t.Error("the conversion was undone like a merge")
	}
	erasing := erasure.Request{Field: "description", Why: "Private"}
	if _, err := erasure.Erase(t.Context(), p.Desk(), p.Actor(), uuid.MustParse(id), erasing); err != nil {
		t.Fatal(err)
	}
	p.WaitForField(t, first, "description", record.Removed)
}

func TestListsKeepConvertedAndMergedTicketsApart(t *testing.T) {
	p := apptest.New(t)
	former, merged := p.CreateIncident(t, apptest.Fields{}), p.CreateIncident(t, apptest.Fields{})
	p.CommitEdit(t, merged, apptest.Fields{"op": "set", "field": "merged_into", "value": p.CreateIncident(t, apptest.Fields{})})
	convert(t, p, former, "request")
	p.Settle(t)
	for status, want := range map[string]string{"converted": former, "merged": merged} {
		rows := apptest.Get[struct{ Rows []struct{ ID, Status string } }](t, p, "/tickets?view=all&status="+status).Rows
		if len(rows) != 1 || rows[0].ID != want || rows[0].Status != "new" {
			t.Errorf("the %s tickets are %v, want only %s with its stored status", status, rows, want)
		}
	}
	apptest.AssertContains(t, p.Body(t, "/records?kind=incident&view=all&group=status"), `"key":"converted","label":"Converted"`)
}

func TestConvertingAvoidsNoApproval(t *testing.T) {
	p := apptest.New(t)
	id := p.Create(t, "request", apptest.Fields{"title": "Laptop", "caller_name": "Eva", "channel": "phone"}, "awaiting_approval")
	p.AssertRefused(t, "/tickets/"+id+"/convert", apptest.Fields{"kind": "incident"}, "needs approval")
	incident := p.CreateIncident(t, nil)
	p.AssertRefused(t, "/tickets/"+incident+"/convert",
		apptest.Fields{"kind": "request", "fields": apptest.Fields{"status": "approved"}}, "not a custom field")
	forged := record.Mutation{Op: record.OpSet, Field: "converted", Value: record.Flag(true)}
	intent := desk.Intent{Record: uuid.MustParse(id), Mutations: []record.Mutation{forged}}
	if _, err := p.Desk().Edit(t.Context(), p.Actor(), intent); err == nil {
		t.Error("a ticket was marked as converted by an ordinary edit")
	}
}

func TestConvertingOfflineKeepsEverybodysWork(t *testing.T) {
	p, ben, cem := apptest.NewOffice(t)
	team := p.CreateTeam(t, "HR", p, ben, cem)
	for _, order := range [][]*apptest.App{{ben, cem}, {cem, ben}} {
		edited, twice := p.CreateIncident(t, nil), p.CreateIncident(t, apptest.Fields{"restricted_to": team})
		ben.WaitForStatus(t, twice, "new")
		cem.WaitForStatus(t, twice, "new")
		disconnect(t, p, ben, cem)
		request, shared := convert(t, ben, edited, "request"), convert(t, ben, twice, "request")
		cem.Rename(t, uuid.MustParse(edited), "Screen")
		cem.Rename(t, uuid.MustParse(edited), "Second screen")
		cem.Comment(t, edited, "notes", "Called her")
		cem.Transition(t, edited, "in_progress")
		cem.Rename(t, uuid.MustParse(convert(t, cem, twice, "request")), "Payslip")
		reconnect(t, p, order...)
		if page := ticketView(t, p, uuid.MustParse(request)); page.Title != "Second screen" || len(page.Conversation) != 1 {
			t.Errorf("the request is %q and says %q", page.Title, conversationTexts(page))
		}
		if state := p.Record(t, shared); state.Text("title") != "Payslip" || state.Space.Team().String() != team {
			t.Errorf("the restricted request is %q in %s", state.Text("title"), state.Space)
		}
		apptest.AssertOmits(t, p.Body(t, "/conflicts"), edited, twice, request, shared)
	}
}

func TestAConversionAndADecisionMakeOneConflictThatCanBeApplied(t *testing.T) {
	p, ben, cem := apptest.NewOffice(t)
	for status, order := range map[string][]*apptest.App{"cancelled": {ben, cem}, "on_hold": {cem, ben}} {
		id := p.CreateIncident(t, nil)
		disconnect(t, p, ben, cem)
		request := convert(t, ben, id, "request")
		reason := map[string]string{"cancelled": "cancel_reason", "on_hold": "hold_reason"}[status]
		cem.Edit(t, id, apptest.Fields{"op": "transition", "to": status, "with": apptest.Fields{reason: "Away"}})
		second := order[1].Store().PendingOf(uuid.MustParse(id))
		reconnect(t, p, order...)
		if parked := ticketView(t, p, uuid.MustParse(id)).Parked; len(parked) != 1 {
			t.Fatalf("%s: the conflicts are %+v", status, parked)
		}
		if _, err := offline.Retry(t.Context(), p.Desk(), p.Actor(), second); err != nil {
			t.Fatal(err)
		}
		p.Settle(t)
		if page := ticketView(t, p, uuid.MustParse(id)); !page.Converted || len(page.Parked) > 0 {
			t.Errorf("%s: converted is %v, with the conflicts %+v", status, page.Converted, page.Parked)
		}
		if status == "cancelled" {
			p.RequireStatus(t, request, status)
		}
	}
}

func TestARestrictionThatMeetsAConversionLeavesNoOpenCopy(t *testing.T) {
	p, ben, cem := apptest.NewOffice(t)
	team := p.CreateTeam(t, "HR", p, ben, cem)
	for _, order := range [][]*apptest.App{{ben, cem}, {cem, ben}} {
		id := p.CreateIncident(t, nil)
		disconnect(t, p, ben, cem)
		request := convert(t, ben, id, "request")
		cem.Edit(t, id, apptest.Fields{"op": "set", "field": "restricted_to", "value": team})
		reconnect(t, p, order...)
		waittest.True(t, "the request to be restricted, or the conversion to be a conflict", func() bool {
			if state := p.Desk().Records().Get(uuid.MustParse(request)); state != nil && !state.IsPlaceholder() {
				return state.Space.IsRestricted()
			}
			return p.Record(t, id).Space.IsRestricted() && len(ticketView(t, p, uuid.MustParse(id)).Parked) == 1
		})
	}
}

func TestOnlyAnApprovalThatIsAskedForHoldsUpAConversion(t *testing.T) {
	p := apptest.New(t)
	team, service := p.CreateTeam(t, "Desk", p), p.CreateLiveService(t, "Payroll")
	p.Set(t, service, "request_approval", "manager")
	started := func(fields apptest.Fields) string {
		fields["team"], fields["assignee"] = team, p.Actor().Person.String()
		id := p.CreateIncident(t, fields)
		p.Transition(t, id, "in_progress")
		id = convert(t, p, id, "request")
		p.Settle(t)
		return id
	}
	ordinary, asked, guarded := started(apptest.Fields{}), started(apptest.Fields{}), started(apptest.Fields{"service": service})
	p.RequireStatus(t, ordinary, "in_fulfilment")
	convert(t, p, ordinary, "incident")
	p.Transition(t, asked, "awaiting_approval")
	for _, id := range []string{asked, guarded} {
		p.AssertRefused(t, "/tickets/"+id+"/convert", apptest.Fields{"kind": "incident"}, "needs approval")
	}
}

func TestAnOfflineConversionDropsNoRequestForApproval(t *testing.T) {
	p, ben, cem := apptest.NewOffice(t)
	for _, order := range [][]*apptest.App{{ben, cem}, {cem, ben}} {
		id := p.Create(t, "request", apptest.Fields{"title": "Laptop", "caller_name": "Eva", "channel": "phone"})
		disconnect(t, p, ben, cem)
		convert(t, ben, id, "incident")
		cem.Transition(t, id, "awaiting_approval")
		reconnect(t, p, order...)
		if page := ticketView(t, p, uuid.MustParse(id)); len(page.Parked) != 1 || page.Converted != (order[0] == ben) {
			t.Errorf("converted is %v, with the conflicts %+v", page.Converted, page.Parked)
		}
	}
}

func TestAConversionChangesNothingInTheInbox(t *testing.T) {
	p := apptest.New(t)
	agent := p.Create(t, "person", apptest.Fields{"title": "Ben", "roles": []string{"technician"}})
	p.WaitCommitted(t)
	p.Clock.Advance(time.Minute)
	ben, id := p.InBrowser(agent), p.CreateIncident(t, apptest.Fields{"assignee": agent})
	p.Comment(t, id, "notes", "Please call her")
	only := func() peopleservice.InboxItem {
		p.Settle(t)
		items := apptest.Get[peopleservice.Inbox](t, ben, "/inbox").Items
		if len(items) != 1 || items[0].Record.ID != id {
			t.Fatalf("the inbox has %+v", items)
		}
		items[0].Record = site.Ref{}
		return items[0]
	}
	for n, as := range []string{"open", "read", "snoozed", "unread"} {
		apptest.Post[any](t, ben, "/inbox/marks", peopleservice.InboxMarks{
			As: as, Until: p.Clock.Now().Add(time.Hour), Records: []peopleservice.MarkedRecord{{ID: id, Events: only().Events}},
		})
		before := only()
		id = convert(t, p, id, []string{"request", "incident"}[n%2])
		if after := only(); !reflect.DeepEqual(before, after) {
			t.Errorf("marked as %s, %+v became %+v", as, before, after)
		}
	}
}

func TestAForwardHasTheFilesFromBeforeAConversionOrMerge(t *testing.T) {
	p := apptest.New(t)
	first, merged := p.CreateIncident(t, nil), p.CreateIncident(t, nil)
	files := []string{
		p.AttachItem(t, first, "a.txt", "text/plain", []byte("a")), p.AttachItem(t, merged, "b.txt", "text/plain", []byte("b")),
	}
	id := convert(t, p, first, "request")
	p.Merge(t, uuid.MustParse(merged), id)
	p.Settle(t)
	apptest.AssertContains(t, p.Body(t, "/records/"+id+"/attachments"), files...)
	for n := range 2 {
		apptest.Post[any](t, p, "/tickets/"+id+"/emails", apptest.Fields{
			"text": "See the files", "files": files, "to": []apptest.Fields{{"address": "help@supplier.example"}},
			"side": apptest.Fields{"subject": "Logs", "forwarded": "It fails"},
		})
		p.Settle(t)
		sent := ticketView(t, p, uuid.MustParse(id)).Conversation[n]
		if len(sent.Files) != 2 || len(p.Record(t, id).Fields["attachments"].Items) != 2 {
			t.Errorf("the forward is %+v", sent)
		}
	}
}

func TestAMoveIncludesWhatCameBeforeAConversion(t *testing.T) {
	p := apptest.New(t)
	p.Create(t, "site", apptest.Fields{"title": "Berlin", "code": "BER"})
	first := p.CreateIncident(t, apptest.Fields{"description": "Private"})
	p.Create(t, "task", apptest.Fields{"title": "Order it", task.FieldFor: first})
	id := convert(t, p, first, "request")
	p.Settle(t)
	apptest.Post[any](t, p, "/tickets/"+id+"/move", apptest.Fields{"site": "BER"})
	p.WaitForField(t, id, "moved_as", "REQ-BER-00001")
	moved := p.Services().RecordByNumber("REQ-BER-00001").ID
	waittest.True(t, "the task to follow", func() bool {
		return len(p.Desk().Having(task.Task, map[string][]string{task.FieldFor: {moved.String()}})) == 1
	})
	eraseContent(t, p, moved.String(), "description", record.ID{})
	p.WaitForField(t, first, "description", record.Removed)
}

func TestWorkOnAFormerTicketDoesNotMoveTheSLAClocks(t *testing.T) {
	p := apptest.New(t, apptest.FrozenAt(apptest.OfficeStart))
	former := p.CreateIncident(t, nil)
	p.CommitEdit(t, former, apptest.Fields{"op": "transition", "to": "on_hold", "with": apptest.Fields{"hold_reason": "Away"}})
	p.Clock.Advance(10 * time.Minute)
	request := uuid.MustParse(convert(t, p, former, "request"))
	p.Settle(t)
	before := resolutionClock(t, p, request)
	p.Clock.Advance(10 * time.Minute)
	p.Transition(t, former, "in_progress")
	p.Settle(t)
	if after := resolutionClock(t, p, request); before.State != "running" || !after.Due.Equal(*before.Due) {
		t.Errorf("the clock was %+v, and is %+v", before, after)
	}
}
