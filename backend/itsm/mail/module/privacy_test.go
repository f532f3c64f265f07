package module_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/mail/mailtest"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/sla"
)

const benAtDesk = "ben@northlake.example"

// agentMailSpacing is the least time between two mails to an agent about one ticket.
const agentMailSpacing = 5 * time.Minute

func addBen(t *testing.T, o *mailtest.MailSite) string {
	id := o.Create(t, "person", apptest.Fields{"title": "Ben Agent", "email": benAtDesk, "roles": []string{"technician"}})
	o.TrustServer(t)
	return id
}

func multipartMessage(address, subject, text string, parts ...string) string {
	boundary := uuid.NewString()
	body := "--" + boundary + "\r\nContent-Type: text/plain\r\n\r\n" + text
	for _, part := range parts {
		body += "\r\n--" + boundary + "\r\n" + part
	}
	return mailtest.Verified(address,
		"Subject: "+subject+"\r\nMIME-Version: 1.0\r\nContent-Type: multipart/mixed; boundary="+boundary,
		body+"\r\n--"+boundary+"--")
}

func filePart(name string) string {
	return "Content-Type: text/plain\r\nContent-Disposition: attachment; filename=" + name + "\r\n\r\nContent of " + name
}

func mailPart(raw string) string {
	return "Content-Type: message/rfc822\r\nContent-Disposition: attachment\r\n\r\n" + raw
}

func TestAForwardPublishesOnlyTheRequestersFilesUnderTheirName(t *testing.T) {
	o := mailtest.NewMailSite(t)
	addBen(t, o)
	const cem = "cem@northlake.example"
	o.Create(t, "person", apptest.Fields{"title": "Cem", "email": cem, "roles": []string{"technician"}})
	o.WaitCommitted(t)
	const inline = "SECRET\r\n\r\n---------- Forwarded message ---------\r\nFrom: Fritz Kunde <fritz@k.example>\r\nDate: Monday\r\n\r\nIt jams"
	original := mailPart(multipartMessage("Fritz Kunde <fritz@k.example>", "Scanner", "It jams", filePart("log.txt")))
	forward := func(from, subject, text string, parts ...string) string {
		return multipartMessage(from, "Fwd: "+subject, text, append(parts, filePart("salary.txt"))...)
	}
	cases := []struct{ raw, public string }{
		{forward(benAtDesk, "Scanner", "SECRET", original), "[log.txt]"},
		{forward(benAtDesk, "Scanner", inline), "[]"},
		{forward(benAtDesk, "Scanner", "SECRET", mailPart(forward(cem, "Scanner", inline))), "[]"},
		{forward(benAtDesk, "Scanner", "SECRET", mailPart(forward(cem, "Scanner", "SECRET", original))), "[log.txt]"},
	}
	for _, c := range cases {
		o.Receive(t, c.raw)
	}
	fritz := portaltest.Login(t, o)("fritz@k.example")
	for i, state := range o.Receive(t) {
		path := "records/" + state.ID.String()
		page := fritz.Open(path, "", "It jams", "Fritz Kunde")
		apptest.AssertOmits(t, page, "SECRET", "salary.txt", ".eml", "Ben Agent")
		var all, public []string
		for _, file := range attachment.Of(state) {
			all = append(all, file.Name)
			if content := fritz.Open(path+"/attachments/"+file.ID.String()+"/content", ""); !strings.Contains(content, "<html") {
				public = append(public, file.Name)
			}
		}
		if fmt.Sprint(public) != cases[i].public || !slices.Contains(all, "salary.txt") {
			t.Errorf("forward %d: the requester downloads %v of %v, want %s", i, public, all, cases[i].public)
		}
	}
}

