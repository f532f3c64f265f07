package module_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/itsm/mail/mailtest"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/remote/graph/graphtest"
	"holdfast/backend/remote/remotetest"
)

// expectTest runs a mailbox's test, and checks the statuses of its steps and parts of what it says.
func expectTest(t *testing.T, p *apptest.App, id, to, wantStatuses string, wantTexts ...string) {
	t.Helper()
	path := "/connections/" + id + "/test"
	result := apptest.Post[mailservice.MailboxTest](t, p, path, apptest.Fields{"to": to})
	waittest.For(t, "the test to finish", func() (string, bool) {
		result = apptest.Get[mailservice.MailboxTest](t, p, path)
		return result.State, result.State == "passed" || result.State == "failed"
	})
	var statuses []string
	for _, step := range result.Steps {
		statuses = append(statuses, step.Status)
	}
	if got := strings.Join(statuses, " "); got != wantStatuses || (result.State == "failed") != strings.Contains(got, "failed") {
		t.Errorf("the test has %s with the steps\n%s, want\n%s\n%v", result.State, got, wantStatuses, result.Steps)
	}
	apptest.AssertContains(t, fmt.Sprint(result.Steps), wantTexts...)
}

func saveSecret(t *testing.T, p *apptest.App, id, secret string, isRelay bool) {
	t.Helper()
	apptest.Post[any](t, p, "/connections/"+id+"/secret", apptest.Fields{"secret": secret, "relay": isRelay})
}

func TestTheLeaderTestsEachStepOfAMailboxAndLeavesItsMailAlone(t *testing.T) {
	apptest.Parallel(t)
	inbox, outbox := remotetest.StartIMAP(t), remotetest.StartSMTP(t)
	for range 2 {
		inbox.Deliver(t, mailtest.Message("eva@k.example", "Subject: Scanner", "It jams"))
	}
	p := apptest.New(t)
	certificate, _ := remotetest.Certificate()
	id := p.Create(t, "mailbox", apptest.Fields{
		"title": "IT", "email": "help@northlake.example", "imap_server": "imaps://" + inbox.Address, "smtp_server": outbox.Address,
		"paused": true,
	})
	expectTest(t, p, id, "", "skipped skipped failed skipped skipped skipped failed skipped", "Enter the password")

	saveSecret(t, p, id, remotetest.Password, false)
	expectTest(t, p, id, "", "passed failed skipped skipped passed failed skipped skipped", "does not start with TLS", "does not trust")

	p.Set(t, id, "imap_server", inbox.Address)
	p.Edit(t, id, apptest.Fields{"op": "text", "field": "trusted_certificate", "value": certificate})
	saveSecret(t, p, id, "wrong", false)
	outbox.Respond(t, "AUTH", "535 5.7.139 Authentication unsuccessful, basic authentication is disabled.")
	expectTest(
		t, p, id, "", "passed passed failed skipped passed passed failed skipped",
		"enter the secret again", "not a wrong password", "535 5.7.139 Authentication",
	)

	saveSecret(t, p, id, remotetest.Password, false)
	p.Set(t, id, "mail_folder", "Missing")
	outbox.Respond(t, "AUTH", "")
	outbox.Respond(t, "DATA", "554 5.2.252 SendAsDenied; ana@northlake.example not allowed to send as help@northlake.example")
	expectTest(t, p, id, "ada@northlake.example", "passed passed passed failed passed passed passed failed", "cannot be opened", "Send As")

	p.Set(t, id, "mail_folder", "INBOX")
	outbox.Respond(t, "DATA", "")
	expectTest(t, p, id, "ada@northlake.example", "passed passed passed warning passed passed passed passed", "2 unread emails", "TLS 1.3")
	if sent, tickets := len(outbox.Take(t)), p.Tables().For("incident").Len(); sent != 1 || inbox.Unread(t) != 2 || tickets > 0 {
		t.Errorf("%d mails were sent, %d are unread, and there are %d tickets", sent, inbox.Unread(t), tickets)
	}
	p.AssertRefused(t, "/connections/"+id+"/test", apptest.Fields{"to": "a@n.example, b@n.example"}, "Enter one email address")
}

func TestTheMailboxTestCoversGraphAndARelay(t *testing.T) {
	apptest.Parallel(t)
	microsoft, relay := graphtest.Start(t), remotetest.StartSMTP(t)
	mailbox := microsoft.AddMailbox("help@northlake.example")
	mailbox.Deliver(graphtest.Message{Raw: mailtest.Message("eva@k.example", "Subject: Scanner", "It jams")})
	p := apptest.New(t)
	fields := apptest.Fields(mailbox.Fields())
	fields["title"], fields["paused"] = "IT", true
	fields["trusted_certificate"], _ = remotetest.Certificate()
	id := p.Create(t, "mailbox", fields)
	saveSecret(t, p, id, "the-id-of-the-secret", false)
	expectTest(t, p, id, "", "passed warning failed skipped passed warning failed skipped", "not its Secret ID", "AADSTS7000215")

	saveSecret(t, p, id, graphtest.Secret, false)
	microsoft.Configure(func(s *graphtest.Settings) { s.Permissions = []string{graphtest.MailSend} })
	expectTest(t, p, id, "ada@northlake.example", "passed warning passed failed passed warning passed passed", "grant admin consent")

	microsoft.Configure(func(s *graphtest.Settings) { s.Permissions = []string{graphtest.MailReadWrite} })
	p.Set(t, id, "relay_server", relay.Address)
	p.Set(t, id, "relay_account", "holdfast")
	saveSecret(t, p, id, remotetest.Password, true)
	expectTest(t, p, id, "ada@northlake.example", "passed warning passed warning passed passed passed passed", "1 unread email would")
	if byGraph, byRelay := len(microsoft.TakeSent()), len(relay.Take(t)); byGraph != 1 || byRelay != 1 || mailbox.Unread() != 1 {
		t.Errorf("Graph sent %d mails and the relay %d, and %d are unread", byGraph, byRelay, mailbox.Unread())
	}
}

func TestOnlyAdministratorsTestAMailboxOrGiveConsent(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	id := ana.Create(t, "mailbox", apptest.Fields{
		"title": "IT", "email": "help@northlake.example", "imap_server": remotetest.StartIMAP(t).Address, "paused": true,
	})
	ana.WaitCommitted(t)
	ben.CatchUpWith(t, ana)
	ben.AssertRefused(t, "/connections/"+id+"/test", apptest.Fields{}, "forbidden")
	ben.AssertRefused(t, "/connections/"+id+"/google-consent", apptest.Fields{"clientSecret": "x"}, "forbidden")
	saveSecret(t, ana, id, remotetest.Password, false)
	expectTest(t, ana, id, "", "passed warning passed passed", "not encrypted", "no unread emails")
	ben.WaitForText(t, "/connections/"+id+"/test", `"state":"passed"`)
}

func TestARefusedDeliveryIsExplainedOnTheMailboxAndRetried(t *testing.T) {
	o := mailtest.NewMailSite(t)
	o.SMTP.Respond(t, "DATA", "554 5.2.252 SendAsDenied; ana@northlake.example not allowed to send as help@northlake.example")
	o.Receive(t, mailtest.Message("eva@k.example", "Subject: Scanner", "It jams"))
	o.WaitForDeliveries(t, "waiting", 1)
	o.Clock.Advance(time.Minute)
	o.WaitForText(t, "/connections", "give it the Send As permission")
	o.SMTP.Respond(t, "DATA", "")
	if sent := o.Sent(t, 1); len(sent) != 1 {
		t.Errorf("%d mails went out after the permission was given", len(sent))
	}
}
