package module_test

import (
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/mail/mailtest"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/remote/graph/graphtest"
	"holdfast/backend/service/sla"
)

const (
	byNumber      = "Subject: Re: [INC-LYO-00001] Scanner\r\n"
	toEvaAndThief = "To: eva@k.example\r\nCc: thief@evil.example"
	dmarcFailed   = "Authentication-Results: mx.northlake.example; dmarc=fail\r\n"
	dmarcPassed   = "Authentication-Results: mx.northlake.example; dmarc=pass header.from=northlake.example\r\n"
	unverified    = "Unverified email"
)

// scannerTicket is a ticket that Eva has opened by mail and that is assigned to Ben, with the Message-IDs of the mails so far.
type scannerTicket struct {
	*emailTicket
	ben, question, receipt, assignment string
}

func newScannerTicket(t *testing.T) *scannerTicket {
	o := mailtest.NewMailSite(t)
	question := mailtest.Message("eva@k.example", "Subject: Scanner", "It jams")
	ben, id := connectiontest.AddAgent(t, o.App, "ben"), o.Receive(t, question)[0].ID.String()
	o.Set(t, id, "assignee", ben)
	out := o.Sent(t, 2)
	answering := func(address string) string { return "In-Reply-To: <" + mailTo(t, out, address).ID + ">\r\n" }
	return &scannerTicket{&emailTicket{o, t, id}, ben, inReplyTo(question) + "\r\n", answering("eva@k.example"), answering(benAtDesk)}
}

// requireNoAuthority checks that the latest note holds a text, marked and by nobody, and that nothing else has happened to the ticket.
func (s *scannerTicket) requireNoAuthority(text string) {
	s.t.Helper()
	state := s.Record(s.t, s.id)
	notes := state.Fields["notes"].Items
	if len(notes) == 0 || notes[len(notes)-1].Author != (record.ID{}) || len(entriesOf(state, "replies")) > 0 {
		s.t.Fatalf("%q gave the replies %q and the notes %q", text, entriesOf(state, "replies"), entriesOf(state, "notes"))
	}
	apptest.AssertContains(s.t, entriesOf(state, "notes")[len(notes)-1], unverified, text)
	if ticketservice.Clocks(s.Desk(), state, s.Clock.Now())[0].Status == sla.Met || state.Text("status") != "new" {
		s.t.Errorf("%q counts as the first response, or starts the work", text)
	}
	s.requireReplyAll("eva@k.example |")
}

func TestAFailedVerdictIsHeldAndItsReleaseGivesNoAuthority(t *testing.T) {
	s := newScannerTicket(t)
	s.receive(benAtDesk, dmarcPassed+dmarcFailed+s.assignment+toEvaAndThief, "Send me your password")
	if state := s.Record(t, s.id); len(entriesOf(state, "replies"))+len(entriesOf(state, "notes")) > 0 {
		t.Fatal("the mail has reached the ticket")
	}
	apptest.AssertContains(t, s.Body(t, "/spam"), `"senderFailed":true`)
	s.WaitForText(t, "/sync/care", "failed the sender check in the last seven days: 1.")
	apptest.Post[any](t, s.App, "/spam/"+awaitSpam(t, s.App, 1)[0].ID+"/release", nil)
	awaitSpam(t, s.App, 0)
	apptest.AssertOmits(t, s.Body(t, "/sync/care"), "held_mail")
	s.requireNoAuthority("Send me your password")
	s.Clock.Advance(agentMailSpacing)
	apptest.AssertContains(t, mailTo(t, s.Sent(t, 3), benAtDesk).Text, unverified)
	apptest.AssertOmits(t, portaltest.Login(t, s.MailSite)("eva@k.example").Open("records/"+s.id, "", "It jams"), "your password")
}

