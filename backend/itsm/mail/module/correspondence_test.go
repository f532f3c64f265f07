package module_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/mail/mailtest"
	mailservice "holdfast/backend/itsm/mail/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// emailTicket is a ticket that Eva opened by mail, whose receipt has been sent.
type emailTicket struct {
	*mailtest.MailSite
	t  *testing.T
	id string
}

func newEmailTicket(t *testing.T, headers string) *emailTicket {
	o := mailtest.NewMailSite(t)
	id := o.Receive(t, mailtest.Message("eva@k.example", headers+"Subject: Scanner", "It jams on my payslip"))[0].ID.String()
	o.Sent(t, 1)
	return &emailTicket{o, t, id}
}

func recipients(addresses string) (all []site.Recipient) {
	for address := range strings.FieldsSeq(addresses) {
		all = append(all, site.Recipient{Address: address})
	}
	return all
}

func listed(r site.Recipients) string {
	var words []string
	for _, list := range [][]site.Recipient{r.To, r.Cc} {
		for _, one := range list {
			words = append(words, one.Address)
		}
		words = append(words, "|")
	}
	return strings.Join(words[:len(words)-1], " ")
}

func (e *emailTicket) view() ticketservice.TicketView {
	return apptest.Get[ticketservice.TicketView](e.t, e.App, "/tickets/"+e.id)
}

// save stores an email, and returns its id once it is committed and has the given number of deliveries.
func (e *emailTicket) save(deliveries int, request mailservice.EmailRequest) string {
	e.t.Helper()
	request.Item = uuid.NewString()
	e.Clock.Advance(time.Second)
	apptest.Post[ticketservice.TicketView](e.t, e.App, "/tickets/"+e.id+"/emails", request)
	e.WaitForDeliveries(e.t, "waiting", deliveries)
	e.WaitCommitted(e.t)
	return request.Item
}

// flush lets the waiting mail go out, and returns it as the server received it.
func (e *emailTicket) flush() []string {
	e.t.Helper()
	e.Clock.Advance(time.Minute)
	e.WaitForDeliveries(e.t, "waiting", 0)
	return e.SMTP.TakeRaw(e.t)
}

// send sends an email that must leave as exactly one mail, and returns that with the server's list of its recipients.
func (e *emailTicket) send(request mailservice.EmailRequest) (sent *mail.Mail, envelope string) {
	e.t.Helper()
	e.save(len(request.To)+len(request.Cc)+len(request.Bcc), request)
	out := e.flush()
	if len(out) != 1 {
		e.t.Fatalf("%d mails went out: %q", len(out), out)
	}
	return splitEnvelope(e.t, out[0])
}

func splitEnvelope(t *testing.T, raw string) (sent *mail.Mail, envelope string) {
	before, rest, _ := strings.Cut(raw, "X-RcptTo: ")
	envelope, after, _ := strings.Cut(rest, "\n\n")
	apptest.AssertOmits(t, before+after, "audit@", "Bcc")
	return mail.Read([]byte(raw)), strings.Join(strings.Fields(envelope), " ")
}

func (e *emailTicket) receive(from, headers, text string) {
	e.t.Helper()
	e.Clock.Advance(time.Second)
	if all := e.Receive(e.t, mailtest.Message(from, headers, text)); len(all) != 1 {
		e.t.Fatalf("%q opened another ticket", text)
	}
}

func (e *emailTicket) requireReplyAll(want string) {
	e.t.Helper()
	if got := listed(e.view().Correspondence.ReplyAll); got != want {
		e.t.Fatalf("a reply to all goes to %q, want %q", got, want)
	}
}