func TestMailOnAMergeTargetStaysWithOneRequester(t *testing.T) {
	o := mailtest.NewMailSite(t)
	p, ben := o.App, addBen(t, o)
	const anna, bert = "anna@k.example", "bert@other.example"
	annasMail, bertsMail := mailtest.Message(anna, "Subject: No network", "x"),
		mailtest.Message(bert, "Subject: No login", "x")
	o.Receive(t, annasMail)
	all := o.Receive(t, bertsMail)
	target, merged := all[0].ID.String(), all[1].ID.String()
	p.Set(t, target, "assignee", ben)
	sentByRecipient(t, o, 3)
	o.Clock.Advance(agentMailSpacing)
	p.Set(t, merged, "merged_into", target)
	toBert := mailtest.Verified(benAtDesk, "To: "+bert+"\r\n"+inReplyTo(bertsMail), "BERT password")
	o.Receive(t, toBert,
		mailtest.Verified(benAtDesk, "To: "+anna+"\r\n"+inReplyTo(annasMail), "ANNA password"),
		mailtest.Verified(benAtDesk, "To: "+anna+", "+bert+"\r\n"+inReplyTo(annasMail), "For both"),
		mailtest.Message("boss@other.example", inReplyTo(bertsMail), "BERT is away"),
		mailtest.Message(anna, inReplyTo(annasMail), "ANNA asks"))
	var notification string
	for _, m := range o.Sent(t, 5) {
		if strings.Contains(m.Text, "BERT is away") {
			notification = m.ID
			apptest.AssertOmits(t, m.Text, "ANNA")
		}
	}
	o.Receive(t, mailtest.Verified(benAtDesk, "In-Reply-To: <"+notification+">", "BERT can wait"))
	out := sentByRecipient(t, o, 1)
	apptest.AssertContains(t, out[bert], "BERT can wait")
	apptest.AssertOmits(t, out[anna], "BERT")

	login := portaltest.Login(t, o)
	asAnna, asBert := login(anna), login(bert)
	apptest.AssertOmits(
		t, asBert.Open("records/"+merged, "text=BERT+phone", "BERT password", "BERT is away", "BERT phone", "For both"), "ANNA",
	)
	apptest.AssertOmits(t, asAnna.Open("records/"+target, "", "ANNA password", "ANNA asks", "For both"), "BERT")

	o.Receive(t, mailtest.Message(bert, inReplyTo(bertsMail), "BERT by mail"))
	p.Set(t, merged, "merged_into", nil)
	o.Receive(t, mailtest.Message(bert, inReplyTo(toBert), "BERT afterwards"))
	apptest.AssertOmits(t, asAnna.Open("records/"+target, "", "ANNA password", "For both"), "BERT", "bert@")
	asBert.Open("records/"+merged, "", "BERT afterwards")
}

func TestAnAgentsMailToTheDeskAloneIsANote(t *testing.T) {
	o := mailtest.NewMailSite(t)
	addBen(t, o)
	question := mailtest.Message("eva@k.example", "Subject: Scanner", "It jams")
	const toDesk = "To: help@northlake.example\r\n"
	o.Receive(t, question)
	state := o.Receive(t,
		mailtest.Verified(benAtDesk, toDesk+"Subject: [INC-LYO-00001] Scanner", "By number"),
		mailtest.Verified(benAtDesk, toDesk+inReplyTo(question), "By thread"))[0]
	if got := fmt.Sprint(entriesOf(state, "replies"), entriesOf(state, "notes")); got != "[] [By number By thread]" {
		t.Errorf("replies and notes: %s", got)
	}
	if first := ticketservice.Clocks(o.Desk(), state, o.Clock.Now())[0]; first.Status == sla.Met {
		t.Errorf("the first response is %+v", first)
	}
}

