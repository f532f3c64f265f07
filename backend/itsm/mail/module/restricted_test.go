package module_test

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/integration/channel"
	"holdfast/backend/itsm/integration/integrationtest"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/remote/channels/channelstest"
	"holdfast/backend/remote/remotetest"
	"holdfast/backend/service/sla"
)

// marker is planted in the title, notes and files of restricted records.
const marker = "Zanzibar"

// addHR creates the team HR, whose members are the device's user and further people.
func addHR(t *testing.T, p *apptest.App, members ...string) string {
	t.Helper()
	id := p.Create(t, "team", apptest.Fields{"title": "HR", "members": append(members, p.Actor().Person.String())})
	p.Settle(t)
	return id
}

// addAgent creates a technician with the address name@northlake.example.
func addAgent(t *testing.T, p *apptest.App, name string) string {
	t.Helper()
	return p.Create(t, "person", apptest.Fields{"title": name, "email": name + "@northlake.example", "roles": []string{"technician"}})
}

// mailsTo returns the subjects, texts and file names of the mails to an address.
func mailsTo(mails []*mail.Mail, address string) (all string) {
	for _, m := range mails {
		if slices.ContainsFunc(m.Others, func(to mail.Address) bool { return to.Email == address }) {
			all += m.Subject + "\n" + m.Text + "\n"
			for _, file := range m.Files {
				all += file.Name + "\n"
			}
		}
	}
	return all
}

func TestOnlyMembersAndTheRequesterFollowARestrictedTicket(t *testing.T) {
	o := integrationtest.NewMailSite(t)
	hanna, otto := addAgent(t, o.App, "hanna"), addAgent(t, o.App, "otto")
	hr, billing := addHR(t, o.App, hanna), o.Create(t, "team", apptest.Fields{"title": "Billing"})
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
	apptest.AssertContains(t, mailsTo(mails, "hanna@northlake.example"), marker+" internal")
	apptest.AssertContains(t, mailsTo(mails, "eva@k.example"), "[INC-LYO-00001]", marker+" answer")
	apptest.AssertOmits(t, mailsTo(mails, "eva@k.example"), "internal")
	if len(mails) != 2 || o.Tables().For("delivery").Len() != 3 {
		t.Errorf("want mail to the member and the requester only, got %d mails", len(mails))
	}

	for _, sender := range []string{"carl@k.example", "otto@northlake.example"} {
		o.Receive(t, integrationtest.Message(sender, "Subject: About INC-LYO-00001", "What is this?"))
	}
	if tickets := o.Receive(t, integrationtest.Message("eva@k.example", "Subject: INC-LYO-00001", "More details")); len(tickets) != 3 {
		t.Errorf("want a new ticket for each outsider who quotes the number, and none for the requester, got %d", len(tickets)-1)
	}
	mails = o.Sent(t, 5)
	apptest.AssertOmits(t, mailsTo(mails, "carl@k.example")+mailsTo(mails, "otto@northlake.example"), marker, "More details")

	signIn := portalLogin(t, o)
	requester, colleague, page := signIn("eva@k.example"), signIn("carl@k.example"), "records/"+id
	seen := requester.open(page, "text=Any+news", marker+" complaint", marker+" answer", marker+".txt", "More details", "Any news")
	apptest.AssertOmits(t, seen, "internal", "What is this?")
	apptest.AssertOmits(t, requester.open("tickets", "", marker), "About INC")
	apptest.AssertOmits(t, colleague.open("tickets", "", "About INC")+colleague.open("", "")+colleague.open("status", ""), marker)
	byNumber := "tickets/" + o.Desk().Records().Get(uuid.MustParse(id)).Text("number")
	requester.open(byNumber, "", marker+" complaint")
	colleague.open(byNumber, "", "page does not exist")
	colleague.open(page, "", "page does not exist")
	colleague.open(page, "text=x", "page does not exist")
	o.WaitCommitted(t)
	o.Resolve(t, id, service)
	o.Settle(t)
	requester.open(page+"/survey", "mark=1&text="+marker, "Resolved")
	o.Settle(t)
	for kind, want := range map[string]int{"mail": 4, "task": 1} {
		stored := o.Desk().Records().Find(kind, nil)
		if len(stored) != want || slices.ContainsFunc(stored, func(s *record.State) bool { return s.Space.Team().String() != hr }) {
			t.Errorf("want %d restricted records of the kind %s, got %+v", want, kind, stored)
		}
	}

	requester.open(page+"/solved", "go", "Report again")
	requester.open(page, "text=It+goes+on", "follow-up ticket", marker+" complaint", "This ticket is confidential")
	o.Settle(t)
	requester.open("tickets?q=complaint", "", marker)
	apptest.AssertOmits(t, colleague.open("tickets", "")+colleague.open("tickets?q=complaint", ""), marker)
}

