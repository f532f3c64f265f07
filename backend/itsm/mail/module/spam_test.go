package module_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/mail/inbound"
	"holdfast/backend/itsm/mail/mailtest"
)

const flagged = "X-Spam-Flag: YES\r\n"

// awaitSpam returns the spam list once it has a length.
func awaitSpam(t *testing.T, p *apptest.App, length int) (held []inbound.HeldMail) {
	t.Helper()
	waittest.Equal(t, "the length of the spam list", length, func() int {
		held = apptest.Get[inbound.HeldMails](t, p, "/spam").Mails
		return len(held)
	})
	return held
}

func TestSpamWaitsAndIsReleasedWholeAndOnce(t *testing.T) {
	o := mailtest.NewMailSite(t, apptest.Joinable())
	ben, cem := o.AddDesktop(t, "Ben"), o.AddDesktop(t, "Cem")
	o.Settle(t)
	people := o.Tables().For("person").Len()
	raw := mailtest.Message("eva@k.example", flagged+"Subject: Invoice\r\nCc: max@k.example\r\nContent-Type: multipart/mixed; boundary=b",
		"--b\r\n\r\nPlease check\r\n--b\r\nContent-Type: text/csv\r\nContent-Disposition: attachment; filename=a.csv\r\n\r\n1,2\r\n--b--")
	if len(o.Receive(t, raw, raw)) > 0 || o.Tables().For("person").Len() != people || len(o.Sent(t, 0)) > 0 {
		t.Fatal("spam created a ticket, a person or a receipt")
	}
	path := "/spam/" + awaitSpam(t, o.App, 1)[0].ID
	apptest.AssertContains(t, o.Body(t, path), "Please check", "a.csv")
	apptest.AssertContains(t, o.Body(t, "/spam?q=nobody&page=9"), `"total":0`)
	for _, laptop := range []*apptest.App{ben, cem} {
		awaitSpam(t, laptop, 1)
		laptop.GoOffline(t)
		apptest.Post[any](t, laptop, path+"/release", nil)
	}
	for _, laptop := range []*apptest.App{ben, cem} {
		laptop.GoOnline(t)
		laptop.WaitCommitted(t)
		awaitSpam(t, o.App, 0)
	}
	tickets := o.Receive(t, raw)
	if len(tickets) != 1 || requesterOf(o, tickets[0]) != "eva@k.example" || len(attachment.Of(tickets[0])) != 1 ||
		len(tickets[0].Fields["watchers"].Elements) != 1 || cem.Services().Sync.Status().Decisions > 0 {
		t.Fatalf("the releases gave %d tickets: %s", len(tickets), cem.Body(t, "/conflicts"))
	}
	mailTo(t, o.Sent(t, 1), "eva@k.example")
}

func TestAnswersFlaggedAsSpamReachTheirTicket(t *testing.T) {
	o := mailtest.NewMailSite(t)
	first := mailtest.Message("eva@k.example", "Subject: VPN", "It drops")
	o.Receive(t, first)
	tickets := o.Receive(t,
		mailtest.Message("eva@home.example", flagged+inReplyTo(first), "From home"),
		mailtest.Message("eva@k.example", flagged+"Subject: INC-LYO-00001", "Again"),
		mailtest.Message("x@spam.example", flagged+"Subject: INC-LYO-00001", "Buy"),
		mailtest.Message("x@spam.example", flagged+"In-Reply-To: <INC-LYO-00001@northlake.example>", "Buy"),
	)
	if replies := entriesOf(tickets[0], "replies"); len(tickets) != 1 || len(replies) != 2 {
		t.Errorf("there are %d tickets, and the replies %q", len(tickets), replies)
	}
	awaitSpam(t, o.App, 2)
}

func TestABlockedSenderGoesToSpamUntilUnblocked(t *testing.T) {
	o := mailtest.NewMailSite(t)
	ben := o.As(o.Create(t, "person", apptest.Fields{"title": "Ben", "email": "ben@northlake.example", "roles": []string{"technician"}}))
	guest := o.As(o.Create(t, "person", apptest.Fields{"title": "Gus"}))
	offer := func() string { return mailtest.Message("X@spam.example", "Subject: Offer", "Buy") }
	path := "/records/" + o.Receive(t, offer())[0].ID.String() + "/block-sender"
	guest.AssertRefused(t, path, nil, "forbidden")
	block := apptest.Post[inbound.BlockedSender](t, ben, path, nil)
	ben.AssertRefused(t, "/spam/"+block.ID+"/release", nil, "no longer in the spam list")
	o.Settle(t)
	apptest.AssertContains(t, ben.Body(t, "/blocked-senders"), "x@spam.example", "Ben")
	if len(o.Receive(t, offer())) != 1 || !awaitSpam(t, ben, 1)[0].Blocked {
		t.Fatal("the blocked sender's mail was not held")
	}
	apptest.Post[any](t, ben, "/blocked-senders/"+block.ID+"/unblock", nil)
	o.Settle(t)
	if len(o.Receive(t, offer(), mailtest.Message("ben@northlake.example", flagged+"Subject: Forged", "Buy"))) != 2 {
		t.Error("the sender is still blocked")
	}
	ben.AssertRefused(t, "/records/"+awaitSpam(t, ben, 2)[0].ID+"/block-sender", nil, "belongs to an agent")
}

