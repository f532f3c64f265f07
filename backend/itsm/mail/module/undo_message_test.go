package module_test

import (
	"testing"
	"time"

	"holdfast/app/apptest"
	mailservice "holdfast/backend/itsm/mail/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

func (e *emailTicket) undo(item string) mailservice.UndoneMessage {
	e.t.Helper()
	return apptest.Post[mailservice.UndoneMessage](e.t, e.App, "/tickets/"+e.id+"/messages/"+item+"/undo", nil)
}

func TestUndoingAMessageStopsItsEmailAndRestoresTheRecipients(t *testing.T) {
	e := newEmailTicket(t, "To: help@northlake.example\r\nCc: tom@k.example\r\n")
	eva, supplier := site.Recipients{To: recipients("eva@k.example")}, site.Recipients{To: recipients("support@v.example")}
	for _, request := range []mailservice.EmailRequest{
		{Text: "Without Tom", Recipients: eva},
		{Text: "Please repair", Recipients: supplier, Side: &mailservice.SideRequest{Subject: "Roller"}},
	} {
		undone := e.undo(e.save(1, request))
		view := undone.Ticket
		if undone.Email != "stopped" || undone.KeptEdits || !view.Conversation[len(view.Conversation)-1].TakenBack ||
			len(view.Correspondence.SideConversations) > 0 {
			t.Errorf("%s: %q, %+v", request.Text, undone.Email, view.Conversation)
		}
		last := view.Conversation[len(view.Conversation)-1]
		if request.Side != nil && (last.Mail == nil || last.Mail.SideConversation == "") {
			t.Errorf("the undone email looks like a note: %+v", last)
		}
		if out := e.flush(); len(out) > 0 {
			t.Errorf("%q", out)
		}
		e.requireReplyAll("eva@k.example | tom@k.example")
	}
}

func TestAnEmailedMessageIsNotUndone(t *testing.T) {
	e := newEmailTicket(t, "")
	request := mailservice.EmailRequest{Text: "Try again", Recipients: site.Recipients{To: recipients("eva@k.example")}}
	if undone := e.undo(e.save(1, request)); undone.Email != "stopped" || len(e.flush()) > 0 {
		t.Errorf("an ordinary reply was not stopped: %q", undone.Email)
	}
	item := e.save(1, request)
	e.flush()
	if undone := e.undo(item); undone.Email != "sent" || undone.Ticket.Conversation[1].TakenBack {
		t.Errorf("%q, %+v", undone.Email, undone.Ticket.Conversation)
	}

	// Once the delay is over, the leader may be sending at this moment.
	note := apptest.Post[ticketservice.TicketView](t, e.App, "/tickets/"+e.id+"/note", apptest.Fields{"text": "Later"}).Conversation[2]
	e.WaitCommitted(t)
	e.Clock.Advance(time.Minute)
	if undone := e.undo(note.Item); undone.Email != "uncertain" || !undone.Ticket.Conversation[2].TakenBack {
		t.Errorf("%q, %+v", undone.Email, undone.Ticket.Conversation)
	}
}
