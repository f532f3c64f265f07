package module_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/mail/mailtest"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/remote/remotetest"
	"holdfast/backend/service/sla"
)

const marker = connectiontest.Marker

func TestOnlyMembersAndTheRequesterFollowARestrictedTicket(t *testing.T) {
	o := mailtest.NewMailSite(t)
	hanna, otto := connectiontest.AddAgent(t, o.App, "hanna"), connectiontest.AddAgent(t, o.App, "otto")
	hr, billing := connectiontest.AddHR(t, o.App, hanna), o.Create(t, "team", apptest.Fields{"title": "Billing"})
	eva := o.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@k.example", "team": billing})
	carl := o.Create(t, "person", apptest.Fields{"title": "Carl", "email": "carl@k.example", "team": billing})
	service := o.CreateLiveService(t, "Payroll")
	o.Set(t, o.Mailbox, "restrict_tickets_to", hr)
	o.Settle(t)
	state := o.Receive(t, multipartMessage("eva@k.example", marker+" complaint", "Please help", filePart(marker+".txt")))[0]
	id := state.ID.String()
	if o.WaitCommitted(t); state.Space.Team().String() != hr {
		t.Fatalf("the mailbox's ticket is in the space %s", state.Space)
	}
	mention := func(person string) apptest.Fields {
		return apptest.Fields{"op": "add", "field": "mentioned", "value": person}
	}
	for _, person := range []string{otto, carl} {
		o.Edit(t, id, apptest.Fields{"op": "add", "field": "watchers", "value": person})
	}
	o.Edit(t, id,
		apptest.Fields{"op": "append", "field": "notes", "value": apptest.Fields{"text": marker + " internal"}},
		mention(hanna), mention(otto), mention(eva),
	)
	o.Comment(t, id, "replies", marker+" answer")
	mails := o.Sent(t, 3)
	apptest.AssertContains(t, mailtest.MailsTo(mails, "hanna@northlake.example"), marker+" internal")
	apptest.AssertContains(t, mailtest.MailsTo(mails, "eva@k.example"), "[INC-LYO-00001]", marker+" answer")
	apptest.AssertOmits(t, mailtest.MailsTo(mails, "eva@k.example"), "internal")
	if len(mails) != 2 || o.Tables().For("delivery").Len() != 3 {
		t.Errorf("want mail to the member and the requester only, got %d mails", len(mails))
	}

	for _, sender := range []string{"carl@k.example", "otto@northlake.example"} {
		o.Receive(t, mailtest.Message(sender, "Subject: About INC-LYO-00001", "What is this?"))
	}
	if tickets := o.Receive(t, mailtest.Message("eva@k.example", "Subject: INC-LYO-00001", "More details")); len(tickets) != 3 {
		t.Errorf("want a new ticket for each outsider who quotes the number, and none for the requester, got %d", len(tickets)-1)
	}
	mails = o.Sent(t, 5)
	toOutsiders := mailtest.MailsTo(mails, "carl@k.example") + mailtest.MailsTo(mails, "otto@northlake.example")
	apptest.AssertOmits(t, toOutsiders, marker, "More details")

	signIn := portaltest.Login(t, o)
	requester, colleague, page := signIn("eva@k.example"), signIn("carl@k.example"), "records/"+id
	seen := requester.Open(page, "text=Any+news", marker+" complaint", marker+" answer", marker+".txt", "More details", "Any news")
	apptest.AssertOmits(t, seen, "internal", "What is this?")
	apptest.AssertOmits(t, requester.Open("tickets", "", marker), "About INC")
	apptest.AssertOmits(t, colleague.Open("tickets", "", "About INC")+colleague.Open("", "")+colleague.Open("status", ""), marker)
	byNumber := "tickets/" + o.Desk().Records().Get(uuid.MustParse(id)).Text("number")
	requester.Open(byNumber, "", marker+" complaint")
	colleague.Open(byNumber, "", "page does not exist")
	colleague.Open(page, "", "page does not exist")
	colleague.Open(page, "text=x", "page does not exist")
	o.WaitCommitted(t)
	o.Resolve(t, id, service)
	o.Settle(t)
	requester.Open(page+"/survey", "mark=1&text="+marker, "Resolved")
	o.Settle(t)
	for kind, want := range map[string]int{"mail": 4, "task": 1} {
		stored := o.Desk().Records().Find(kind, nil)
		if len(stored) != want || slices.ContainsFunc(stored, func(s *record.State) bool { return s.Space.Team().String() != hr }) {
			t.Errorf("want %d restricted records of the kind %s, got %+v", want, kind, stored)
		}
	}

	requester.Open(page+"/solved", "go", "Report again")
	requester.Open(page, "text=It+goes+on", "follow-up ticket", marker+" complaint", "This ticket is confidential")
	o.Settle(t)
	requester.Open("tickets?q=complaint", "", marker)
	apptest.AssertOmits(t, colleague.Open("tickets", "")+colleague.Open("tickets?q=complaint", ""), marker)
}

