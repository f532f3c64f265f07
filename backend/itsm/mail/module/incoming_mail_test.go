package module_test

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/core/testinput"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/mail/mailtest"
	"holdfast/backend/remote/remotetest"
)

func inReplyTo(raw string) string { return "In-Reply-To: <" + mail.Read([]byte(raw)).ID + ">" }

// entriesOf returns the stored texts of a ticket's replies or notes.
func entriesOf(state *record.State, field string) (texts []string) {
	for _, item := range state.Fields[field].Items {
		written, quoted := trait.SplitComment(item.Value)
		texts = append(texts, strings.TrimSpace(written+"\n\n"+quoted))
	}
	return texts
}

func mailTo(t *testing.T, mails []*mail.Mail, address string) *mail.Mail {
	t.Helper()
	at := slices.IndexFunc(mails, func(m *mail.Mail) bool { return m.Others[0].Email == address })
	if at < 0 {
		t.Fatalf("none of %d mails is to %s", len(mails), address)
	}
	return mails[at]
}

func requesterOf(o *mailtest.MailSite, state *record.State) string {
	return o.Desk().Records().Get(state.Ref("caller")).Text("email")
}

func TestInternalMailStaysInternal(t *testing.T) {
	o := mailtest.NewMailSite(t)
	p := o.App
	ben := p.Create(t, "person", apptest.Fields{"title": "Ben", "email": "ben@northlake.example", "roles": []string{"technician"}})
	p.Create(t, "person", apptest.Fields{"title": "Cem", "email": "cem@northlake.example", "roles": []string{"technician"}})
	o.TrustServer(t)
	forward := mailtest.Verified("ben@northlake.example", "Subject: VB: Scanner",
		"SECRET remark\r\n\r\n-------- Vidarebefordrat meddelande --------\r\n"+
			"Ämne: Scanner\r\nDatum: 3 Nov 2021\r\nFrån: Eva <eva@k.example>\r\n\r\nIt jams")
	opened := o.Receive(t, forward)[0]
	id := opened.ID.String()
	if opened.Text("description") != "It jams" || opened.Text("title") != "Scanner" || requesterOf(o, opened) != "eva@k.example" {
		t.Errorf("the forward became %q of %s", opened.Text("description"), requesterOf(o, opened))
	}
	apptest.Post[apptest.Fields](t, p, "/records/"+id+"/changes", apptest.Fields{"changes": []apptest.Fields{
		{"op": "append", "field": "notes", "value": apptest.Fields{"text": "SECRET: she dropped the scanner twice"}},
		{"op": "add", "field": "mentioned", "value": ben},
	}})
	out := o.Sent(t, 2)
	answer := mailtest.Verified("ben@northlake.example",
		"Cc: cem@northlake.example\r\nIn-Reply-To: <"+mailTo(t, out, "ben@northlake.example").ID+">", "SECRET 1")
	replyAll := mailtest.Verified("cem@northlake.example", inReplyTo(answer), "SECRET 2")
	state := o.Receive(t, answer, replyAll,
		mailtest.Message("vendor@v.example", inReplyTo(replyAll), "SECRET 3"),
		mailtest.Verified("cem@northlake.example", inReplyTo(forward), "SECRET 4"),
		mailtest.Verified(
			"cem@northlake.example", "Subject: Re: INC-LYO-00001", "Again?\r\n\r\n> SECRET: she dropped\r\n> the scanner twice",
		),
		mailtest.Verified("cem@northlake.example", "To: vendor@v.example\r\nSubject: INC-LYO-00001", "SECRET 5"),
		mailtest.Verified("cem@northlake.example", "To: eva@k.example\r\nSubject: INC-LYO-00001", "On my way"),
		mailtest.Message("eva@k.example", "In-Reply-To: <"+mailTo(t, out, "eva@k.example").ID+">", "Thanks"))[0]
	replies, notes := entriesOf(state, "replies"), entriesOf(state, "notes")
	if fmt.Sprint(replies) != "[On my way Thanks]" || len(notes) != 8 {
		t.Errorf("replies %q, notes %q", replies, notes)
	}
	apptest.AssertOmits(t, portaltest.Login(t, o)("eva@k.example").Open("records/"+id, "", "It jams", "On my way"), "SECRET")

	p.Edit(t, id, apptest.Fields{"op": "transition", "to": "cancelled", "with": apptest.Fields{"cancel_reason": "Withdrawn"}})
	p.WaitCommitted(t)
	all := o.Receive(t, mailtest.Verified("cem@northlake.example", inReplyTo(answer), "SECRET 6"))
	if len(all) != 1 || len(entriesOf(all[0], "notes")) != 9 {
		t.Errorf("an internal mail on a closed ticket leaves %d tickets", len(all))
	}
}

