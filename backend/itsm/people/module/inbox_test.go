package module_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/mail/mailtest"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/site/readmarks"
)

// expectInbox waits until the inbox has exactly the wanted items, each as "title occasion folder", with a star if it is unread.
func expectInbox(t *testing.T, a *apptest.App, want ...string) (items []peopleservice.InboxItem) {
	t.Helper()
	waittest.For(t, fmt.Sprintf("the inbox %q", want), func() (any, bool) {
		items = apptest.Get[peopleservice.Inbox](t, a, "/inbox").Items
		var got []string
		for _, item := range items {
			got = append(got, item.Record.Title+" "+item.Occasion+" "+item.Folder+map[bool]string{true: "*"}[item.Unread])
		}
		return strings.Join(got, "; "), slices.Equal(got, want)
	})
	return items
}

// markAs marks a record. A snooze lasts an hour.
func markAs(t testing.TB, a *apptest.App, as, id string, events ...peopleservice.InboxEvent) {
	t.Helper()
	apptest.Post[peopleservice.MarkedCount](t, a, "/inbox/marks", peopleservice.InboxMarks{
		As: as, Until: a.Clock.Now().Add(time.Hour),
		Records: []peopleservice.MarkedRecord{{ID: id, Events: append([]peopleservice.InboxEvent{}, events...)}},
	})
}

// readRecord marks everything on a record as read, and returns how many events were unread.
func readRecord(t *testing.T, a *apptest.App, id string) int {
	t.Helper()
	events := apptest.Get[peopleservice.UnreadEvents](t, a, "/records/"+id+"/unread").Events
	markAs(t, a, "read", id, events...)
	return len(events)
}

func agentInBrowser(t testing.TB, p *apptest.App, name string) (*apptest.App, string) {
	id := p.Create(t, "person", apptest.Fields{"title": name, "roles": []string{"technician"}})
	p.WaitCommitted(t)
	return p.InBrowser(id), id
}

func TestInboxShowsLateMessagesAndConflicts(t *testing.T) {
	ana, ben, cem := apptest.NewOffice(t)
	ana.Clock.Advance(time.Minute)
	id := ana.CreateIncident(t, apptest.Fields{"title": "VPN", "impact": "2", "urgency": "3", "assignee": ben.Actor().Person.String()})
	cem.CatchUpWith(t, ana)
	cem.GoOffline(t)
	cem.Comment(t, id, "notes", "Written first")
	ana.Clock.Advance(time.Minute)
	ana.Comment(t, id, "replies", "Written second")
	items := expectInbox(t, ben, "VPN reply open*")
	ben.GoOffline(t)
	readRecord(t, ben, id)
	ben.Comment(t, id, "notes", "My own")
	expectInbox(t, ben, "VPN reply open")
	markAs(t, ben, "done", id, items[0].Events...)
	expectInbox(t, ben)

	ben.GoOnline(t)
	cem.GoOnline(t)
	if got := expectInbox(t, ben, "VPN note open*")[0]; got.Text != "Written first" || got.By != "Cem" || readRecord(t, ben, id) != 1 {
		t.Errorf("%+v", got)
	}

	ben.GoOffline(t)
	ana.Set(t, id, "impact", "1")
	ben.Edit(t, id, apptest.Fields{"op": "set", "field": "impact", "value": "3"})
	ben.GoOnline(t)
	markAs(t, ben, "snoozed", id, expectInbox(t, ben, "VPN conflict open")[0].Events...)
	expectInbox(t, ben, "VPN conflict snoozed")
}

func TestInboxMarksArePersonalAndYieldToNewMessages(t *testing.T) {
	p := apptest.New(t)
	ben, benID := agentInBrowser(t, p, "Ben")
	cem, _ := agentInBrowser(t, p, "Cem")
	id := p.CreateIncident(t, apptest.Fields{"title": "VPN"})
	expectInbox(t, p)
	shown := expectInbox(t, ben, "VPN queued open*")[0].Events
	markAs(t, ben, "done", id, shown...)
	expectInbox(t, ben)
	expectInbox(t, cem, "VPN queued open*")
	apptest.AssertContains(t, ben.Body(t, "/inbox?done=true"), id)
	markAs(t, ben, "open", id)
	expectInbox(t, ben, "VPN queued open*")

	p.Set(t, id, "assignee", benID)
	expectInbox(t, cem)
	markAs(t, ben, "done", id, shown...) // He has not seen the assignment yet.
	markAs(t, ben, "snoozed", id, expectInbox(t, ben, "VPN assigned open*")[0].Events...)
	readRecord(t, ben, id)
	expectInbox(t, ben, "VPN assigned snoozed")
	p.Clock.Advance(2 * time.Hour)
	markAs(t, ben, "snoozed", id, expectInbox(t, ben, "VPN assigned open*")[0].Events...)
	p.Comment(t, id, "replies", "Any news?")
	expectInbox(t, ben, "VPN reply open*")
	readRecord(t, ben, id)
	p.Resolve(t, id, p.CreateLiveService(t, "Network"))
	expectInbox(t, ben)
	markAs(t, ben, "unread", id)
	expectInbox(t, ben, "VPN reply open*")
	ben.AssertRefused(t, "/inbox/marks", apptest.Fields{"as": "snoozed", "records": []string{}}, "in the future")

	reopened, err := readmarks.Open(t.Context(), p.Store(), p.Clock.Now())
	if mark, _ := reopened.Get(uuid.MustParse(benID), uuid.MustParse(id)); err != nil || !mark.IsUnread ||
		!reopened.Since.Equal(p.Services().ReadMarks.Since) {
		t.Errorf("after a restart: %+v since %v, %v", mark, reopened.Since, err)
	}
}