func TestOnlyAMembersReplyIsTheResponseToARestrictedTicket(t *testing.T) {
	o := mailtest.NewMailSite(t)
	hanna := connectiontest.AddAgent(t, o.App, "hanna")
	connectiontest.AddAgent(t, o.App, "otto")
	o.TrustServer(t)
	o.Set(t, o.Mailbox, "restrict_tickets_to", connectiontest.AddHR(t, o.App, hanna))
	o.Settle(t)
	question := mailtest.Message("eva@k.example", "Subject: Complaint\r\nCc: otto@northlake.example", "Please help")
	o.Receive(t, question)
	firstResponseAfter := func(sender string) sla.ClockStatus {
		o.Settle(t)
		state := o.Receive(t, mailtest.Verified(sender, "Cc: eva@k.example\r\n"+inReplyTo(question), "An answer"))[0]
		clocks := ticketservice.Clocks(o.Desk(), state, o.Services().Now())
		return clocks[slices.IndexFunc(clocks, func(c sla.Clock) bool { return c.Metric == sla.FirstResponse })].Status
	}
	if firstResponseAfter("otto@northlake.example") == sla.Met {
		t.Error("the reply of an agent outside the team meets the first response target")
	}
	if status := firstResponseAfter("hanna@northlake.example"); status != sla.Met {
		t.Errorf("after a member's reply, the first response is %s", status)
	}
}

func TestThePortalSaysWhatIsConfidential(t *testing.T) {
	o := mailtest.NewMailSite(t)
	hr := connectiontest.AddHR(t, o.App)
	eva := o.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@k.example", "roles": []string{"requester"}})
	ordinary := o.CreateIncident(t, apptest.Fields{"title": "Printer jams", "caller": eva})
	restricted := o.CreateIncident(t, apptest.Fields{"caller": eva, "restricted_to": hr})
	service := o.CreateLiveService(t, "Payroll")
	o.PublishFile(t, "forms/complaint.yaml", "label: Complaint\nservices: ['*']\ntitle: Complaint\n"+
		"questions: [{key: what, label: What, type: text}]\n")
	o.Settle(t)
	o.Sent(t, 2)
	requester, form := portaltest.Login(t, o)("eva@k.example"), "order/"+service+"/complaint"
	requester.Open("records/"+restricted, "", "This ticket is confidential")
	apptest.AssertOmits(t, requester.Open("records/"+ordinary, "", "Printer jams")+requester.Open(form, "", "Complaint"), "confidential")
	o.PublishFile(t, "restrictions/defaults.yaml", "forms: [{form: complaint, team: HR}]\n")
	o.Settle(t)
	requester.Open(form, "", "This request is confidential")
}

func TestRecentActivityDoesNotAnnounceANewSender(t *testing.T) {
	o := mailtest.NewMailSite(t)
	o.Set(t, o.Mailbox, "restrict_tickets_to", connectiontest.AddHR(t, o.App, connectiontest.AddAgent(t, o.App, "hanna")))
	o.Settle(t)
	o.Receive(t, mailtest.Message("rita@k.example", "Subject: A complaint", "Please help"))
	o.Settle(t)
	apptest.AssertContains(t, o.Body(t, "/people"), "rita@k.example")
	apptest.AssertOmits(t, o.As(connectiontest.AddAgent(t, o.App, "otto")).Body(t, "/history?limit=200"), "rita@k.example")
}