func TestAReplyIsOneMailAndReplyAllFollowsTheConversation(t *testing.T) {
	e := newEmailTicket(t, "To: help@northlake.example\r\nCc: tom@k.example, ida@k.example\r\n")
	eva := recipients("eva@k.example")
	apptest.AssertContains(t, listed(e.view().Correspondence.ReplyAll), "eva@k.example |", " tom@k.example", " ida@k.example")
	sent, envelope := e.send(mailservice.EmailRequest{Text: "Which tray?", Recipients: site.Recipients{
		To: eva, Cc: recipients("tom@k.example Max@k.example unknown@k.example"), Bcc: recipients("audit@k.example"),
	}})
	if envelope != "eva@k.example, tom@k.example, max@k.example, audit@k.example" || len(sent.Cc) != 3 || sent.Automatic {
		t.Errorf("it went to %s: %+v", envelope, sent)
	}
	e.WaitForText(t, "/tickets/"+e.id, "The email to unknown@k.example could not be delivered")
	apptest.AssertContains(t, e.Body(t, "/tickets/"+e.id), `{"address":"unknown@k.example","delivery":"failed"}`)

	answers := "In-Reply-To: <" + sent.ID + ">\r\nTo: help@northlake.example\r\n"
	e.receive("eva@k.example", answers+"Cc: ida@k.example, zoe@k.example", "Tray 2")
	e.receive("max@k.example", "Subject: INC-LYO-00001\r\nCc: stranger@k.example", "Mine too")
	e.receive("audit@k.example", answers+"Cc: eva@k.example", "Noted for the file")
	e.requireReplyAll("eva@k.example | tom@k.example max@k.example zoe@k.example")
	tom := e.Record(t, e.id).Refs(trait.FieldWatchers)
	if len(tom) != 1 {
		t.Fatalf("the watchers are %v, although Ida was removed", tom)
	}

	// A reply without recipients goes to the requester and the watcher separately.
	e.Clock.Advance(time.Second)
	e.Comment(t, e.id, "replies", "From a script")
	e.WaitForDeliveries(t, "waiting", 2)
	if out := e.flush(); len(out) != 2 {
		t.Errorf("%d mails went out", len(out))
	}
	if all := e.view().Conversation; len(all[len(all)-1].Mail.To) != 2 {
		t.Errorf("it shows %+v", all[len(all)-1].Mail)
	}
	e.CommitEdit(t, e.id, apptest.Fields{"op": "remove", "field": "watchers", "value": tom[0].String()})
	e.requireReplyAll("eva@k.example | max@k.example zoe@k.example")

	connectiontest.Connect(t, e.App, "portal", apptest.Fields{})
	requester := portaltest.SignedInByMail(t, e.MailSite, portaltest.Serve(t, e.App), "eva@k.example")
	page := requester.Open("records/"+e.id, "", "Which tray?", "Mine too")
	apptest.AssertOmits(t, page, "audit@", "Noted for the file")
	printed := e.PDFText(t, "/records/"+e.id+"/paper", "copied")
	apptest.AssertContains(t, printed, "Which tray?")
	apptest.AssertOmits(t, printed, "audit@", "Bcc", "Noted for the file")
}

func TestOnlyARefusedRecipientIsRetried(t *testing.T) {
	e := newEmailTicket(t, "")
	e.SMTP.Respond(t, "RCPT-busy@k.example", "451 4.2.1 Try again later")
	e.save(2, mailservice.EmailRequest{
		Text: "Hello", Recipients: site.Recipients{To: recipients("eva@k.example"), Cc: recipients("busy@k.example")},
	})
	e.Clock.Advance(time.Minute)
	e.WaitForText(t, "/records/"+e.id+"/traffic", "Try again later")
	first, envelope := splitEnvelope(t, e.SMTP.TakeRaw(t)[0])
	e.SMTP.Respond(t, "RCPT-busy@k.example", "")
	again, retried := splitEnvelope(t, e.flush()[0])
	if envelope != "eva@k.example" || retried != "busy@k.example" || again.ID != first.ID || !slices.Equal(again.Others, first.Others) {
		t.Errorf("first to %s, then to %s: %+v", envelope, retried, again)
	}

	report := "--b\r\n\r\nFailed\r\n--b\r\nContent-Type: message/delivery-status\r\n\r\nReporting-MTA: dns; k.example\r\n\r\n" +
		"Final-Recipient: rfc822; busy@k.example\r\nAction: failed\r\nStatus: 5.1.1\r\n\r\n--b--"
	e.receive(
		"mailer-daemon@k.example", "References: <"+first.ID+">\r\nContent-Type: multipart/report; report-type=delivery-status; boundary=b",
		report,
	)
	e.WaitForText(t, "/tickets/"+e.id, `{"address":"busy@k.example","delivery":"failed"}`)
	apptest.AssertContains(t, e.Body(t, "/tickets/"+e.id), `{"address":"eva@k.example","delivery":"sent"}`)
}