func TestInboxFollowsMergesMentionsAndRestrictions(t *testing.T) {
	p := apptest.New(t)
	ben, benID := agentInBrowser(t, p, "Ben")
	cem, cemID := agentInBrowser(t, p, "Cem")
	id := p.CreateIncident(t, apptest.Fields{"title": "VPN", "assignee": benID})
	second := p.CreateIncident(t, apptest.Fields{"title": "Tunnel", "assignee": p.Actor().Person.String()})
	p.Comment(t, second, "replies", "Read before the merge")
	readRecord(t, ben, second)
	readRecord(t, ben, id)
	p.Comment(t, second, "replies", "Missed")
	markAs(t, ben, "done", id, expectInbox(t, ben, "VPN assigned open")[0].Events...)
	expectInbox(t, ben)
	p.Merge(t, uuid.MustParse(second), id)
	if got := expectInbox(t, ben, "VPN reply open*")[0]; got.Text != "Missed" || readRecord(t, ben, id) != 1 {
		t.Errorf("%+v", got)
	}

	p.Edit(t, id, apptest.Fields{"op": "append", "field": "notes", "value": apptest.Fields{"text": "@Cem"}},
		apptest.Fields{"op": "add", "field": "mentioned", "value": cemID})
	markAs(t, cem, "snoozed", id, expectInbox(t, cem, "VPN mention open*")[0].Events...)
	cem.Edit(t, id, apptest.Fields{"op": "remove", "field": "mentioned", "value": cemID})
	expectInbox(t, cem, "VPN mention snoozed*")

	secret := p.CreateIncident(t, apptest.Fields{"title": "Dismissal"})
	markAs(t, cem, "unread", secret)
	expectInbox(t, cem, "Dismissal queued open*", "VPN mention snoozed*")
	p.Set(t, secret, "restricted_to", p.CreateTeam(t, "HR", p))
	expectInbox(t, cem, "VPN mention snoozed*")
	apptest.AssertOmits(t, cem.Body(t, "/inbox?done=true"), secret)
	if status, body := cem.Fetch(t, "/records/"+secret+"/unread"); status < 400 {
		t.Errorf("an outsider gets %s", body)
	}
}

func TestInboxIgnoresImportsAndWhatPrecedesTheUpgrade(t *testing.T) {
	p := apptest.New(t)
	ben, benID := agentInBrowser(t, p, "Ben")
	id := p.CreateIncident(t, apptest.Fields{"title": "VPN"})
	p.Comment(t, id, "notes", "Before")
	p.Clock.Advance(time.Hour)
	p.Services().ReadMarks.Since = p.Clock.Now()
	p.ImportTable(t, "incident", "Title,Description\nImported,From another tool\n", imports.ImportCorrections{})
	ben.WaitForText(t, "/tickets?view=all", "Imported")
	expectInbox(t, ben)
	p.Comment(t, id, "notes", "After")
	expectInbox(t, ben, "VPN note open*")
	if count := readRecord(t, ben, id); count != 1 {
		t.Errorf("%d events are unread", count)
	}
	p.Edit(t, id, apptest.Fields{"op": "add", "field": "mentioned", "value": benID})
	expectInbox(t, ben, "VPN mention open*")
}

func TestInboxHasEmailedTickets(t *testing.T) {
	o := mailtest.NewMailSite(t)
	o.Receive(t, mailtest.Message("eva@northlake.example", "Subject: VPN", "It drops"))
	if got := expectInbox(t, o.App, "VPN queued open*")[0]; got.Text != "It drops" {
		t.Errorf("%+v", got)
	}
}

// BenchmarkInbox lists 50 new tickets in the sample organisation, and what is unread on one of them.
func BenchmarkInbox(b *testing.B) {
	p := apptest.New(b, apptest.WithSample())
	ben, benID := agentInBrowser(b, p, "Ben")
	var id string
	for range 50 {
		id = p.CreateIncident(b, apptest.Fields{"assignee": benID})
		p.Comment(b, id, "replies", "It still fails.")
	}
	for name, path := range map[string]string{"list": "/inbox", "unread": "/records/" + id + "/unread", "ticket": "/tickets/" + id} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				ben.Body(b, path)
			}
		})
	}
	b.Run("mark", func(b *testing.B) {
		for b.Loop() {
			markAs(b, ben, "read", id)
		}
	})
}
