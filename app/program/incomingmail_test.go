package program

import (
	"fmt"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"holdfast/app/remote/remotetest"
	"holdfast/backend/core/testinput"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	"holdfast/backend/format/markdown"
)

func faultyMail(t *testing.T, name string) string {
	t.Helper()
	raw, err := os.ReadFile(testinput.Shared("faults/" + name + ".eml"))
	if err != nil {
		t.Fatal(err)
	}
	return string(raw)
}

func inReplyTo(raw string) string { return "In-Reply-To: <" + mail.Read([]byte(raw)).ID + ">" }

// entriesOf returns the stored texts of a ticket's replies or notes.
func entriesOf(state *record.State, field string) (texts []string) {
	for _, item := range state.Fields[field].Items {
		texts = append(texts, item.Value.AsNamed()["text"].AsText())
	}
	return texts
}

func lacksAll(t *testing.T, text string, unwanted ...string) {
	t.Helper()
	for _, words := range unwanted {
		if strings.Contains(text, words) {
			t.Errorf("%q must not be in %s", words, text)
		}
	}
}

func mailTo(t *testing.T, mails []*mail.Mail, address string) *mail.Mail {
	t.Helper()
	at := slices.IndexFunc(mails, func(m *mail.Mail) bool { return m.Others[0].Email == address })
	if at < 0 {
		t.Fatalf("none of %d mails is to %s", len(mails), address)
	}
	return mails[at]
}

// portalLogin serves the portal and returns a function that signs a person in by a mailed link.
func (o *postOffice) portalLogin(t *testing.T) func(address string) *visitor {
	connect(t, o.Program, "portal", facts{})
	browser := servePortal(t, o.Program)
	return func(address string) *visitor {
		guest := browser()
		guest.sees("sign-in/mail", "email="+address, "If we know")
		var link string
		for _, m := range o.out.Take(t) {
			link += regexp.MustCompile(`sign-in/link/\w+`).FindString(m.Text)
		}
		guest.sees(link, "go", "How can we help?")
		return guest
	}
}

func (o *postOffice) requesterOf(state *record.State) string {
	return o.site.desk.Shelf().One(state.Ref("caller")).Text("email")
}

func TestInternalMailStaysInternal(t *testing.T) {
	o := newPostOffice(t)
	p := o.Program
	ben := made(t, p, "person", facts{"title": "Ben", "email": "ben@northlake.example", "roles": []string{"technician"}})
	made(t, p, "person", facts{"title": "Cem", "email": "cem@northlake.example", "roles": []string{"technician"}})
	agreed(t, p)
	forward := letterFrom("ben@northlake.example", "Subject: VB: Scanner",
		"SECRET remark\r\n\r\n-------- Vidarebefordrat meddelande --------\r\n"+
			"Ämne: Scanner\r\nDatum: 3 Nov 2021\r\nFrån: Eva <eva@k.example>\r\n\r\nIt jams")
	opened := o.receive(t, forward)[0]
	id := opened.ID.String()
	if opened.Text("description") != "It jams" || opened.Text("title") != "Scanner" || o.requesterOf(opened) != "eva@k.example" {
		t.Errorf("the forward became %q of %s", opened.Text("description"), o.requesterOf(opened))
	}
	asked[facts](t, p, "POST", "/records/"+id+"/changes", facts{"changes": []facts{
		{"op": "append", "field": "notes", "value": facts{"text": "SECRET: she dropped the scanner twice"}},
		{"op": "add", "field": "mentioned", "value": ben},
	}})
	out := o.sent(t, 2)
	answer := letterFrom("ben@northlake.example",
		"Cc: cem@northlake.example\r\nIn-Reply-To: <"+mailTo(t, out, "ben@northlake.example").ID+">", "SECRET 1")
	replyAll := letterFrom("cem@northlake.example", inReplyTo(answer), "SECRET 2")
	state := o.receive(t, answer, replyAll,
		letterFrom("vendor@v.example", inReplyTo(replyAll), "SECRET 3"),
		letterFrom("cem@northlake.example", inReplyTo(forward), "SECRET 4"),
		letterFrom("cem@northlake.example", "Subject: Re: INC-LYO-00001", "Again?\r\n\r\n> SECRET: she dropped\r\n> the scanner twice"),
		letterFrom("cem@northlake.example", "To: vendor@v.example\r\nSubject: INC-LYO-00001", "SECRET 5"),
		letterFrom("cem@northlake.example", "To: eva@k.example\r\nSubject: INC-LYO-00001", "On my way"),
		letterFrom("eva@k.example", "In-Reply-To: <"+mailTo(t, out, "eva@k.example").ID+">", "Thanks"))[0]
	replies, notes := entriesOf(state, "replies"), entriesOf(state, "notes")
	if fmt.Sprint(replies) != "[On my way Thanks]" || len(notes) != 8 {
		t.Errorf("replies %q, notes %q", replies, notes)
	}
	lacksAll(t, o.portalLogin(t)("eva@k.example").sees("records/"+id, "", "It jams", "On my way"), "SECRET")

	changeOn(t, p, id, facts{"op": "transition", "to": "cancelled", "with": facts{"cancel_reason": "Withdrawn"}})
	agreed(t, p)
	all := o.receive(t, letterFrom("cem@northlake.example", inReplyTo(answer), "SECRET 6"))
	if len(all) != 1 || len(entriesOf(all[0], "notes")) != 9 {
		t.Errorf("an internal mail on a closed ticket leaves %d tickets", len(all))
	}
}

