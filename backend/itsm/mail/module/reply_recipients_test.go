package module_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/mail/mailtest"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/remote/remotetest"
	"holdfast/backend/site"
)

const copiesTom = "To: help@northlake.example\r\nCc: tom@k.example\r\n"

// replyAll returns a reply to the proposed recipients, and to further addresses in Cc.
func (e *emailTicket) replyAll(text, cc string) mailservice.EmailRequest {
	all := e.view().Correspondence.ReplyAll
	all.Cc = append(all.Cc, recipients(cc)...)
	return mailservice.EmailRequest{Text: text, Recipients: all}
}

// flushUntil lets mail go out until there are count emails, and returns them by the server's list of their recipients.
func (e *emailTicket) flushUntil(count int) map[string]string {
	e.t.Helper()
	out := e.flush()
	waittest.Equal(e.t, "the number of emails", count, func() int {
		out = append(out, e.SMTP.TakeRaw(e.t)...)
		return len(out)
	})
	e.WaitForDeliveries(e.t, "waiting", 0)
	mails := map[string]string{}
	for _, raw := range out {
		_, envelope := splitEnvelope(e.t, raw)
		mails[envelope] = strings.ReplaceAll(raw, "=\n", "")
	}
	return mails
}

func (e *emailTicket) person(email string) string {
	id := e.Create(e.t, "person", apptest.Fields{"title": email, "email": email})
	e.WaitCommitted(e.t)
	return id
}

func (e *emailTicket) commit(id, op, field, value string) {
	e.t.Helper()
	e.CommitEdit(e.t, id, apptest.Fields{"op": op, "field": field, "value": value})
}

func TestARestrictionEndsEarlierCopies(t *testing.T) {
	e := newEmailTicket(t, copiesTom)
	hr := e.CreateTeam(t, "HR", e.App)
	sent, _ := e.send(e.replyAll("Public", "max@k.example"))
	e.receive("eva@k.example", "In-Reply-To: <"+sent.ID+">\r\nCc: zoe@k.example", "Thanks")
	e.requireReplyAll("eva@k.example | tom@k.example max@k.example zoe@k.example")

	e.save(4, e.replyAll("Written just before", ""))
	e.commit(e.id, "set", "restricted_to", hr)
	waittest.True(t, "the transfer", func() bool { return e.CommittedRecord(t, e.id).Space.IsRestricted() })
	e.Settle(t)
	out := e.flushUntil(1)
	apptest.AssertContains(t, out["eva@k.example"], "Written just before")
	apptest.AssertOmits(t, out["eva@k.example"], "tom@", "max@", "zoe@")
	e.requireReplyAll("eva@k.example |")

	if _, envelope := e.send(e.replyAll("Secret", "lawyer@k.example")); envelope != "eva@k.example, lawyer@k.example" {
		t.Errorf("it went to %s", envelope)
	}
	e.requireReplyAll("eva@k.example | lawyer@k.example")
}

func TestAReplyFollowsACorrectedRequester(t *testing.T) {
	e := newEmailTicket(t, copiesTom)
	e.send(e.replyAll("First", ""))
	e.commit(e.Record(t, e.id).Ref(trait.FieldCaller).String(), "set", "email", "eve@k.example")
	e.requireReplyAll("eve@k.example | tom@k.example")

	ida := e.person("ida@k.example")
	e.save(2, e.replyAll("Second", ""))
	e.commit(e.id, "set", "caller", ida)
	out := e.flushUntil(2)
	apptest.AssertContains(t, out["ida@k.example"], "Second")
	apptest.AssertContains(t, out["tom@k.example"], "Second")
	apptest.AssertOmits(t, out["tom@k.example"], "<eve@", "\nCc:")
	apptest.AssertContains(t, e.Body(t, "/tickets/"+e.id), `"address":"eve@k.example","delivery":"dropped"`)
	e.requireReplyAll("ida@k.example | tom@k.example")
}