func TestMailTextIsShownAsWritten(t *testing.T) {
	o := mailtest.NewMailSite(t)
	p := o.App
	script := testinput.Read(t, "plain-not-markdown.eml")
	o.Receive(t, testinput.Read(t, "dashes.eml"))
	all := o.Receive(t, script)
	apptest.AssertContains(t, all[0].Text("description"), "Error 50.4 FUSER", "I leave at three.")
	p.WaitForText(t, "/search?q=FUSER", all[0].ID.String())
	p.WaitForText(t, "/search?q=prints", "__init__.py ")
	apptest.AssertContains(t, p.Body(t, "/search?q=__init__.py"), "2*3*4 1) one 5. five")

	id := all[1].ID.String()
	ben := p.Create(t, "person", apptest.Fields{"title": "Ben", "email": "ben@northlake.example", "roles": []string{"technician"}})
	p.Edit(t, id, apptest.Fields{"op": "add", "field": "watchers", "value": ben})
	p.WaitCommitted(t)
	o.Receive(t, mailtest.Message("eva@k.example", inReplyTo(script),
		"Also 5*6*7\r\n\r\nOn 8 Dec 2026, IT <help@northlake.example> wrote:\r\n> Is it _new_?"))
	apptest.AssertContains(t, markdown.Unescape(mailTo(t, o.Sent(t, 3), "ben@northlake.example").Text), "Also 5*6*7")
	apptest.AssertContains(t, p.Body(t, "/records/"+id), "Is it _new_?")
	portaltest.Login(t, o)("eva@k.example").Open("records/"+id, "text="+url.QueryEscape("# 8*9*10"),
		"__init__.py prints 2*3*4", "1) one<br> 5. five", "<details>", "Is it _new_?", "<p># 8*9*10</p>")
}

func TestReplyToNamesTheRequesterAndGrantsNothing(t *testing.T) {
	o := mailtest.NewMailSite(t)
	p := o.App
	ben := p.Create(t, "person", apptest.Fields{"title": "Ben", "email": "ben@northlake.example", "roles": []string{"technician"}})
	p.WaitCommitted(t)
	const group = "To: it@northlake.example\r\nList-Id: <it.northlake.example>\r\nX-Original-From: "
	o.Receive(t, testinput.Read(t, "reply-to.eml"))
	o.Receive(t, mailtest.Message("it@northlake.example", group+"Tom <tom@y.example>\r\nSubject: Via the group", "x"))
	o.Receive(t, mailtest.Message("help@northlake.example", "Reply-To: uma@y.example\r\nSubject: Via our own form", "x"))
	out := o.Sent(t, 3)
	for _, address := range []string{"eva@k.example", "tom@y.example", "uma@y.example"} {
		mailTo(t, out, address)
	}
	all := o.Receive(t,
		mailtest.Message("it@northlake.example", group+"tom@y.example\r\nSubject: INC-LYO-00002", "Tom again"),
		mailtest.Message(
			"eva@home.example", "Reply-To: eva@k.example\r\nIn-Reply-To: <"+mailTo(t, out, "eva@k.example").ID+">", "Eva again",
		),
		mailtest.Message("stranger@x.example", "Reply-To: eva@k.example\r\nSubject: INC-LYO-00001", "x"),
		mailtest.Message("stranger@x.example", group+"eva@k.example\r\nSubject: INC-LYO-00001", "x"),
		mailtest.Message("stranger@x.example", "Reply-To: ben@northlake.example\r\nSubject: INC-LYO-00001", "x"),
		mailtest.Message("it@northlake.example", group+"ben@northlake.example\r\nSubject: INC-LYO-00001", "x"))
	got := fmt.Sprint(entriesOf(all[0], "replies"), entriesOf(all[1], "replies"))
	if got != "[Eva again] [Tom again]" || len(all) != 7 || len(out) != 3 {
		t.Fatalf("%d tickets, %d receipts, replies %s", len(all), len(out), got)
	}
	if requesterOf(o, all[0]) != "eva@k.example" || all[0].Fields["replies"].Items[0].Author != all[0].Ref("caller") {
		t.Errorf("the requester is %s, or did not write the reply", requesterOf(o, all[0]))
	}
	if slices.ContainsFunc(all, func(one *record.State) bool { return one.Created.Author.String() == ben }) {
		t.Error("a header made an agent the author of a ticket")
	}
}