func TestARequestersAnswerInAnInternalThreadResumesTheTicket(t *testing.T) {
	o := mailtest.NewMailSite(t)
	p, ben := o.App, addBen(t, o)
	id := o.Receive(t, mailtest.Message("Eva <eva@k.example>", "Subject: Scanner", "It jams"))[0].ID.String()
	p.Set(t, id, "assignee", ben)
	assignment := mailTo(t, o.Sent(t, 2), benAtDesk)
	o.Clock.Advance(agentMailSpacing)
	toEva := mailtest.Verified(benAtDesk, "To: eva@k.example\r\nIn-Reply-To: <"+assignment.ID+">", "Please restart it")
	o.Receive(t, toEva)
	p.Edit(t, id, apptest.Fields{"op": "transition", "to": "on_hold", "with": apptest.Fields{"hold_reason": "Waiting for Eva"}})
	p.WaitCommitted(t)
	if state := o.Receive(
		t, mailtest.Message("eva@k.example", inReplyTo(toEva), "Still broken"),
	)[0]; state.Text("status") != "in_progress" {
		t.Errorf("the ticket is %s", state.Text("status"))
	}
	notification := mailTo(t, o.Sent(t, 3), benAtDesk)
	apptest.AssertContains(t, notification.Text, "Eva replied", "Still broken")
	apptest.AssertOmits(t, notification.Text, "mentions")
	if state := o.Receive(
		t, mailtest.Verified(benAtDesk, "In-Reply-To: <"+notification.ID+">", "Again"),
	)[0]; len(entriesOf(state, "replies")) > 0 {
		t.Errorf("the internal thread became public: %q", entriesOf(state, "replies"))
	}
}

func TestOnlyAnAgentsAnswerByMailStartsWork(t *testing.T) {
	o := mailtest.NewMailSite(t)
	question := mailtest.Message("Eva <eva@k.example>", "Subject: Scanner", "It jams")
	ben, id := addBen(t, o), o.Receive(t, question)[0].ID.String()
	o.Set(t, id, "assignee", ben)
	assignment := mailTo(t, o.Sent(t, 2), benAtDesk)
	o.Receive(t, mailtest.Message("eva@k.example", inReplyTo(question), "It is the one on floor 2"))
	o.Receive(t, mailtest.Verified(benAtDesk, "In-Reply-To: <"+assignment.ID+">", "This becomes a note"))
	o.RequireStatus(t, id, "new")
	o.Receive(t, mailtest.Verified(benAtDesk, "To: eva@k.example\r\n"+inReplyTo(question), "Please restart it"))
	o.WaitForStatus(t, id, "in_progress")
}

func TestAForwardWithoutAnAddressNamesItsAuthorInTheDescription(t *testing.T) {
	o := mailtest.NewMailSite(t)
	addBen(t, o)
	const text = "SECRET\r\n\r\nFrom: Ines Falk\r\nSent: Friday, January 8, 2027 8:55 AM\r\nTo: Ben\r\nSubject: Printer\r\n\r\nIt jams"
	description := o.Receive(t, multipartMessage(benAtDesk, "FW: Printer", text))[0].Text("description")
	apptest.AssertContains(t, description, "From: Ines Falk", "It jams")
	apptest.AssertOmits(t, description, "SECRET")
}

func TestAForwardThatOnlyNamesItsAuthorIsThatPersonsTicket(t *testing.T) {
	o := mailtest.NewMailSite(t)
	addBen(t, o)
	ines := o.Create(t, "person", apptest.Fields{"title": "Ines Falk", "email": "ines@k.example"})
	o.Settle(t)
	forward := func(author string) string {
		return multipartMessage(benAtDesk, "FW: Label printer", "Could one of you look at this?\r\n\r\nFrom: "+author+
			"\r\nSent: Friday, January 8, 2027 8:55 AM\r\nTo: Ben Agent\r\nSubject: Label printer\r\n\r\nIt feeds blank labels.")
	}
	if known := o.Receive(t, forward("Ines Falk"))[0]; known.Ref("caller").String() != ines {
		t.Errorf("the requester is %s", o.Desk().NameOf(known.Ref("caller")))
	}
	isOpenlyNamed := func(state *record.State) bool { return strings.HasPrefix(state.Text("description"), "From: Uwe Gast") }
	if !slices.ContainsFunc(o.Receive(t, forward("Uwe Gast")), isOpenlyNamed) {
		t.Error("no description begins with the unknown author")
	}
}