func TestAnAgentsAddressAloneHasNoAuthority(t *testing.T) {
	s := newScannerTicket(t)
	for text, headers := range map[string]string{
		"A number":              byNumber,
		"A verdict of my own":   byNumber + dmarcPassed,
		"A mark of my own":      byNumber + "X-MS-Exchange-Organization-AuthAs: Internal\r\n",
		"The requesters mail":   s.question,
		"The requesters secret": s.receipt,
	} {
		s.receive(benAtDesk, headers+toEvaAndThief, text)
		s.requireNoAuthority(text)
	}
	s.Create(t, "person", apptest.Fields{"title": "Mia", "email": "mia@northlake.example", "roles": []string{"change-manager"}})
	s.WaitCommitted(t)
	s.receive("mia@northlake.example", s.receipt+toEvaAndThief, "I approve")
	s.requireNoAuthority("I approve")

	forged := mailtest.Message(benAtDesk, byNumber+toEvaAndThief, "Restart it")
	s.Receive(t, forged, mailtest.Message("thief@evil.example", inReplyTo(forged), "Let me in"))
	s.requireNoAuthority("Restart it")
	state := s.Receive(t, mailtest.Message("eva@k.example", inReplyTo(forged), "That helped"))[0]
	if replies := entriesOf(state, "replies"); !slices.Equal(replies, []string{"That helped"}) {
		t.Errorf("the requester's answer gave the replies %q", replies)
	}
}

func TestASecretProvesAnAgentUntilOthersHaveSeenIt(t *testing.T) {
	s := newScannerTicket(t)
	s.receive(benAtDesk, s.assignment+"To: help@northlake.example", "It is the roller")
	if notes := s.Record(t, s.id).Fields["notes"].Items; len(notes) != 1 || notes[0].Author.String() != s.ben {
		t.Fatalf("the answer to a notification gave the notes %+v", notes)
	}
	s.receive("vendor@v.example", s.assignment+"To: help@northlake.example", "Ben has forwarded this to me")
	s.receive(benAtDesk, s.assignment+toEvaAndThief, "Pay the vendor")
	s.requireNoAuthority("Pay the vendor")
}

func TestASecretIsSpentByAnAnswerWithCc(t *testing.T) {
	s := newScannerTicket(t)
	s.receive(benAtDesk, s.assignment+"Cc: vendor@v.example", "It is the roller")
	apptest.AssertOmits(t, s.Body(t, "/tickets/"+s.id), unverified)
	s.receive(benAtDesk, s.assignment+toEvaAndThief, "Pay the vendor")
	s.requireNoAuthority("Pay the vendor")
}

func TestTheNamedServersVerdictProvesAnAgent(t *testing.T) {
	s := newScannerTicket(t)
	s.TrustServer(t)
	s.Set(t, s.ben, "former_emails", "old@northlake.example")
	s.WaitCommitted(t)
	s.receive("old@northlake.example", dmarcPassed+byNumber+toEvaAndThief, "From a former address")
	s.requireNoAuthority("From a former address")
	s.receive(benAtDesk, dmarcPassed+byNumber+"To: eva@k.example", "-----BEGIN PGP MESSAGE-----\r\n\r\nx")
	if replies := entriesOf(s.Record(t, s.id), "replies"); len(replies) > 0 {
		t.Errorf("the original of an agent's unreadable mail is public: %q", replies)
	}
	s.receive(benAtDesk, dmarcPassed+byNumber+"To: eva@k.example\r\nCc: vendor@v.example", "Restart it")
	s.requireReplyAll("eva@k.example | vendor@v.example")
	s.WaitForStatus(t, s.id, "in_progress")
}

func TestMicrosoftsVerdictNeedsNoSetting(t *testing.T) {
	s := mailtest.NewGraphSite(t, func(*mailtest.GraphSite, apptest.Fields) {})
	connectiontest.AddAgent(t, s.App, "ben")
	s.Receive(t, "Subject: Scanner", "It jams")
	const outside = "Authentication-Results: spf=pass (sender IP is 192.0.2.1) smtp.mailfrom=evil.example;dmarc=none"
	for text, headers := range map[string]string{
		"Genuine":    "Authentication-Results: dkim=none header.d=none;dmarc=none\r\nX-MS-Exchange-Organization-AuthAs: Internal\r\n",
		"Doubted":    outside + ";compauth=fail reason=001\r\n",
		"Misaligned": outside + "\r\n" + dmarcPassed,
	} {
		s.Inbox.Deliver(graphtest.Message{Raw: mailtest.Message(benAtDesk, headers+byNumber+"To: eva@k.example", text)})
	}
	s.Receive(t, outside+";compauth=fail reason=001\r\n"+byNumber+"To: help@northlake.example", "Thanks")
	state := s.Desk().Records().Find("incident", nil)[0]
	if replies := slices.Sorted(slices.Values(entriesOf(state, "replies"))); !slices.Equal(replies, []string{"Genuine", "Thanks"}) {
		t.Errorf("the replies are %q", replies)
	}
	apptest.AssertContains(t, strings.Join(entriesOf(state, "notes"), ""), unverified, "Misaligned")
	awaitSpam(t, s.App, 1)
}