func TestMailTextIsShownAsWritten(t *testing.T) {
	o := newPostOffice(t)
	p := o.Program
	script := faultyMail(t, "plain-not-markdown")
	o.receive(t, faultyMail(t, "dashes"))
	all := o.receive(t, script)
	saysAll(t, all[0].Text("description"), "Error 50.4 FUSER", "I leave at three.")
	untilSays(t, p, "/search?q=FUSER", all[0].ID.String())
	untilSays(t, p, "/search?q=prints", "__init__.py ")
	saysAll(t, ask(t, p, "GET", "/search?q=__init__.py", nil).Body.String(), "2*3*4 1) one 5. five")

	id := all[1].ID.String()
	ben := made(t, p, "person", facts{"title": "Ben", "email": "ben@northlake.example", "roles": []string{"technician"}})
	changeOn(t, p, id, facts{"op": "add", "field": "watchers", "value": ben})
	agreed(t, p)
	o.receive(t, letterFrom("eva@k.example", inReplyTo(script),
		"Also 5*6*7\r\n\r\nOn 8 Dec 2026, IT <help@northlake.example> wrote:\r\n> Is it _new_?"))
	saysAll(t, markdown.Unescape(mailTo(t, o.sent(t, 3), "ben@northlake.example").Text), "Also 5*6*7")
	saysAll(t, ask(t, p, "GET", "/records/"+id, nil).Body.String(), "Is it _new_?")
	o.portalLogin(t)("eva@k.example").sees("records/"+id, "text="+url.QueryEscape("# 8*9*10"),
		"__init__.py prints 2*3*4", "1) one<br> 5. five", "<details>", "Is it _new_?", "<p># 8*9*10</p>")
}

func TestReplyToNamesTheRequesterAndGrantsNothing(t *testing.T) {
	o := newPostOffice(t)
	p := o.Program
	ben := made(t, p, "person", facts{"title": "Ben", "email": "ben@northlake.example", "roles": []string{"technician"}})
	agreed(t, p)
	const group = "To: it@northlake.example\r\nList-Id: <it.northlake.example>\r\nX-Original-From: "
	o.receive(t, faultyMail(t, "reply-to"))
	o.receive(t, letterFrom("it@northlake.example", group+"Tom <tom@y.example>\r\nSubject: Via the group", "x"))
	o.receive(t, letterFrom("help@northlake.example", "Reply-To: uma@y.example\r\nSubject: Via our own form", "x"))
	out := o.sent(t, 3)
	for _, address := range []string{"eva@k.example", "tom@y.example", "uma@y.example"} {
		mailTo(t, out, address)
	}
	all := o.receive(t,
		letterFrom("it@northlake.example", group+"tom@y.example\r\nSubject: INC-LYO-00002", "Tom again"),
		letterFrom("eva@home.example", "Reply-To: eva@k.example\r\nIn-Reply-To: <"+mailTo(t, out, "eva@k.example").ID+">", "Eva again"),
		letterFrom("stranger@x.example", "Reply-To: eva@k.example\r\nSubject: INC-LYO-00001", "x"),
		letterFrom("stranger@x.example", group+"eva@k.example\r\nSubject: INC-LYO-00001", "x"),
		letterFrom("stranger@x.example", "Reply-To: ben@northlake.example\r\nSubject: INC-LYO-00001", "x"),
		letterFrom("it@northlake.example", group+"ben@northlake.example\r\nSubject: INC-LYO-00001", "x"))
	got := fmt.Sprint(entriesOf(all[0], "replies"), entriesOf(all[1], "replies"))
	if got != "[Eva again] [Tom again]" || len(all) != 7 || len(out) != 3 {
		t.Fatalf("%d tickets, %d receipts, replies %s", len(all), len(out), got)
	}
	if o.requesterOf(all[0]) != "eva@k.example" || all[0].Fields["replies"].Items[0].Author != all[0].Ref("caller") {
		t.Errorf("the requester is %s, or did not write the reply", o.requesterOf(all[0]))
	}
	if slices.ContainsFunc(all, func(one *record.State) bool { return one.Created.Author.String() == ben }) {
		t.Error("a header made an agent the author of a ticket")
	}
}