func TestASentReplyKeepsTheAddressThatItWentTo(t *testing.T) {
	e := newEmailTicket(t, "")
	eva := e.Record(t, e.id).Ref(trait.FieldCaller).String()
	requireSentTo := func(want string) {
		t.Helper()
		var got []string
		for _, entry := range e.view().Conversation {
			if entry.Mail != nil && entry.Mail.Outgoing {
				got = append(got, listed(entry.Mail.Recipients))
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("the replies went to %q, want %q", got, want)
		}
	}
	change := func(id, field, value string) {
		e.Clock.Advance(time.Second)
		e.commit(id, "set", field, value)
	}
	e.send(e.replyAll("First", ""))
	change(eva, "email", "eve@k.example")
	requireSentTo("eva@k.example |")
	e.send(e.replyAll("Second", ""))
	change(eva, "email", "evi@k.example")
	change(e.id, "caller", e.person("ida@k.example"))
	e.flush()
	requireSentTo("eva@k.example | eve@k.example |")
	places := []apptest.Fields{{"record": eva, "field": "email"}}
	apptest.Post[any](t, e.App, "/removals", apptest.Fields{"places": places, "why": "Asked for"})
	e.WaitCommitted(t)
	requireSentTo(" |  |")
}

func TestAMoveKeepsWhoLeftAndWhoCameLate(t *testing.T) {
	e := newEmailTicket(t, copiesTom)
	e.Create(t, "site", apptest.Fields{"title": "Berlin", "code": "BER"})
	sent, _ := e.send(e.replyAll("First", ""))
	tom, late := e.Record(t, e.id).Refs(trait.FieldWatchers)[0], e.person("late@k.example")
	e.commit(e.id, "remove", "watchers", tom.String())
	e.receive("eva@k.example", "In-Reply-To: <"+sent.ID+">\r\nCc: tom@k.example", "Thanks")
	e.Clock.Advance(time.Second)
	e.commit(e.id, "add", "watchers", late)
	apptest.Post[any](t, e.App, "/tickets/"+e.id+"/move", apptest.Fields{"site": "BER"})
	waittest.True(t, "the new number", func() bool { return e.Record(t, e.id).Text(sitemove.FieldMovedAs) != "" })
	e.Settle(t)
	_, arrived, err := sitemove.Destination(e.Store(), e.Record(t, e.id))
	if err != nil {
		t.Fatal(err)
	}
	e.id = arrived.ID.String()
	e.Settle(t)
	apptest.AssertOmits(t, e.Body(t, "/problems/candidates"), e.id)
	e.requireReplyAll("eva@k.example | late@k.example")
	reader := []mailservice.MailReader{{Email: "late@k.example", Person: uuid.MustParse(late)}}
	if earlier := mailservice.EarlierMessages(e.Desk().Records(), arrived, reader); len(earlier) > 0 {
		t.Errorf("a late watcher is sent %+v", earlier)
	}
}

func TestEachPartyOfAMergeGetsOnlyItsOwnReplies(t *testing.T) {
	e := newEmailTicket(t, "")
	target := e.id
	all := e.Receive(t, mailtest.Message("bea@b.example", "Subject: Drive\r\nCc: wim@b.example", "x"))
	e.id = all[1].ID.String()
	e.Sent(t, 2)
	e.send(e.replyAll("Hello Bea", "boss@b.example"))
	all = e.Receive(t, mailtest.Message("carl@c.example", "Subject: Mouse", "x"))
	e.Sent(t, 6)
	e.id = target
	e.Merge(t, all[1].ID, target)
	e.Merge(t, all[2].ID, target)
	e.Settle(t)
	e.requireReplyAll("eva@k.example bea@b.example carl@c.example | wim@b.example boss@b.example")

	e.save(5, e.replyAll("For everybody", ""))
	out := e.flushUntil(3)
	toBea := out["bea@b.example, wim@b.example, boss@b.example"]
	apptest.AssertContains(t, toBea, "For everybody", "[INC-LYO-00002] Drive")
	apptest.AssertOmits(t, toBea, "INC-LYO-00001", "Scanner", "payslip", "eva@", "carl@")
	apptest.AssertContains(t, out["carl@c.example"], "For everybody", "[INC-LYO-00003] Mouse")
	apptest.AssertOmits(t, out["eva@k.example"]+out["carl@c.example"], "b.example", "Hello Bea")
	e.Receive(t, mailtest.Message("boss@b.example", "In-Reply-To: <"+mail.Read([]byte(toBea)).ID+">", "From the boss"))

	sent, envelope := e.send(mailservice.EmailRequest{
		Text: "Only for Bea", Recipients: site.Recipients{To: recipients("bea@b.example"), Cc: recipients("new@b.example")},
	})
	if watchers := e.Record(t, all[1].ID.String()).Refs(trait.FieldWatchers); len(watchers) > 0 {
		t.Errorf("Wim was taken off the reply, but the watchers are %v", watchers)
	}
	if envelope != "bea@b.example, new@b.example" || !strings.Contains(sent.Subject, "[INC-LYO-00002] Drive") {
		t.Errorf("%q went to %s", sent.Subject, envelope)
	}
	e.requireReplyAll("eva@k.example bea@b.example carl@c.example | new@b.example")
	toOthers := mailservice.EmailRequest{Text: "x", Recipients: site.Recipients{To: recipients("new@b.example")}}
	e.AssertRefused(t, "/tickets/"+target+"/emails", toOthers, "at least one of their requesters")

	connectiontest.Connect(t, e.App, "portal", apptest.Fields{})
	browser := portaltest.Serve(t, e.App)
	portaltest.SignedInByMail(t, e.MailSite, browser, "bea@b.example").Open("records/"+target, "", "Only for Bea", "From the boss")
	for _, other := range []string{"eva@k.example", "carl@c.example"} {
		page := portaltest.SignedInByMail(t, e.MailSite, browser, other).Open("records/"+target, "", "For everybody")
		apptest.AssertOmits(t, page, "Only for Bea", "From the boss")
	}
}

func TestABacklogLeavesInTheOrderInWhichItWasWritten(t *testing.T) {
	e := newEmailTicket(t, "")
	service := e.Create(t, "service", apptest.Fields{"title": "Printing"})
	e.save(2, e.replyAll("First", "max@k.example"))
	e.Comment(t, e.id, "replies", "Second")
	e.save(5, e.replyAll("Third", ""))
	e.CommitEdit(t, e.id, apptest.Fields{"op": "transition", "to": "resolved", "with": apptest.Fields{
		"service": service, "resolution_code": "solved", "resolution_text": "Fourth",
	}})
	e.WaitForDeliveries(t, "waiting", 6)
	var order []string
	for _, raw := range e.flush() {
		text := mail.Read([]byte(raw)).Text
		words := strings.Fields(text)
		order = append(order, words[slices.IndexFunc(words, func(word string) bool {
			return slices.Contains([]string{"First", "Second", "Third", "Fourth"}, word)
		})])
	}
	if got := strings.Join(order, " "); got != "First Second Third Fourth" {
		t.Errorf("the order is %s", got)
	}
}

// joinableEmailTicket returns a ticket of Eva's that Tom watches, at a site that other devices can join.
func joinableEmailTicket(t *testing.T) *emailTicket {
	smtp := remotetest.StartSMTP(t)
	e := &emailTicket{MailSite: &mailtest.MailSite{SMTP: smtp, App: apptest.New(t, apptest.Joinable(), apptest.Frozen())}, t: t}
	e.id = e.CreateIncident(t, apptest.Fields{"caller": e.person("eva@k.example")})
	e.commit(e.id, "add", "watchers", e.person("tom@k.example"))
	e.Clock.Advance(time.Second) // so that there is no receipt
	connectiontest.Connect(t, e.App, "mailbox", apptest.Fields{"email": "help@northlake.example", "smtp_server": smtp.Address})
	return e
}

func TestAReplyFromAnOfflineDesktopGoesToTheCurrentPeople(t *testing.T) {
	e := joinableEmailTicket(t)
	ben := e.AddDesktop(t, "Ben")
	ben.CatchUpWith(t, e.App)
	ben.GoOffline(t)
	apptest.Post[any](t, ben, "/tickets/"+e.id+"/emails", e.replyAll("From the train", "max@k.example"))
	e.commit(e.id, "set", "caller", e.person("ida@k.example"))
	ben.GoOnline(t)
	e.WaitForDeliveries(t, "waiting", 4)
	out := e.flushUntil(2)
	apptest.AssertContains(t, out["ida@k.example"], "From the train")
	apptest.AssertContains(t, out["tom@k.example, max@k.example"], "From the train")
}