func TestOnlyAMembersReplyIsTheResponseToARestrictedTicket(t *testing.T) {
	o := integrationtest.NewMailSite(t)
	hanna := addAgent(t, o.App, "hanna")
	addAgent(t, o.App, "otto")
	o.TrustServer(t)
	o.Set(t, o.Mailbox, "restrict_tickets_to", addHR(t, o.App, hanna))
	o.Settle(t)
	question := integrationtest.Message("eva@k.example", "Subject: Complaint\r\nCc: otto@northlake.example", "Please help")
	o.Receive(t, question)
	firstResponseAfter := func(sender string) sla.ClockStatus {
		o.Settle(t)
		state := o.Receive(t, integrationtest.Verified(sender, "Cc: eva@k.example\r\n"+inReplyTo(question), "An answer"))[0]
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
	o := integrationtest.NewMailSite(t)
	hr := addHR(t, o.App)
	eva := o.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@k.example", "roles": []string{"requester"}})
	ordinary := o.CreateIncident(t, apptest.Fields{"title": "Printer jams", "caller": eva})
	restricted := o.CreateIncident(t, apptest.Fields{"caller": eva, "restricted_to": hr})
	service := o.CreateLiveService(t, "Payroll")
	o.PublishFile(t, "forms/complaint.yaml", "label: Complaint\nservices: ['*']\ntitle: Complaint\n"+
		"questions: [{key: what, label: What, type: text}]\n")
	o.Settle(t)
	o.Sent(t, 2)
	requester, form := portalLogin(t, o)("eva@k.example"), "order/"+service+"/complaint"
	requester.open("records/"+restricted, "", "This ticket is confidential")
	apptest.AssertOmits(t, requester.open("records/"+ordinary, "", "Printer jams")+requester.open(form, "", "Complaint"), "confidential")
	o.PublishFile(t, "restrictions/defaults.yaml", "forms: [{form: complaint, team: HR}]\n")
	o.Settle(t)
	requester.open(form, "", "This request is confidential")
}

func TestRecentActivityDoesNotAnnounceANewSender(t *testing.T) {
	o := integrationtest.NewMailSite(t)
	o.Set(t, o.Mailbox, "restrict_tickets_to", addHR(t, o.App, addAgent(t, o.App, "hanna")))
	o.Settle(t)
	o.Receive(t, integrationtest.Message("rita@k.example", "Subject: A complaint", "Please help"))
	o.Settle(t)
	apptest.AssertContains(t, o.Body(t, "/people"), "rita@k.example")
	apptest.AssertOmits(t, o.As(addAgent(t, o.App, "otto")).Body(t, "/history?limit=200"), "rita@k.example")
}

func TestARestrictingMailboxKeepsMailOffOtherTickets(t *testing.T) {
	o := integrationtest.NewMailSite(t)
	hr := addHR(t, o.App)
	eva := o.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@k.example"})
	open := o.CreateIncident(t, apptest.Fields{"caller": eva})
	o.Set(t, o.Mailbox, "restrict_tickets_to", hr)
	o.Settle(t)
	tickets := o.Receive(t,
		integrationtest.Message("eva@k.example", "Subject: INC-LYO-00001", marker),
		integrationtest.Message("help@northlake.example", "Subject: "+marker+"\r\nAuto-Submitted: auto-generated", "A loop"),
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
	integrationtest.Connect(t, node, "mailbox", apptest.Fields{"email": "help@northlake.example", "smtp_server": server.Address})
	hr, eva := addHR(t, node), node.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@k.example"})
	node.PublishFile(t, "automation/hr.yaml", "label: HR\nwhen: [created]\nthen:\n  fields: {restricted_to: HR}\n")
	node.Settle(t)
	outsider.CatchUpWith(t, node)
	outsider.CreateIncident(t, apptest.Fields{"title": marker + " sealed", "caller": eva, "restricted_to": hr})
	byRule := node.CreateIncident(t, apptest.Fields{"title": marker + " by rule", "caller": eva})
	site := &integrationtest.MailSite{App: node, SMTP: server}
	waittest.True(t, "the rule", func() bool { return node.Record(t, byRule).Space.IsRestricted() })
	mails := site.Sent(t, 2)
	if apptest.AssertContains(t, mailsTo(mails, "eva@k.example"), marker+" sealed", marker+" by rule"); len(mails) != 2 {
		t.Errorf("want two receipts, got %d", len(mails))
	}
}

func TestADigestLeavesOutRestrictedRecords(t *testing.T) {
	o := integrationtest.NewMailSite(t)
	hanna := addAgent(t, o.App, "hanna")
	hr := addHR(t, o.App, hanna)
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

func TestWebhooksReportOnlyTheRestrictedRecordsOfListedTeams(t *testing.T) {
	apptest.Parallel(t)
	calls := make(chan string, 100)
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		calls <- r.URL.Path + " " + string(body)
	}))
	t.Cleanup(receiver.Close)
	p := apptest.New(t, apptest.Frozen())
	hr := addHR(t, p)
	integrationtest.Connect(t, p, "webhook", apptest.Fields{"url": receiver.URL + "/all"})
	integrationtest.Connect(t, p, "webhook", apptest.Fields{"url": receiver.URL + "/hr", "hook_teams": []string{hr}})
	restricted := p.CreateIncident(t, apptest.Fields{"title": marker, "restricted_to": hr})
	open := p.CreateIncident(t, apptest.Fields{})
	var got []string
	waittest.True(t, "the calls", func() bool {
		for len(calls) > 0 {
			got = append(got, <-calls)
		}
		has := func(path, id string) bool {
			return slices.ContainsFunc(got, func(call string) bool { return strings.HasPrefix(call, path) && strings.Contains(call, id) })
		}
		return has("/all", open) && has("/hr", open) && has("/hr", restricted)
	})
	apptest.AssertOmits(t, fmt.Sprint(got), marker)
	if p.Settle(t); len(p.Desk().Records().Referring("delivery", "about", uuid.MustParse(restricted))) != 1 {
		t.Errorf("want one call about the restricted ticket, got %v", got)
	}
}