func TestAMailToTwoMailboxesReachesBothTeams(t *testing.T) {
	o := newPostOffice(t)
	p, second := o.Program, remotetest.StartIMAP(t)
	it, hr := made(t, p, "team", facts{"title": "IT"}), made(t, p, "team", facts{"title": "HR"})
	setOn(t, p, o.mailbox, "team", it)
	connect(t, p, "mailbox", facts{"email": "hr@northlake.example", "imap_server": second.Address, "team": hr})
	toBoth := func(raw string) (repliesByTeam map[string][]int, all []*record.State) {
		second.Deliver(t, raw)
		o.receive(t, raw)
		until(t, p, func() bool { return second.Unread(t) == 0 })
		repliesByTeam, all = map[string][]int{}, o.receive(t)
		for _, one := range all {
			team := p.site.desk.NameOf(one.Ref("team"))
			repliesByTeam[team] = append(repliesByTeam[team], len(entriesOf(one, "replies")))
		}
		return repliesByTeam, all
	}
	const both = "To: help@northlake.example, hr@northlake.example\r\n"
	first := letterFrom("eva@k.example", both+"Subject: New starter", "Tom starts on Monday")
	toBoth(first)
	if got, all := toBoth(first); fmt.Sprint(got) != "map[HR:[0] IT:[0]]" || len(record.LinksOf(all[0]))+len(record.LinksOf(all[1])) != 1 {
		t.Fatalf("a mail that came twice to both left %v, or no link", got)
	}
	if got, _ := toBoth(letterFrom("eva@k.example", both+inReplyTo(first), "On Tuesday")); fmt.Sprint(got) != "map[HR:[1] IT:[1]]" {
		t.Errorf("a reply to both left %v", got)
	}
	_, all := toBoth(letterFrom("eva@k.example", both+"Subject: INC-LYO-00001", "By number"))
	if replies := len(entriesOf(all[0], "replies")) + len(entriesOf(all[1], "replies")); replies != 3 {
		t.Errorf("a mail that names one ticket left %d replies", replies)
	}
	onlyIT := letterFrom("eva@k.example", "Subject: Badge", "x")
	o.receive(t, onlyIT)
	if got, _ := toBoth(letterFrom("eva@k.example", both+inReplyTo(onlyIT), "Adding HR")); len(got["HR"]) != 2 || got["IT"][1] != 1 {
		t.Errorf("a reply that adds the second mailbox left %v", got)
	}
}

func TestTheSecondRequesterFollowsAMergedTicket(t *testing.T) {
	o := newPostOffice(t)
	p := o.Program
	tomsMail := letterFrom("tom@k.example", "Subject: No network", "Tom's own words")
	o.receive(t, tomsMail)
	o.receive(t, letterFrom("uma@k.example", "Subject: No Wi-Fi", "PRIVATE of Uma"))
	all := o.receive(t, letterFrom("eva@k.example", "Subject: Network down", "PRIVATE of Eva"))
	toms, between, survivor := all[0].ID.String(), all[1].ID.String(), all[2].ID.String()
	sayOn(t, p, survivor, "replies", "PRIVATE answer to Eva")
	setOn(t, p, toms, "merged_into", between)
	setOn(t, p, between, "merged_into", survivor)
	sayOn(t, p, survivor, "replies", "Which floor?")
	changeOn(t, p, survivor, facts{"op": "transition", "to": "on_hold", "with": facts{"hold_reason": "Asked back"}})
	agreed(t, p)
	all = o.receive(t, letterFrom("tom@k.example", "Subject: Re: [INC-LYO-00001]", "Old number"),
		letterFrom("tom@k.example", inReplyTo(tomsMail), "Old thread"), letterFrom("tom@k.example", "Subject: INC-LYO-00003", "New number"))
	if replies := entriesOf(all[2], "replies"); len(all) != 3 || len(replies) != 5 || all[2].Text("status") != "in_progress" {
		t.Fatalf("%d tickets; the survivor is %s with %q", len(all), all[2].Text("status"), replies)
	}
	login := o.portalLogin(t)
	tom := login("tom@k.example")
	tom.sees("", "", "Network down")
	lacksAll(t, tom.sees("records/"+toms, "text=Second+floor",
		"INC-LYO-00003", "INC-LYO-00001", "own words", "Which floor?", "Old thread", "Second floor"),
		"PRIVATE", "eva@")
	lacksAll(t, login("eva@k.example").sees("records/"+survivor, "", "PRIVATE answer to Eva"),
		"own words", "of Uma", "Second floor", "tom@")
}
