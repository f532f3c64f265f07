package module_test

import (
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/mail/mailtest"
	peopleservice "holdfast/backend/itsm/people/service"
)

// staysInInbox marks a record's unread events, and reports whether the record is then still in the inbox.
func staysInInbox(t *testing.T, a *apptest.App, id, as string) bool {
	t.Helper()
	events := apptest.Get[peopleservice.UnreadEvents](t, a, "/records/"+id+"/unread").Events
	marks := peopleservice.InboxMarks{As: as, Records: []peopleservice.MarkedRecord{{ID: id, Events: events}}}
	apptest.Post[any](t, a, "/inbox/marks", marks)
	return strings.Contains(a.Body(t, "/inbox"), id)
}

func TestAWithdrawalOrReopeningReachesTheInbox(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	eva := signIn("eva@k.example")
	o.Settle(t)
	caller := o.Desk().Records().EverNamed("person", "eva@k.example")[0].String()
	for _, assignee := range []string{"", o.Actor().Person.String()} {
		for form, words := range map[string]string{"reason=stop+*the*+order": ": stop *the* order", "go": ""} {
			id := o.Create(t, "request", apptest.Fields{"title": "A licence", "caller": caller, "channel": "phone", "assignee": assignee})
			o.Settle(t)
			for range 2 {
				eva.Open("records/"+id+"/withdraw", form, "has been withdrawn", "Withdrawn by the requester"+words)
			}
			o.Settle(t)
			waitForUnread(t, o.App, id, "Withdrawn by the requester"+words)
			o.RequireStatus(t, id, "cancelled")
			if replies := o.Record(t, id).Fields["replies"].Items; len(replies) != 1 || !staysInInbox(t, o.App, id, "read") {
				t.Errorf("%s: there are %d replies, want one that stays in the inbox", form, len(replies))
			}
		}
	}
	if got := len(o.Desk().Records().Find("request", nil)); got != 4 {
		t.Errorf("there are %d requests, want no follow-ups", got)
	}
	id := o.CreateIncident(t, apptest.Fields{"title": "VPN", "caller": caller})
	o.Resolve(t, id, o.CreateLiveService(t, "Network"))
	o.Settle(t)
	eva.Open("records/"+id, "solved=no&text=Still+down", "Still down")
	waitForUnread(t, o.App, id, "Still down")
}

func TestAnUnansweredMessageStaysInTheInboxOfAResolvedTicket(t *testing.T) {
	p := apptest.New(t)
	eva, service := p.Create(t, "person", apptest.Fields{"title": "Eva"}), p.CreateLiveService(t, "Network")
	for _, c := range []struct {
		answerIn, mark string
		stays          bool
	}{{"notes", "read", true}, {"notes", "done", false}, {"replies", "read", false}} {
		id := p.CreateIncident(t, apptest.Fields{"title": "VPN", "caller": eva, "assignee": p.Actor().Person.String()})
		writeFromOutside(t, p, id, eva, "Wait, not fixed", false)
		p.Settle(t)
		p.Clock.Advance(time.Second)
		p.Comment(t, id, c.answerIn, "Restarted")
		p.Resolve(t, id, service)
		p.Settle(t)
		waitForUnread(t, p, id, "Wait, not fixed")
		if staysInInbox(t, p, id, c.mark) != c.stays {
			t.Errorf("want %+v", c)
		}
	}
}

func TestAnAnswerInAMarkedQuotationReachesTheInbox(t *testing.T) {
	o := mailtest.NewMailSite(t)
	id := o.Receive(t, mailtest.Message("eva@k.example", "Subject: Printer", "It jams"))[0].ID.String()
	o.Sent(t, 1)
	const question, wrote = "What is the error code?", "On Sat, 2 Jan 2027 at 10:00, help@northlake.example wrote:"
	o.Comment(t, id, "replies", question)
	quoted := "See below\n\n" + wrote + strings.ReplaceAll("\n"+markdown.Unescape(o.Sent(t, 2)[0].Text), "\n", "\n> ")
	expect := func(format, body, want string) {
		t.Helper()
		o.Clock.Advance(time.Second)
		headers := "Subject: Re: [INC-LYO-00001] Printer\r\nContent-Type: text/" + format + "; charset=utf-8"
		o.Receive(t, mailtest.Message("eva@k.example", headers, body))
		waitForUnread(t, o.App, id, want)
	}
	expect("plain", strings.ReplaceAll(quoted, "the error", "the\n> error"), "See below")
	expect("plain", strings.ReplaceAll(quoted, question, question+" 0x80"), "See below "+question+" 0x80")
	expect("html", `<div>Sorry</div><div class="gmail_quote"><div>`+wrote+"</div><blockquote>"+question+" 0x81</blockquote></div>",
		"Sorry "+question+" 0x81")
}
