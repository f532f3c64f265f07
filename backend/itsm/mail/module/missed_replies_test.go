package module_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/mail/mailtest"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

// waitForUnread waits until a record is unread in the inbox, with exactly the given preview.
func waitForUnread(t *testing.T, a *apptest.App, id, text string) {
	t.Helper()
	waittest.For(t, text+" in the inbox", func() (any, bool) {
		items := apptest.Get[peopleservice.Inbox](t, a, "/inbox").Items
		items = slices.DeleteFunc(items, func(item peopleservice.InboxItem) bool { return item.Record.ID != id })
		return items, len(items) == 1 && items[0].Unread && items[0].Folder == "open" && items[0].Text == text
	})
}

// writeFromOutside adds a message as a mailbox does.
func writeFromOutside(t *testing.T, a *apptest.App, id, from, text string, isNote bool) {
	t.Helper()
	m := &ticketservice.Message{ID: uuid.New(), Action: desk.ActionMail, From: uuid.MustParse(from), Text: text, Note: isNote}
	if _, err := a.Store().Append(t.Context(), ticketservice.MessageEdits(a.Desk(), a.Record(t, id), m)...); err != nil {
		t.Fatal(err)
	}
}

func TestNoReplyIsMissedInAnyStatusOrAssignment(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	agent := func(name, team string) string {
		return p.Create(t, "person", apptest.Fields{"title": name, "roles": []string{"technician"}, "team": p.CreateTeam(t, team)})
	}
	ben, cem, leaver := agent("Ben", "Network"), agent("Cem", "Print"), agent("Lea", "Deserted")
	p.CreateTeam(t, "Empty")
	outsider := p.Create(t, "person", apptest.Fields{"title": "Max"})
	p.Settle(t)
	statuses := map[string][]string{
		"incident": {"new", "assigned", "in_progress", "on_hold", "resolved", "closed", "cancelled"},
		"request":  {"new", "awaiting_approval", "approved", "in_fulfilment", "on_hold", "fulfilled", "closed", "cancelled", "rejected"},
	}
	type testCase struct{ status, assignee, team string }
	cases := map[string]testCase{}
	for kind, all := range statuses {
		table := "Title,Status,Assignee,Team\n"
		for _, status := range all {
			for _, assignee := range []string{"", "Ben", "Lea"} {
				for _, team := range []string{"", "Network", "Empty", "Deserted"} {
					title := fmt.Sprintf("%s/%s/%s/%s", kind, status, assignee, team)
					cases[title] = testCase{status, assignee, team}
					table += fmt.Sprintf("%s,%s,%s,%s\n", title, status, assignee, team)
				}
			}
		}
		p.ImportTable(t, kind, table, imports.ImportCorrections{})
	}
	p.Settle(t)
	p.Clock.Advance(time.Minute)
	for kind := range statuses {
		for i, state := range p.Desk().Records().Find(kind, nil) {
			got := testCase{state.Text("status"), p.Desk().NameOf(state.Ref("assignee")), p.Desk().NameOf(state.Ref("team"))}
			if got != cases[state.Text("title")] {
				t.Errorf("%s was imported as %v", state.Text("title"), got)
			}
			writeFromOutside(t, p, state.ID.String(), outsider, "Go ahead", i%3 == 0)
		}
	}
	expect := func(reader string, isWanted func(testCase) bool) {
		t.Helper()
		p.Settle(t)
		waittest.For(t, "no ticket to be in the wrong inbox", func() (any, bool) {
			unread := map[string]bool{}
			for _, item := range apptest.Get[peopleservice.Inbox](t, p.InBrowser(reader), "/inbox").Items {
				hasMessage := slices.ContainsFunc(item.Events, func(e peopleservice.InboxEvent) bool { return e.Message })
				unread[item.Record.Title] = hasMessage && item.Unread && item.Folder == "open"
			}
			var wrong []string
			for title, c := range cases {
				if unread[title] != isWanted(c) {
					wrong = append(wrong, title)
				}
			}
			return wrong, len(wrong) == 0
		})
	}
	expect(cem, func(c testCase) bool { return c.assignee == "" && (c.team == "" || c.team == "Empty") })
	p.Set(t, leaver, "active", false)
	expect(ben, func(testCase) bool { return true })
	expect(cem, func(c testCase) bool { return c.assignee != "Ben" && c.team != "Network" })
}