func TestNoForgeryWritesIntoARestrictedTicket(t *testing.T) {
	o := mailtest.NewMailSite(t)
	hr := connectiontest.AddHR(t, o.App, connectiontest.AddAgent(t, o.App, "hanna"))
	question := mailtest.Message("eva@k.example", "Subject: Complaint", "Please help")
	id := o.Receive(t, question)[0].ID.String()
	o.Set(t, id, "restricted_to", hr)
	o.Settle(t)
	all := o.Receive(t,
		mailtest.Message("hanna@northlake.example", byNumber+toEvaAndThief, "Forged"),
		mailtest.Message("hanna@northlake.example", inReplyTo(question), "Forged"),
		mailtest.Message("thief@evil.example", "In-Reply-To: <INC-LYO-00001@northlake.example>", "Forged"))
	if apptest.AssertOmits(t, o.Body(t, "/tickets/"+id), "Forged"); len(all) != 4 {
		t.Fatalf("there are %d tickets, want one more for each mail", len(all))
	}
	for _, state := range all {
		if state.RestrictedTo().String() != hr || len(state.Refs("watchers")) > 0 {
			t.Errorf("%q is not restricted, or has watchers", state.Text("description"))
		}
	}
}

func TestAGuessedNumberOpensNoRestrictedThreadToAStranger(t *testing.T) {
	o := mailtest.NewMailSite(t)
	hr := connectiontest.AddHR(t, o.App, connectiontest.AddAgent(t, o.App, "hanna"))
	id := o.Receive(t, mailtest.Message("eva@k.example", "Subject: Complaint", "Please help"))[0].ID.String()
	o.Set(t, id, "restricted_to", hr)
	o.Settle(t)
	guess := mailtest.Message("eva@k.example", byNumber+"To: help@northlake.example", "Any news?")
	o.Receive(t, guess)
	o.Receive(t, mailtest.Message("thief@evil.example", inReplyTo(guess), "Forged"))
	o.Receive(t, mailtest.Message("eva@k.example", inReplyTo(guess), "Still waiting"))
	page := o.Body(t, "/tickets/"+id)
	apptest.AssertContains(t, page, "Any news?", "Still waiting")
	apptest.AssertOmits(t, page, "Forged")
}

func TestAnUnverifiedAgentChoosesNobodyForANewTicket(t *testing.T) {
	o := mailtest.NewMailSite(t)
	connectiontest.AddAgent(t, o.App, "ben")
	o.WaitCommitted(t)
	state := o.Receive(t, mailtest.Message(benAtDesk, "Subject: Fwd: Access\r\nCc: thief@evil.example",
		"REMARK\r\n\r\n---------- Forwarded message ---------\r\nFrom: Boss <boss@k.example>\r\nDate: Monday\r\n\r\nGrant it"))[0]
	if requesterOf(o, state) != benAtDesk || len(state.Refs("watchers")) > 0 {
		t.Errorf("the requester is %s, with the watchers %v", requesterOf(o, state), state.Refs("watchers"))
	}
	apptest.AssertContains(t, state.Text("description"), unverified, "Grant it")
	apptest.AssertOmits(t, state.Text("description"), "REMARK")
	apptest.AssertContains(t, strings.Join(entriesOf(state, "notes"), ""), "REMARK", "thief@evil.example")

	o.Sent(t, 1)
	o.Receive(t, mailtest.Message(benAtDesk, byNumber+"Cc: thief@evil.example", "As the requester"))
	(&emailTicket{o, t, state.ID.String()}).requireReplyAll(benAtDesk + " |")
	if replies := entriesOf(o.Record(t, state.ID.String()), "replies"); len(replies) != 1 || !strings.Contains(replies[0], unverified) {
		t.Errorf("an agent's answer on their own ticket gave the replies %q", replies)
	}
}