func TestChannelsGetOnlyTheNumberOfARestrictedIncident(t *testing.T) {
	apptest.Parallel(t)
	p, chat, sms := apptest.New(t, apptest.Frozen()), channelstest.Start(t, channel.Slack), channelstest.Start(t, channel.TwilioSMS)
	chat.Config.MajorUpdates = true
	saveChannel(t, p, chat)
	saveChannel(t, p, sms)
	hanna, otto := addAgent(t, p, "hanna"), addAgent(t, p, "otto")
	p.Set(t, hanna, "emergency_phone", "+447700900111")
	p.Set(t, otto, "emergency_phone", "+447700900222")
	hr := addHR(t, p, hanna)
	p.Create(t, "rota", apptest.Fields{
		"title": "Nights", "members": []string{otto}, "called_last": hanna, "first_hand_over": p.Clock.Now().Add(-time.Hour), "zone": "UTC",
	})
	p.PublishFile(t, "chat-rules/new.yaml", "label: New\nwhen: [created]\nthen:\n  chat:\n    - {channel: slack, text: 'New: {title}'}\n")
	p.Clock.Advance(time.Second)
	id := p.CreateIncident(t, apptest.Fields{"title": marker, "impact": "1", "urgency": "3", "restricted_to": hr})
	apptest.AssertContains(t, chat.WaitFor(t, 1)[0].Text, "INC-LYO-00001", "Restricted record")
	p.Set(t, id, "urgency", "1") // A page does not wait for the commit, so the incident becomes critical only once it has its number.
	p.WaitForText(t, "/tickets/"+id, "otto has not been paged")
	page := sms.WaitFor(t, 1)[0]
	if apptest.AssertContains(t, page.Text, "INC-LYO-00001", "Restricted record"); page.To != "+447700900111" {
		t.Errorf("the first page goes to %s, not to the member", page.To)
	}
	apptest.AssertOmits(t, page.Text, "has not acknowledged") // otto was never paged
	open := p.CreateIncident(t, apptest.Fields{})
	for _, update := range [][2]string{{id, marker}, {open, "Switch is broken"}} {
		major := apptest.Post[struct{ ID string }](t, p, "/tickets/"+update[0]+"/major", nil).ID
		apptest.Post[any](t, p, "/majors/"+major+"/updates", apptest.Fields{"text": update[1], "callers": true})
		p.Settle(t)
	}
	waittest.True(t, "the unrestricted update", func() bool { return strings.Contains(fmt.Sprint(chat.Received()), "Switch is broken") })
	apptest.AssertOmits(t, fmt.Sprint(chat.Received(), sms.Received()), marker, "+447700900222")
}
