package module_test

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/testinput"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/mail/mailtest"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/remote/graph/graphtest"
	"holdfast/backend/remote/remotetest"
	"holdfast/backend/service/sla"
)

func TestSampleMailsBecomeTickets(t *testing.T) {
	o := mailtest.NewMailSite(t)
	p := o.App
	p.Create(t, "person", apptest.Fields{"title": "Ben", "email": "Ben.Adeyemi@northlake.example", "roles": []string{"technician"}})
	gone := p.Create(t, "person", apptest.Fields{"title": "J", "email": "j.lindqvist@kestrel.example"})
	o.TrustServer(t)
	var mails []string
	files, _ := filepath.Glob(testinput.Repository("backend/format/mail/testdata/*.eml"))
	for _, file := range files {
		raw, _ := os.ReadFile(file)
		if strings.HasSuffix(file, "forwarded.eml") {
			raw = append([]byte(dmarcPassed), raw...)
		}
		// The supplier is a stranger, so their answer has to refer to a real mail of the ticket.
		known := strings.ReplaceAll(string(raw), "LYO-00042.4@northlake.example", "7c1e0b52-9a41@mail.northlake.example")
		mails = append(mails, strings.ReplaceAll(known, "LYO-00042", "LYO-00001"))
	}
	first := o.Receive(t, mails[0])[0].ID.String()
	p.Edit(t, first, apptest.Fields{"op": "transition", "to": "on_hold", "with": apptest.Fields{"hold_reason": "Asked back"}})
	held := o.Receive(t, mails[2:5]...)[0]
	if held.Text("status") != "on_hold" || ticketservice.Clocks(p.Desk(), held, p.Clock.Now())[0].Status == sla.Met {
		t.Errorf(
			"a supplier, an absence and a bounce leave it %s, with %+v", held.Text("status"),
			ticketservice.Clocks(p.Desk(), held, p.Clock.Now())[0],
		)
	}
	all := o.Receive(t, append(mails, mailtest.Message("help@northlake.example", "Subject: Our own", "x"), "no mail at all")...)
	if len(all) != 10 || all[0].Text("status") != "in_progress" || len(all[0].Fields["replies"].Items) != 2 ||
		len(all[8].Refs("watchers")) != 10 {
		t.Fatalf("%d tickets, the first %s", len(all), all[0].Text("status"))
	}
	for i, wanted := range map[int][]string{
		0: {"Maren Okaför", "Zählerstände", `"quoted":"Von:`, "Automatic email from", "j.lindqvist@kestrel.example could not be delivered"},
		1: {"meter P2-002.png"}, 2: {`img src=\"` + attachment.Path(all[2].ID, attachment.Of(all[2])[0].ID)}, 8: {"118 other recipients"},
		9: {"original.eml"},
	} {
		path := all[i].ID.String()
		apptest.AssertContains(t, p.Body(t, "/records/"+path)+p.Body(t, "/records/"+path+"/attachments"), wanted...)
	}
	apptest.AssertContains(t, p.Desk().NameOf(all[6].Ref("caller"))+" by "+p.Desk().NameOf(all[6].Created.Author), "Jonas Weiß by Ben")
	apptest.AssertContains(t, p.Body(t, "/records/"+all[7].ID.String()+"/traffic"), `"start":"2026-12-21T13:00:00Z"`)
	if receipts := o.Sent(t, 9); len(receipts) != 9 || identity.Address(p.Desk().Records().Get(uuid.MustParse(gone))) != "" {
		t.Errorf("%d mails went out, or the bounce marked nobody", len(receipts))
	}
}

func TestAConversationByMail(t *testing.T) {
	o := mailtest.NewMailSite(t)
	p := o.App
	question := mailtest.Message("eva@k.example", "Cc: unknown@k.example\r\nSubject: Scanner", "It jams")
	id := o.Receive(t, question)[0].ID.String()
	if receipt := o.Sent(t, 1)[0]; !receipt.Reaction || receipt.Subject != "Re: [INC-LYO-00001] Scanner" {
		t.Errorf("%+v", receipt)
	}
	o.SMTP.Stop()
	p.Comment(t, id, "notes", "She broke it")
	p.Comment(t, id, "replies", "Which tray?")
	p.Comment(t, id, "replies", "And since when?")
	o.WaitForDeliveries(t, "waiting", 4)
	o.Clock.Advance(time.Minute)
	p.WaitForText(t, "/connections", "is not responding")
	o.SMTP.Start(t)
	out := o.Sent(t, 5)
	if len(out) != 1 || out[0].Automatic || out[0].References[0] != mail.Read([]byte(question)).ID ||
		strings.Contains(out[0].Text, "broke") || o.CountDeliveries("failed") != 2 {
		t.Fatalf("%d mails, the first %+v", len(out), cmp.Or(out...))
	}
	apptest.AssertContains(t, out[0].Text, "Which tray? Ana And since when?")
	all := o.Receive(t, mailtest.Message("eva@k.example", "In-Reply-To: <"+out[0].ID+">", "Tray 2"),
		mailtest.Message("EVA@k.example", "Subject: INC-LYO-00001", "Monday"),
		mailtest.Message("stranger@k.example", "Subject: INC-LYO-00001", "Tell me"))
	if len(all) != 2 || len(all[0].Fields["replies"].Items) != 4 || len(record.LinksOf(all[1])) != 1 {
		t.Errorf("%d tickets, the first with %d replies", len(all), len(all[0].Fields["replies"].Items))
	}
}