func TestAMailToTwoMailboxesReachesBothTeams(t *testing.T) {
	o := mailtest.NewMailSite(t)
	p, second := o.App, remotetest.StartIMAP(t)
	it, hr := p.Create(t, "team", apptest.Fields{"title": "IT"}), p.Create(t, "team", apptest.Fields{"title": "HR"})
	p.Set(t, o.Mailbox, "team", it)
	connectiontest.Connect(t, p, "mailbox", apptest.Fields{"email": "hr@northlake.example", "imap_server": second.Address, "team": hr})
	toBoth := func(raw string) (repliesByTeam map[string][]int, all []*record.State) {
		second.Deliver(t, raw)
		o.Receive(t, raw)
		waittest.Equal(t, "the number of unread mails in the second mailbox", 0, func() int { return second.Unread(t) })
		repliesByTeam, all = map[string][]int{}, o.Receive(t)
		for _, one := range all {
			team := p.Desk().NameOf(one.Ref("team"))
			repliesByTeam[team] = append(repliesByTeam[team], len(entriesOf(one, "replies")))
		}
		return repliesByTeam, all
	}
	const both = "To: help@northlake.example, hr@northlake.example\r\n"
	first := mailtest.Message("eva@k.example", both+"Subject: New starter", "Tom starts on Monday")
	toBoth(first)
	if got, all := toBoth(first); fmt.Sprint(got) != "map[HR:[0] IT:[0]]" || len(record.LinksOf(all[0]))+len(record.LinksOf(all[1])) != 1 {
		t.Fatalf("a mail that came twice to both left %v, or no link", got)
	}
	if got, _ := toBoth(
		mailtest.Message("eva@k.example", both+inReplyTo(first), "On Tuesday"),
	); fmt.Sprint(got) != "map[HR:[1] IT:[1]]" {
		t.Errorf("a reply to both left %v", got)
	}
	_, all := toBoth(mailtest.Message("eva@k.example", both+"Subject: INC-LYO-00001", "By number"))
	if replies := len(entriesOf(all[0], "replies")) + len(entriesOf(all[1], "replies")); replies != 3 {
		t.Errorf("a mail that names one ticket left %d replies", replies)
	}
	onlyIT := mailtest.Message("eva@k.example", "Subject: Badge", "x")
	o.Receive(t, onlyIT)
	if got, _ := toBoth(
		mailtest.Message("eva@k.example", both+inReplyTo(onlyIT), "Adding HR"),
	); len(got["HR"]) != 2 || got["IT"][1] != 1 {
		t.Errorf("a reply that adds the second mailbox left %v", got)
	}
}

