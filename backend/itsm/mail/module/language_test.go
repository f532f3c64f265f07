package module_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/mail/mailtest"
	"holdfast/backend/remote/remotetest"
	"holdfast/backend/site"
)

func TestMailDefaultsToTheOrganisationsLanguageUnlessOnlyEnglishTextsAreCustomised(t *testing.T) {
	apptest.Parallel(t)
	o := &mailtest.MailSite{IMAP: remotetest.StartIMAP(t), SMTP: remotetest.StartSMTP(t)}
	o.App = apptest.New(t, apptest.Frozen(), apptest.WithSite(site.SiteOptions{Name: "Berlin", Code: "BER", Person: "Ana", Language: "de"}))
	connectiontest.Connect(t, o.App, "mailbox", apptest.Fields{
		"email": "help@northlake.example", "imap_server": o.IMAP.Address, "smtp_server": o.SMTP.Address,
	})
	o.Receive(t, mailtest.Message("eva@k.example", "Subject: Drucker", "Papierstau"))
	apptest.AssertContains(t, o.Sent(t, 1)[0].Text, "auf diese E-Mail")

	o.PublishFile(t, "mail/wording.yaml", "en:\n  receipt: Our own receipt\n")
	o.Receive(t, mailtest.Message("tom@k.example", "Subject: Scanner", "Defekt"))
	apptest.AssertContains(t, o.Sent(t, 2)[0].Text, "Our own receipt")

	tickets := o.Receive(t, mailtest.Message("uwe@k.example", "Subject: ", "Hilfe"))
	if title := tickets[len(tickets)-1].Text("title"); title != "E-Mail ohne Betreff" {
		t.Errorf("a mail without a subject became %q", title)
	}
}