func TestASideConversationStaysHiddenAndThreadsBack(t *testing.T) {
	e := newEmailTicket(t, "")
	e.Set(t, e.id, "assignee", e.Actor().Person.String())
	e.CommitEdit(t, e.id, apptest.Fields{"op": "transition", "to": "on_hold", "with": apptest.Fields{"hold_reason": "Supplier"}})
	log := e.AttachItem(t, e.id, "log.txt", "text/plain", []byte("E42"))
	sent, envelope := e.send(mailservice.EmailRequest{
		Text: "Please repair it", Files: []string{log}, Recipients: site.Recipients{To: recipients("support@v.example")},
		Side: &mailservice.SideRequest{Subject: "Roller", Forwarded: "The tray squeaks"},
	})
	if envelope != "support@v.example" || len(sent.Files) != 1 || len(sent.References) > 0 {
		t.Errorf("it went to %s: %+v", envelope, sent)
	}
	apptest.AssertContains(t, sent.Text, "Please repair it", "The tray squeaks", "Kind regards")
	apptest.AssertOmits(t, sent.Subject+sent.Text, "Scanner", "payslip", "eva@")
	other, _ := e.send(mailservice.EmailRequest{
		Text: "Is it leased?", Recipients: site.Recipients{To: recipients("lease@w.example")},
		Side: &mailservice.SideRequest{Subject: "Lease"},
	})

	e.receive("support@v.example", "In-Reply-To: <"+sent.ID+">\r\nCc: eva@k.example, boss@v.example", "It costs 400")
	e.receive("support@v.example", "Subject: About INC-LYO-00001", "Or 500")
	e.receive("clerk@w.example", "Subject: Your question", "It is leased\r\n\r\n"+other.Subject)
	e.receive(
		"noreply@v.example", "Reply-To: case7@v.example\r\nAuto-Submitted: auto-generated\r\nSubject: [CASE-1234567] "+sent.Subject,
		"Opened",
	)
	view, state := e.view(), e.Record(t, e.id)
	sides, threads := view.Correspondence.SideConversations, ""
	for _, entry := range view.Conversation {
		threads += entry.Kind + " " + sides[slices.IndexFunc(sides, func(s ticketservice.SideConversation) bool {
			return s.ID == entry.Mail.SideConversation
		})].Subject + ", "
	}
	if threads != "note Roller, note Lease, note Roller, note Roller, note Lease, note Roller, " ||
		listed(sides[0].ReplyAll) != "support@v.example case7@v.example | boss@v.example" {
		t.Fatalf("%s and a reply to %s", threads, listed(sides[0].ReplyAll))
	}
	if state.Text("status") != "on_hold" || ticketservice.Clocks(e.Desk(), state, e.Clock.Now())[0].Status == sla.Met {
		t.Errorf("the ticket is %s, or counts as answered", state.Text("status"))
	}
	e.WaitForText(t, "/notifications", `"occasion":"reply"`)

	next, _ := e.send(mailservice.EmailRequest{
		Text: "Go ahead", Recipients: sides[0].ReplyAll, Side: &mailservice.SideRequest{ID: sides[0].ID},
	})
	if !strings.HasSuffix(next.Subject, "[CASE-1234567] Roller") || len(slices.Compact(slices.Clone(next.References))) != 4 ||
		!slices.Contains(next.References, sent.ID) {
		t.Errorf("%+v", next)
	}
	reply, _ := e.send(mailservice.EmailRequest{
		Text: "A technician is coming", Recipients: site.Recipients{To: recipients("eva@k.example")},
	})
	if slices.ContainsFunc(reply.References, func(id string) bool { return slices.Contains(next.References, id) }) {
		t.Errorf("the requester's mail refers to %v", reply.References)
	}
	connectiontest.Connect(t, e.App, "portal", apptest.Fields{})
	requester := portaltest.SignedInByMail(t, e.MailSite, portaltest.Serve(t, e.App), "eva@k.example")
	page := requester.Open("records/"+e.id, "", "A technician is coming")
	printed := e.PDFText(t, "/records/"+e.id+"/paper", "side")
	apptest.AssertContains(t, printed, "A technician is coming")
	apptest.AssertOmits(t, page+reply.Text+printed, "v.example", "Please repair", "It costs", "Roller", "log.txt")
}