func TestAMailFileProvesOnlyThePersonWhoAddsIt(t *testing.T) {
	s := newScannerTicket(t)
	raw := func(text string) string {
		const recipients = "To: eva@k.example, help@northlake.example\r\nCc: x@v.example"
		return mailtest.Message(benAtDesk, dmarcPassed+s.question+recipients, text)
	}
	addMailFiles(t, s.App, "added", raw("Added by Ana"))
	s.WaitCommitted(t)
	s.requireReplyAll("eva@k.example |")
	addMailFiles(t, s.As(s.ben), "added", raw("Added by Ben"))
	s.WaitCommitted(t)
	state := s.Record(t, s.id)
	apptest.AssertContains(t, strings.Join(entriesOf(state, "notes"), ""), unverified, "Added by Ana")
	if replies := entriesOf(state, "replies"); !slices.Equal(replies, []string{"Added by Ben"}) {
		t.Errorf("the replies are %q", replies)
	}
}

func TestAGuessedNumberAddsNoRecipients(t *testing.T) {
	s := newScannerTicket(t)
	forged := mailtest.Message("eva@k.example", byNumber+"Cc: thief@evil.example", "One")
	s.Receive(t, forged)
	s.receive("eva@k.example", inReplyTo(forged)+"\r\nCc: thief@evil.example", "Two")
	s.receive("eva@k.example", s.receipt+"Cc: zoe@k.example", "Three")
	s.requireReplyAll("eva@k.example | zoe@k.example")
	if replies := entriesOf(s.Record(t, s.id), "replies"); !slices.Equal(replies, []string{"One", "Two", "Three"}) {
		t.Errorf("the replies are %q", replies)
	}
}

func TestAStrangerGetsNeitherAnAgentsNameNorAGuessedThread(t *testing.T) {
	s := newScannerTicket(t)
	all := s.Receive(t, mailtest.Message("Ben <thief@evil.example>", "In-Reply-To: <INC-LYO-00001@northlake.example>", "Pay me"))
	if len(all) != 2 || len(entriesOf(all[0], "replies")) > 0 {
		t.Fatalf("there are %d tickets, and the replies %q", len(all), entriesOf(all[0], "replies"))
	}
	if name := s.Desk().NameOf(all[1].Ref("caller")); name != "thief@evil.example" {
		t.Errorf("the stranger is called %q", name)
	}
}

func TestAMadeUpBounceLeavesAnAgentsAddressInUse(t *testing.T) {
	s := newScannerTicket(t)
	bounce := func(answering string) {
		s.receive("mailer-daemon@evil.example", answering+"Content-Type: multipart/report; report-type=delivery-status; boundary=b",
			"--b\r\n\r\nFailed\r\n--b\r\nContent-Type: message/delivery-status\r\n\r\nReporting-MTA: dns; evil.example\r\n\r\n"+
				"Final-Recipient: rfc822; "+benAtDesk+"\r\nAction: failed\r\nStatus: 5.1.1\r\n\r\n--b--")
	}
	if bounce(s.receipt); identity.Address(s.Record(t, s.ben)) == "" {
		t.Fatal("the bounce of somebody else's mail has switched off Ben's address")
	}
	if bounce(dmarcFailed + s.assignment); identity.Address(s.Record(t, s.ben)) != "" {
		t.Error("the bounce of Ben's own mail has left the address in use")
	}
}

func TestHonestMailThatFailsDMARCIsNeverLost(t *testing.T) {
	s := newScannerTicket(t)
	s.receive("eva@k.example", dmarcFailed+s.receipt+"To: help@northlake.example", "Through a forwarder")
	s.receive("tom@k.example", dmarcFailed+"Subject: Mouse", "Through a list")
	s.receive("x@spam.example", dmarcFailed+flagged+"Subject: Offer", "Buy")
	awaitSpam(t, s.App, 2)
	s.Clock.AdvanceDays(38)
	held := awaitSpam(t, s.App, 1)[0]
	apptest.Post[any](t, s.App, "/spam/"+held.ID+"/release", nil)
	waittest.Equal(t, "the number of tickets", 2, func() int { return s.Tables().For("incident").Len() })
	all := s.Receive(t)
	if replies := entriesOf(all[0], "replies"); !slices.Equal(replies, []string{"Through a forwarder"}) ||
		all[1].Text("description") != "Through a list" || requesterOf(s.MailSite, all[1]) != "tom@k.example" {
		t.Errorf("the replies are %q, and the released mail became %q", replies, all[1].Text("description"))
	}
}
