package module_test

import (
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/mail/mailtest"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

func TestAnAnswerInAnOutlookQuotationStaysVisible(t *testing.T) {
	o, _ := portaltest.NewSite(t)
	id := o.Receive(t, mailtest.Message("eva@k.example", "Subject: Printer", "It jams"))[0].ID.String()
	expect := func(quotation, want string) {
		t.Helper()
		const top = "See below\n\nFrom: Help <help@northlake.example>\nSent: 2 January 2027 10:00\nSubject: Printer\n\n"
		const headers = "Subject: RE: [INC-LYO-00001] Printer\r\nContent-Type: text/plain; charset=utf-8"
		o.Receive(t, mailtest.Message("eva@k.example", headers, top+markdown.Unescape(quotation)))
		replies := o.Record(t, id).Fields["replies"].Items
		if got, _ := trait.SplitComment(replies[len(replies)-1].Value); got != "See below"+want {
			t.Errorf("the visible text is %q, want %q added to it", got, want)
		}
	}
	expect(o.Sent(t, 1)[0].Text, "")
	o.Comment(t, id, "replies", "Which **floor**?\n\nWhich tray?")
	answers := strings.NewReplacer("Which tray?", "Which tray? 2")
	expect(answers.Replace(o.Sent(t, 2)[0].Text)+"\n\nIt smokes", "\n\nWhich tray? 2\n\n> It jams\n\nIt smokes")
	o.Resolve(t, id, o.CreateLiveService(t, "Printing"))
	expect(o.Sent(t, 3)[0].Text, "")
}

func TestARequesterIsToldOfACancellationButNotItsReason(t *testing.T) {
	o := mailtest.NewMailSite(t)
	id := o.Receive(t, mailtest.Message("eva@k.example", "Subject: Printer", "It jams"))[0].ID.String()
	o.Sent(t, 1)
	o.Edit(t, id, apptest.Fields{"op": "transition", "to": "cancelled", "with": apptest.Fields{"cancel_reason": "Nonsense"}})
	sent := o.Sent(t, 2)[0]
	apptest.AssertContains(t, sent.Subject+sent.Text, "Cancelled: Printer", "has been cancelled", "continue in a follow")
	apptest.AssertOmits(t, sent.Text, "Nonsense")
}

func TestTheFollowUpOfARequestIsARequestUnlessItWouldLoseItsApprovers(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	eva := signIn("eva@k.example")
	o.Settle(t)
	caller := o.Desk().Records().EverNamed("person", "eva@k.example")[0].String()
	cancelled := func(id string) string {
		o.Settle(t)
		o.Edit(t, id, apptest.Fields{"op": "transition", "to": "cancelled", "with": apptest.Fields{"cancel_reason": "Late"}})
		o.Settle(t)
		return "records/" + id
	}
	followUp := func(page string, wanted ...string) {
		t.Helper()
		eva.Open(page, "text=Please")
		o.Settle(t) // The leader issues the number, and a second answer leads to the same follow-up.
		eva.Open(page, "text=Again", wanted...)
	}
	fields := apptest.Fields{"title": "A licence", "caller": caller, "channel": "phone"}
	page := cancelled(o.Create(t, "request", fields))
	o.Receive(t, mailtest.Message("eva@k.example", "Subject: Re: [REQ-LYO-00001]", "By mail"))
	followUp(page, "REQ-LYO-00002", "By mail", "Please")

	service := o.CreateLiveService(t, "Licences")
	o.Set(t, service, "request_approval", "manager")
	o.Settle(t)
	fields["service"] = service
	followUp(cancelled(o.Create(t, "request", fields)), "REQ-LYO-00004", "Awaiting approval")

	service = o.CreateLiveService(t, "Computers")
	order := apptest.Fields{"service": service, "answers": apptest.Fields{"reason": "new", "model": "light"}, "caller": caller}
	id := apptest.Post[ticketservice.TicketView](t, o.App, "/forms/laptop/request", order).ID
	followUp(cancelled(id), "INC-LYO-00001")
}