func TestNoReplyIsMissedBehindAnOfflineDecision(t *testing.T) {
	ana := apptest.New(t, apptest.Joinable(), apptest.Frozen())
	ben, service := ana.AddDesktop(t, "Ben"), ana.CreateLiveService(t, "Printing")
	eva := ana.Create(t, "person", apptest.Fields{"title": "Eva"})
	withReason := func(id, to, field string) {
		ben.Edit(t, id, apptest.Fields{"op": "transition", "to": to, "with": apptest.Fields{field: "No answer"}})
	}
	for status, decide := range map[string]func(id string){
		"resolved":  func(id string) { ben.Resolve(t, id, service) },
		"closed":    func(id string) { ben.Resolve(t, id, service); ben.Transition(t, id, "closed") },
		"cancelled": func(id string) { withReason(id, "cancelled", "cancel_reason") },
		"on_hold":   func(id string) { withReason(id, "on_hold", "hold_reason") },
	} {
		create := func(title string) string { return ana.CreateIncident(t, apptest.Fields{"title": title, "caller": eva}) }
		seen, before, after := create("Copier"), create("Printer"), create("Scanner")
		writeFromOutside(t, ana, seen, eva, "It hums", false)
		writeFromOutside(t, ana, before, eva, "It hums", false)
		ana.Settle(t)
		ben.CatchUpWith(t, ana)
		ben.GoOffline(t)
		ana.Clock.Advance(time.Minute)
		writeFromOutside(t, ana, before, eva, "It rattles", false)
		ana.Comment(t, seen, "notes", "A colleague's note holds nothing up")
		ana.Clock.Advance(time.Minute)
		decide(seen)
		decide(before)
		decide(after)
		ana.Clock.Advance(time.Minute)
		writeFromOutside(t, ana, after, eva, "Now it smokes", false)
		ana.WaitCommitted(t)
		ben.GoOnline(t)
		ben.WaitCommitted(t)
		ben.WaitForStatus(t, seen, status)
		for id, text := range map[string]string{before: "It rattles", after: "Now it smokes"} {
			waitForUnread(t, ben, id, text)
			if phase := ana.Desk().PhaseOf(ana.Record(t, id)); phase != "open" {
				t.Fatalf("%s: the ticket is %s despite %q", status, phase, text)
			}
		}
		parked := apptest.Get[conflict.ConflictReview](t, ben, "/conflicts?mine=true").Parked
		if len(parked) != 2 {
			t.Fatalf("%s: the conflicts are %+v", status, parked)
		}
		for _, one := range parked {
			apptest.AssertContains(t, one.Reason.Sentence.String(), "The requester has written")
			apptest.Post[site.Ref](t, ben, "/sync/retry", apptest.Fields{"edit": one.Edit})
		}
		ana.WaitForStatus(t, before, status)
		ana.WaitForStatus(t, after, status)
	}
}

func TestNoNoteIsMissedOnAnArchivedTicket(t *testing.T) {
	o := mailtest.NewMailSite(t)
	question := mailtest.Message("eva@k.example", "Subject: Scanner", "It jams")
	addBen(t, o)
	cem := o.Create(t, "person", apptest.Fields{"title": "Cem", "roles": []string{"technician"}})
	id := o.Receive(t, question)[0].ID.String()
	o.Settle(t)
	o.Edit(t, id, apptest.Fields{"op": "archive"})
	o.Settle(t)
	for _, text := range []string{"The part has arrived", "It does not fit"} {
		apptest.AssertOmits(t, o.Body(t, "/inbox"), id)
		o.Clock.Advance(time.Second)
		o.Receive(t, mailtest.Verified(benAtDesk, inReplyTo(question), text))
		waitForUnread(t, o.App, id, text)
		waitForUnread(t, o.InBrowser(cem), id, text)
		shown := apptest.Get[peopleservice.Inbox](t, o.App, "/inbox").Items[0].Events
		done := peopleservice.InboxMarks{As: "done", Records: []peopleservice.MarkedRecord{{ID: id, Events: shown}}}
		apptest.Post[any](t, o.App, "/inbox/marks", done)
	}
	if !o.Record(t, id).Archived {
		t.Error("the ticket was restored")
	}
}

func TestNoReplyIsMissedBelowAQuotation(t *testing.T) {
	o := mailtest.NewMailSite(t)
	const quote = "On Sat, 2 Jan 2027 at 10:00, Help <help@northlake.example> wrote:\r\n> Hello Eva,\r\n>\r\n> Our own words\r\n\r\n"
	id := o.Receive(t, mailtest.Message("eva@k.example", "Subject: Printer", "It jams"))[0].ID.String()
	answer := func(to, text, preview string) {
		t.Helper()
		o.Clock.Advance(time.Second)
		o.Receive(t, mailtest.Message("eva@k.example", "Subject: Re: Printer\r\nIn-Reply-To: <"+to+">", text))
		waitForUnread(t, o.App, id, preview)
	}
	answer(o.Sent(t, 1)[0].ID, quote+"Tray two", "Tray two")
	o.Resolve(t, id, o.CreateLiveService(t, "Printing"))
	o.Sent(t, 2)
	o.Transition(t, id, "closed")
	survey := o.Sent(t, 3)[0].ID
	answer(survey, "2\r\n\r\n"+quote+"Too slow", "2/5 · Too slow")
	if rating, _ := ticket.LatestRating(o.Record(t, id)); rating.Text != "Too slow" {
		t.Errorf("the comment is %q", rating.Text)
	}
	answer(survey, quote+"3\r\nBut friendly", "3/5 · But friendly")
}

func TestNoReplyIsMissedAfterARejection(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	eva := signIn("eva@k.example")
	o.AllowSelfApproval(t)
	old := o.Receive(t, mailtest.Message("eva@k.example", "Subject: Screen", "A second one please"))[0].ID.String()
	o.Sent(t, 1)
	id := apptest.Post[site.RecordSummary](t, o.App, "/tickets/"+old+"/convert", apptest.Fields{"kind": "request"}).ID
	o.Transition(t, id, "awaiting_approval")
	o.Settle(t)
	o.Edit(t, id, apptest.Fields{"op": "transition", "to": "rejected", "with": apptest.Fields{"reject_reason": "No budget"}})
	rejection := o.Sent(t, 2)[0]
	apptest.AssertContains(t, rejection.Text, "No budget", "To add a comment")
	o.Clock.Advance(time.Second)
	o.Receive(t, mailtest.Message("eva@k.example", "Subject: Re: Screen\r\nIn-Reply-To: <"+rejection.ID+">", "And next year?"))
	waitForUnread(t, o.App, id, "And next year?")
	eva.Open("records/"+id, "text=Please", "And next year?", "Please")
	waitForUnread(t, o.App, id, "Please")
	o.RequireStatus(t, id, "rejected")

	o.Edit(t, id, apptest.Fields{"op": "transition", "to": "cancelled", "with": apptest.Fields{"cancel_reason": "Final"}})
	o.Comment(t, id, "replies", "Sorry")
	apptest.AssertContains(t, o.Sent(t, 3)[0].Text, "we will continue in a follow")
}