func TestARestrictingMailboxKeepsMailOffOtherTickets(t *testing.T) {
	o := mailtest.NewMailSite(t)
	hr := connectiontest.AddHR(t, o.App)
	eva := o.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@k.example"})
	open := o.CreateIncident(t, apptest.Fields{"caller": eva})
	o.Set(t, o.Mailbox, "restrict_tickets_to", hr)
	o.Settle(t)
	tickets := o.Receive(t,
		mailtest.Message("eva@k.example", "Subject: INC-LYO-00001", marker),
		mailtest.Message("help@northlake.example", "Subject: "+marker+"\r\nAuto-Submitted: auto-generated", "A loop"),
	)
	o.Settle(t)
	apptest.AssertOmits(t, o.Body(t, "/tickets/"+open), marker)
	stored := o.Desk().Records().Find("mail", nil)
	if len(tickets) != 2 || len(stored) != 2 || stored[1].Text("mail_outcome") != "set_aside" {
		t.Fatalf("want a new ticket and a quarantined mail, got %d tickets and %+v", len(tickets), stored)
	}
	for _, state := range append(stored, tickets[1]) {
		if state.Space.Team().String() != hr {
			t.Errorf("the %s is in the space %s", state.Kind, state.Space)
		}
	}
}

func TestTheRequesterGetsAReceiptHoweverTheTicketIsRestricted(t *testing.T) {
	apptest.Parallel(t)
	server, node := remotetest.StartSMTP(t), apptest.New(t, apptest.Joinable())
	outsider := node.AddDesktop(t, "Otto")
	connectiontest.Connect(t, node, "mailbox", apptest.Fields{"email": "help@northlake.example", "smtp_server": server.Address})
	hr, eva := connectiontest.AddHR(t, node), node.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@k.example"})
	node.PublishFile(t, "automation/hr.yaml", "label: HR\nwhen: [created]\nthen:\n  fields: {restricted_to: HR}\n")
	node.Settle(t)
	outsider.CatchUpWith(t, node)
	outsider.CreateIncident(t, apptest.Fields{"title": marker + " sealed", "caller": eva, "restricted_to": hr})
	byRule := node.CreateIncident(t, apptest.Fields{"title": marker + " by rule", "caller": eva})
	site := &mailtest.MailSite{App: node, SMTP: server}
	waittest.True(t, "the rule", func() bool { return node.Record(t, byRule).Space.IsRestricted() })
	mails := site.Sent(t, 2)
	if apptest.AssertContains(t, mailtest.MailsTo(mails, "eva@k.example"), marker+" sealed", marker+" by rule"); len(mails) != 2 {
		t.Errorf("want two receipts, got %d", len(mails))
	}
}

func TestADigestLeavesOutRestrictedRecords(t *testing.T) {
	o := mailtest.NewMailSite(t)
	hanna := connectiontest.AddAgent(t, o.App, "hanna")
	hr := connectiontest.AddHR(t, o.App, hanna)
	o.CreateIncident(t, apptest.Fields{"title": marker, "assignee": hanna, "restricted_to": hr})
	for range 4 {
		o.CreateIncident(t, apptest.Fields{"assignee": hanna})
	}
	mails := o.Sent(t, 5)
	if len(mails) != 2 {
		t.Fatalf("want a digest and a separate mail, got %d", len(mails))
	}
	apptest.AssertContains(t, mails[0].Subject+mails[1].Subject, "Notification digest: updates to 4 records")
	apptest.AssertContains(t, mails[0].Text+mails[1].Text, "not added to any of these records")
	for _, m := range mails {
		if text := m.Subject + m.Text; strings.Contains(text, marker) == strings.Contains(text, "No connection") {
			t.Errorf("want either the restricted ticket or the others in %q", text)
		}
	}
}