func TestMailsSayWhatAReplyDoes(t *testing.T) {
	o := mailtest.NewMailSite(t)
	p := o.App
	ben := p.Create(t, "person", apptest.Fields{"title": "Ben", "email": "ben@northlake.example", "roles": []string{"technician"}})
	p.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@k.example"})
	id := o.Receive(t, mailtest.Message("eva@k.example", "Subject: Re: Scanner", "It jams"))[0].ID.String()
	receipt := o.Sent(t, 1)[0]
	apptest.AssertContains(t, receipt.Subject+" "+receipt.Text, "Re: [INC-LYO-00001] Scanner", "Hello Eva,", "Kind regards")

	p.Set(t, id, "assignee", ben)
	assignment := mailTo(t, o.Sent(t, 2), "ben@northlake.example")
	apptest.AssertContains(
		t, assignment.Subject+" "+assignment.Text, "[INC-LYO-00001] Assigned to you: Scanner", "Requester: Eva",
		"added as an internal note", "holdfast://INC-LYO-00001",
	)

	o.Clock.Advance(10 * time.Minute)
	o.Receive(t, mailtest.Message("eva@k.example", "In-Reply-To: <"+receipt.ID+">", "Tray 2"))
	apptest.AssertContains(t, mailTo(t, o.Sent(t, 3), "ben@northlake.example").Text, "visible to the requester")
}

func TestAnApprovalMailSaysWhoAsksAndHowToDecide(t *testing.T) {
	o := mailtest.NewMailSite(t)
	o.Create(t, "person", apptest.Fields{"title": "Ben", "email": "ben@northlake.example", "roles": []string{"technician"}})
	service := o.Create(t, "service", apptest.Fields{
		"title": "Access", "owner": o.Actor().Person.String(), "team": o.Create(t, "team", apptest.Fields{"title": "Desk"}),
		"description": "For everybody", "sla": "standard", "continuity_class": "important",
	})
	o.Transition(t, service, "live")
	o.WaitCommitted(t)
	o.PublishFile(t, "forms/badge.yaml", "label: Badge\nservices: [Access]\ntitle: A badge\n"+
		"questions: [{key: why, label: Why, type: text}]\napproval:\n  groups: [{label: Security, people: [Ben]}]\n")
	order := apptest.Fields{"service": service, "answers": apptest.Fields{"why": "New"}}
	apptest.Post[map[string]any](t, o.App, "/forms/badge/request", order)
	asked := mailTo(t, o.Sent(t, 1), "ben@northlake.example")
	apptest.AssertContains(t, asked.Subject+" "+asked.Text, "Approval needed: A badge", "Requester: Ana", "does not count as a decision")
}

func TestAutoReplyLoopStopsAfterTenReceipts(t *testing.T) {
	o := mailtest.NewMailSite(t)
	for range 12 {
		o.IMAP.Deliver(t, mailtest.Message("desk@supplier.example", "Subject: We have your mail", "x"))
	}
	if out := o.Sent(t, 12); len(out) != 10 {
		t.Errorf("%d receipts", len(out))
	}
	var export strings.Builder
	if err := o.Imports().Export(t.Context(), &export, false); err != nil || strings.Contains(export.String(), "sealed") {
		t.Errorf("the export has the secret: %v", err)
	}
	o.Set(t, o.Mailbox, "imap_server", o.SMTP.Address)
	o.WaitForText(t, "/connections", "server settings or the sync nodes have changed")
}

// BenchmarkMailBurst reads 1,000 mails from 1,000 senders, from Dovecot and from the local Graph server.
// Only the Graph mailbox can send, so its time includes queueing 1,000 receipts.
func BenchmarkMailBurst(b *testing.B) {
	measure := func(b *testing.B, fields apptest.Fields, deliver func(raw string)) {
		p, text := apptest.New(b), strings.Repeat("It has not worked since this morning. ", 20)
		for i := range 1000 * b.N {
			deliver(mailtest.Message(fmt.Sprint("user", i, "@northlake.example"), "Subject: No network", text))
		}
		b.ResetTimer()
		connectiontest.Connect(b, p, "mailbox", fields)
		waittest.Equal(b, "the number of incidents", 1000*b.N, func() int { return p.Tables().For("incident").Len() })
		b.StopTimer()
	}
	b.Run("IMAP", func(b *testing.B) {
		server := remotetest.StartIMAP(b)
		fields := apptest.Fields{"email": "help@northlake.example", "imap_server": server.Address}
		measure(b, fields, func(raw string) { server.Deliver(b, raw) })
	})
	b.Run("Graph", func(b *testing.B) {
		mailbox := graphtest.Start(b).AddMailbox("help@northlake.example")
		measure(b, mailbox.Fields(), func(raw string) { mailbox.Deliver(graphtest.Message{Raw: raw}) })
	})
}