func TestAnUndoneOrErasedEmailIsNotSent(t *testing.T) {
	e := newEmailTicket(t, "")
	to := site.Recipients{To: recipients("eva@k.example"), Cc: recipients("max@k.example"), Bcc: recipients("audit@k.example")}
	undone := e.save(3, mailservice.EmailRequest{Text: "Wrong ticket", Recipients: to})
	e.CommitMutations(t, uuid.MustParse(e.id), record.Mutation{
		Op: record.OpAppend, Field: trait.FieldReplies, Value: trait.Retraction(uuid.MustParse(undone)),
	})
	e.WaitForDeliveries(t, "dropped", 3)
	e.requireReplyAll("eva@k.example |")

	erased := e.save(3, mailservice.EmailRequest{Text: "A password", Recipients: to})
	found := e.Body(t, "/personal-data?also=max@k.example")
	apptest.AssertContains(t, found, erased)
	apptest.AssertOmits(t, found, "audit@")
	for _, item := range []string{undone, erased} {
		apptest.Post[any](t, e.App, "/records/"+e.id+"/remove", apptest.Fields{"field": "replies", "item": item, "why": "Requested"})
		e.WaitCommitted(t)
	}
	e.WaitForDeliveries(t, "dropped", 6)
	for _, path := range []string{"/tickets/" + e.id, "/records/" + e.id + "/history", "/records/" + e.id + "/traffic"} {
		apptest.AssertOmits(t, e.Body(t, path), "max@")
	}
	if out := e.flush(); len(out) > 0 {
		t.Errorf("%q", out)
	}

	for why, request := range map[string]mailservice.EmailRequest{
		"is not a valid email address": {Text: "x", Recipients: site.Recipients{To: recipients("a@k.example,b@k.example")}},
		"own mailboxes":                {Text: "x", Recipients: site.Recipients{Cc: recipients("HELP@northlake.example")}},
		"at least one recipient":       {Text: "x"},
		"Enter a subject":              {Text: "x", Recipients: to, Side: &mailservice.SideRequest{}},
		"no such side conversation":    {Text: "x", Recipients: to, Side: &mailservice.SideRequest{ID: uuid.NewString()}},
	} {
		e.AssertRefused(t, "/tickets/"+e.id+"/emails", request, why)
	}
}

func TestASideConversationFollowsAMerge(t *testing.T) {
	e := newEmailTicket(t, "")
	sent, _ := e.send(mailservice.EmailRequest{
		Text: "Please repair it", Recipients: site.Recipients{To: recipients("support@v.example")},
		Side: &mailservice.SideRequest{Subject: "Roller"},
	})
	target := e.Receive(t, mailtest.Message("tom@k.example", "Subject: Same here", "x"))[1].ID.String()
	e.Merge(t, uuid.MustParse(e.id), target)
	e.WaitCommitted(t)
	e.Receive(t, mailtest.Message("other@v.example", "Subject: Re: "+sent.Subject, "Tomorrow"))
	e.id = target
	view := e.view()
	last := view.Conversation[len(view.Conversation)-1]
	sides := view.Correspondence.SideConversations
	if len(sides) != 1 || last.Text != "Tomorrow" || last.Mail.SideConversation != sides[0].ID {
		t.Errorf("%+v in %+v", last, sides)
	}
	e.requireReplyAll("tom@k.example eva@k.example |")
}