func TestSpamOfARestrictedMailboxStaysRestricted(t *testing.T) {
	o := mailtest.NewMailSite(t)
	team := o.CreateTeam(t, "HR", o.App)
	ben := o.As(o.Create(t, "person", apptest.Fields{"title": "Ben", "roles": []string{"technician"}}))
	o.Set(t, o.Mailbox, "restrict_tickets_to", team)
	o.Settle(t)
	o.Receive(t, mailtest.Message("secret@k.example", flagged+"Subject: secret", "secret"))
	id := awaitSpam(t, o.App, 1)[0].ID
	apptest.Post[any](t, o.App, "/records/"+id+"/block-sender", nil)
	o.Set(t, o.Mailbox, "restrict_tickets_to", nil)
	o.Settle(t)
	_, content := ben.Fetch(t, "/spam/"+id)
	apptest.AssertOmits(t, string(content)+ben.Body(t, "/spam")+ben.Body(t, "/blocked-senders"), "secret", `"total":1`)
	if ben.Request(t, "POST", "/spam/"+id+"/release", nil).Code < 400 {
		t.Error("an outsider released the mail")
	}
	apptest.Post[any](t, o.App, "/spam/"+id+"/release", nil)
	awaitSpam(t, o.App, 0)
	if o.Receive(t)[0].RestrictedTo().String() != team {
		t.Error("the ticket is not restricted")
	}
	o.WaitForText(t, "/blocked-senders", "secret@k.example")
}

func TestSpamExpiresButItsBlockStays(t *testing.T) {
	o := mailtest.NewMailSite(t)
	o.Receive(t, mailtest.Message("x@spam.example", flagged+"Subject: Offer", "Buy"))
	id := awaitSpam(t, o.App, 1)[0].ID
	original := attachment.Of(o.Record(t, id))[0]
	apptest.AssertContains(t, o.Body(t, "/personal-data?also=x@spam.example"), id, `"field":"sender"`, "original.eml")
	apptest.Post[any](t, o.App, "/records/"+id+"/block-sender", nil)
	o.Settle(t)
	o.Clock.AdvanceDays(38)
	waittest.True(t, "the erasure of the original", func() bool {
		content, err := o.Services().Files.Open(original.Blob)
		return err != nil || content.Close() != nil
	})
	o.WaitForField(t, id, "title", record.Removed)
	awaitSpam(t, o.App, 0)
	o.AssertRefused(t, "/spam/"+id+"/release", nil, "no longer in the spam list")
	apptest.AssertContains(t, o.Body(t, "/blocked-senders"), "x@spam.example")
	apptest.Post[any](t, o.App, "/blocked-senders/"+id+"/unblock", nil)
	o.Settle(t)
	o.Clock.AdvanceDays(7)
	waittest.True(t, "the archiving", func() bool { return o.CommittedRecord(t, id).Archived })
	apptest.AssertOmits(t, o.Body(t, "/personal-data?also=x@spam.example"), id)
}

func TestAMailboxAliasIsNeitherWatcherNorRequester(t *testing.T) {
	o := mailtest.NewMailSite(t)
	o.CommitEdit(t, o.Mailbox, apptest.Fields{"op": "add", "field": "mail_aliases", "value": "IT@northlake.example"})
	invalid := apptest.EditBody(apptest.Fields{"op": "add", "field": "mail_aliases", "value": "help@acme.test;"})
	o.AssertRefused(t, "/records/"+o.Mailbox+"/changes", invalid, "not a valid email address")
	tickets := o.Receive(t,
		mailtest.Message("eva@k.example", "To: it@northlake.example\r\nSubject: VPN", "It drops"),
		mailtest.Message("it@northlake.example", "Subject: Loop", "Thank you"),
	)
	if len(tickets) != 1 || len(tickets[0].Fields["watchers"].Elements) > 0 {
		t.Errorf("there are %d tickets, with the watchers %v", len(tickets), tickets[0].Fields["watchers"].Elements)
	}
}