func TestTheSecondRequesterFollowsAMergedTicket(t *testing.T) {
	o := mailtest.NewMailSite(t)
	p := o.App
	tomsMail := mailtest.Message("tom@k.example", "Subject: No network", "Tom's own words")
	o.Receive(t, tomsMail)
	o.Receive(t, mailtest.Message("uma@k.example", "Subject: No Wi-Fi", "PRIVATE of Uma"))
	all := o.Receive(t, mailtest.Message("eva@k.example", "Subject: Network down", "PRIVATE of Eva"))
	toms, between, survivor := all[0].ID.String(), all[1].ID.String(), all[2].ID.String()
	p.Comment(t, survivor, "replies", "PRIVATE answer to Eva")
	p.Set(t, toms, "merged_into", between)
	p.Set(t, between, "merged_into", survivor)
	p.Comment(t, survivor, "replies", "Which floor?")
	p.Edit(t, survivor, apptest.Fields{"op": "transition", "to": "on_hold", "with": apptest.Fields{"hold_reason": "Asked back"}})
	p.WaitCommitted(t)
	all = o.Receive(t, mailtest.Message("tom@k.example", "Subject: Re: [INC-LYO-00001]", "Old number"),
		mailtest.Message("tom@k.example", inReplyTo(tomsMail), "Old thread"),
		mailtest.Message("tom@k.example", "Subject: INC-LYO-00003", "New number"))
	if replies := entriesOf(all[2], "replies"); len(all) != 3 || len(replies) != 5 || all[2].Text("status") != "in_progress" {
		t.Fatalf("%d tickets; the survivor is %s with %q", len(all), all[2].Text("status"), replies)
	}
	login := portaltest.Login(t, o)
	tom := login("tom@k.example")
	for _, list := range []string{"", "tickets", "tickets?q=INC-LYO-00001"} {
		apptest.AssertOmits(t, tom.Open(list, "", "INC-LYO-00001", all[0].Text("title")), "Network down", "INC-LYO-00003")
	}
	apptest.AssertOmits(t, tom.Open("records/"+toms, "text=Second+floor",
		"INC-LYO-00003", "INC-LYO-00001", "own words", "Which floor?", "Old thread", "Second floor"),
		"PRIVATE", "eva@")
	apptest.AssertOmits(t, login("eva@k.example").Open("records/"+survivor, "", "PRIVATE answer to Eva"),
		"own words", "of Uma", "Second floor", "tom@")
}

func TestASenderWithoutANameGetsItFromALaterMail(t *testing.T) {
	o := mailtest.NewMailSite(t)
	typed := o.Create(t, "person", apptest.Fields{"title": "ute@k.example", "email": "ute@k.example"})
	o.Create(t, "person", apptest.Fields{"title": "Ben Ott", "email": "ben@k.example"})
	o.WaitCommitted(t)
	eva := o.Receive(t, mailtest.Message("eva@k.example", "Subject: VPN", "Help"))[0].Ref("caller").String()
	for _, c := range []struct{ from, header, person, want string }{
		{`"boss@k.example" <eva@k.example>`, "", eva, "eva@k.example"},
		{"Eva \u202eRoth <eva@k.example>", "", eva, "eva@k.example"},
		{"ben ott <eva@k.example>", "", eva, "eva@k.example"},
		{"Web form <eva@k.example>", "\r\nReply-To: ben@k.example", eva, "eva@k.example"},
		{"Eva Roth <eva@k.example>", "", eva, "Eva Roth"},
		{"Eva Other <eva@k.example>", "", eva, "Eva Roth"},
		{"Ute Lind <ute@k.example>", "", typed, "ute@k.example"},
	} {
		o.Receive(t, mailtest.Message(c.from, "Subject: VPN"+c.header, "Help"))
		if got := o.Record(t, c.person).Text("title"); got != c.want {
			t.Errorf("after a mail from %s the name is %q, want %q", c.from, got, c.want)
		}
	}
}
