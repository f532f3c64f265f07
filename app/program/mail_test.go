package program

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/remote/remotetest"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/testinput"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	integrationapi "holdfast/backend/itsm/integration/httpapi"
	peopleapi "holdfast/backend/itsm/people/httpapi"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/service/sla"
)

// postOffice is a site with a mailbox at real servers.
type postOffice struct {
	*Program
	now     *calendar
	in      *remotetest.IMAP
	out     *remotetest.SMTP
	mailbox string
}

func connect(t testing.TB, p *Program, kind string, fields facts) string {
	t.Helper()
	fields["title"] = "Northlake IT"
	fields["trusted_certificate"], _ = remotetest.Certificate()
	id := asked[api.RecordView](t, p, "POST", "/records/"+kind, facts{"fields": fields}).ID
	agreed(t, p)
	asked[integrationapi.ConnectionSecret](t, p, "POST", "/connections/"+id+"/secret", facts{"secret": remotetest.Password})
	agreed(t, p)
	return id
}

func newPostOffice(t *testing.T) *postOffice {
	t.Parallel()
	o := &postOffice{in: remotetest.StartIMAP(t), out: remotetest.StartSMTP(t)}
	o.Program, o.now = dated(t)
	o.mailbox = connect(t, o.Program, "mailbox", facts{"email": "help@northlake.example", "imap_server": o.in.Address, "smtp_server": o.out.Address})
	return o
}

func letterFrom(address, head, text string) string {
	return fmt.Sprintf("From: %s\r\nMessage-ID: <%s@test.example>\r\n%s\r\n\r\n%s\r\n", address, uuid.New(), head, text)
}

// receive gives the incidents once the mails are read.
func (o *postOffice) receive(t *testing.T, mails ...string) []*record.State {
	t.Helper()
	for _, raw := range mails {
		o.in.Deliver(t, raw)
	}
	until(t, o.Program, func() bool { return o.in.Unread(t) == 0 })
	if o.site.sharing.Status().Decisions > 0 {
		t.Errorf("people have to decide on what the system did: %s", ask(t, o.Program, "GET", "/conflicts", nil).Body)
	}
	return o.site.desk.Shelf().All("incident", nil)
}

func (o *postOffice) deliveries(standing ...string) int {
	return len(o.site.tables.For("delivery").Having(map[string][]string{"delivery_status": standing}))
}

// sent waits until there are so many deliveries in all, lets their time come, and gives the mails that went out.
func (o *postOffice) sent(t *testing.T, deliveries int) []*mail.Mail {
	t.Helper()
	until(t, o.Program, func() bool { return o.site.tables.For("delivery").Len() >= deliveries })
	agreed(t, o.Program)
	o.now.now.Add(time.Minute.Milliseconds())
	until(t, o.Program, func() bool { return o.deliveries("waiting") == 0 })
	return o.out.Take(t)
}

func setOn(t *testing.T, p *Program, id, field string, value any) {
	t.Helper()
	changeOn(t, p, id, facts{"op": "set", "field": field, "value": value})
	agreed(t, p)
}

func sayOn(t *testing.T, p *Program, id, field, text string) {
	t.Helper()
	changeOn(t, p, id, facts{"op": "append", "field": field, "value": facts{"text": text}})
}

func untilSays(t *testing.T, p *Program, path, words string) {
	t.Helper()
	until(t, p, func() bool { return strings.Contains(ask(t, p, "GET", path, nil).Body.String(), words) })
}

func TestTheSampleMails(t *testing.T) {
	o := newPostOffice(t)
	p := o.Program
	made(t, p, "person", facts{"title": "Ben", "email": "Ben.Adeyemi@northlake.example", "roles": []string{"technician"}})
	gone := made(t, p, "person", facts{"title": "J", "email": "j.lindqvist@kestrel.example"})
	agreed(t, p)
	var mails []string
	files, _ := filepath.Glob(testinput.Repository("backend/format/mail/testdata/*.eml"))
	for _, file := range files {
		raw, _ := os.ReadFile(file)
		mails = append(mails, strings.ReplaceAll(string(raw), "LYO-00042", "LYO-00001"))
	}
	first := o.receive(t, mails[0])[0].ID.String()
	changeOn(t, p, first, facts{"op": "transition", "to": "on_hold", "with": facts{"hold_reason": "Asked back"}})
	held := o.receive(t, mails[2:5]...)[0]
	if held.Text("status") != "on_hold" || p.site.desk.Clocks(held, p.config.Wall())[0].Condition == sla.Met {
		t.Errorf("a supplier, an absence and a bounce leave it %s, with %+v", held.Text("status"), p.site.desk.Clocks(held, p.config.Wall())[0])
	}
	all := o.receive(t, append(mails, letterFrom("help@northlake.example", "Subject: Our own", "x"), "no mail at all")...)
	if len(all) != 10 || all[0].Text("status") != "in_progress" || len(all[0].Fields["replies"].Items) != 2 || len(all[8].Refs("watchers")) != 10 {
		t.Fatalf("%d tickets, the first %s", len(all), all[0].Text("status"))
	}
	for i, wanted := range map[int][]string{
		0: {"Maren Okaför", "Zählerstände", `"quoted":"Von:`, "Automatic mail from", "j.lindqvist@kestrel.example did not arrive"},
		1: {"meter P2-002.png"}, 2: {`img src=\"` + attachment.Path(all[2].ID, attachment.Of(all[2])[0].ID)}, 8: {"118 others"}, 9: {"original.eml"},
	} {
		path := all[i].ID.String()
		saysAll(t, ask(t, p, "GET", "/records/"+path, nil).Body.String()+ask(t, p, "GET", "/records/"+path+"/attachments", nil).Body.String(), wanted...)
	}
	saysAll(t, p.site.desk.NameOf(all[6].Ref("caller"))+" by "+p.site.desk.NameOf(all[6].Created.Author), "Jonas Weiß by Ben")
	saysAll(t, ask(t, p, "GET", "/records/"+all[7].ID.String()+"/traffic", nil).Body.String(), `"start":"2026-12-21T13:00:00Z"`)
	if receipts := o.sent(t, 9); len(receipts) != 9 || identity.Address(p.site.desk.Shelf().One(uuid.MustParse(gone))) != "" {
		t.Errorf("%d mails went out, or the bounce marked nobody", len(receipts))
	}
}

func TestAConversationByMail(t *testing.T) {
	o := newPostOffice(t)
	p := o.Program
	question := letterFrom("eva@k.example", "Cc: unknown@k.example\r\nSubject: Scanner", "It jams")
	id := o.receive(t, question)[0].ID.String()
	if receipt := o.sent(t, 1)[0]; !receipt.Reaction || receipt.Subject != "Re: [INC-LYO-00001] Scanner" {
		t.Errorf("%+v", receipt)
	}
	o.out.Stop()
	sayOn(t, p, id, "notes", "She broke it")
	sayOn(t, p, id, "replies", "Which tray?")
	sayOn(t, p, id, "replies", "And since when?")
	until(t, p, func() bool { return o.deliveries("waiting") == 4 })
	o.now.now.Add(time.Minute.Milliseconds())
	untilSays(t, p, "/connections", "does not answer")
	o.out.Start(t)
	out := o.sent(t, 5)
	if len(out) != 1 || out[0].Automatic || out[0].References[0] != mail.Read([]byte(question)).ID || strings.Contains(out[0].Text, "broke") || o.deliveries("failed") != 2 {
		t.Fatalf("%d mails, the first %+v", len(out), cmp.Or(out...))
	}
	saysAll(t, out[0].Text, "Which tray? Ana And since when?")
	all := o.receive(t, letterFrom("eva@k.example", "In-Reply-To: <"+out[0].ID+">", "Tray 2"), letterFrom("EVA@k.example", "Subject: INC-LYO-00001", "Monday"),
		letterFrom("stranger@k.example", "Subject: INC-LYO-00001", "Tell me"))
	if len(all) != 2 || len(all[0].Fields["replies"].Items) != 4 || len(record.LinksOf(all[1])) != 1 {
		t.Errorf("%d tickets, the first with %d replies", len(all), len(all[0].Fields["replies"].Items))
	}
}

func TestAMachineThatAnswersEveryReceiptGetsTen(t *testing.T) {
	o := newPostOffice(t)
	for range 12 {
		o.in.Deliver(t, letterFrom("desk@supplier.example", "Subject: We have your mail", "x"))
	}
	if out := o.sent(t, 12); len(out) != 10 {
		t.Errorf("%d receipts", len(out))
	}
	var export strings.Builder
	if err := o.Services().Exchange.Export(t.Context(), &export, false); err != nil || strings.Contains(export.String(), "sealed") {
		t.Errorf("the export has the secret: %v", err)
	}
	setOn(t, o.Program, o.mailbox, "imap_server", o.out.Address)
	untilSays(t, o.Program, "/connections", "given for another server")
}

func TestQuietHoursHoldAllButACall(t *testing.T) {
	o := newPostOffice(t)
	p, now := o.Program, o.config.Wall().UTC()
	me := p.site.actor().Person.String()
	ben := made(t, p, "person", facts{"title": "Ben", "email": "ben@northlake.example", "language": "de", "roles": []string{"technician"}})
	setOn(t, p, me, "email", "ana@northlake.example")
	asked[notification.Wishes](t, p, "PUT", "/notifications/wishes", notification.Wishes{QuietFrom: now.Format("15:04"), QuietUntil: now.Add(time.Hour).Format("15:04")})
	made(t, p, "rota", facts{"title": "Nights", "members": []string{me, ben}, "first_hand_over": now.Add(-3 * time.Hour), "zone": "Europe/Berlin"})
	agreed(t, p)
	asBen := &Program{handler: api.New(api.Config{Modules: APIModules(), Program: actingAs{p, uuid.MustParse(ben)}}), site: p.site}
	for i := range 5 {
		fields := facts{"title": fmt.Sprint("Job ", i), "caller_name": "Eva", "channel": "phone", "assignee": me}
		asked[api.RecordView](t, asBen, "POST", "/records/incident", facts{"fields": fields})
	}
	grave := made(t, p, "incident", facts{"title": "All down", "caller_name": "Eva", "channel": "phone", "impact": "1", "urgency": "1"})
	var call string
	for i, want := range []string{"ana@northlake.example}] You are called out", "ben@northlake.example}] Sie werden gerufen"} {
		o.now.now.Add(int64(i) * 16 * time.Minute.Milliseconds())
		until(t, p, func() bool { return o.deliveries("sent") > i })
		out := o.out.Take(t)
		call = out[0].ID
		saysAll(t, fmt.Sprintln(out[0].Others, out[0].Text, len(out), "mail"), want, " 1 mail")
	}
	if got := shownBy[peopleapi.Notifications](t, p, "/notifications"); !got.Quiet || len(got.News) != 6 || got.News[0].Occasion != notification.CallOut {
		t.Errorf("%+v", got)
	}
	o.receive(t, letterFrom("ben@northlake.example", "In-Reply-To: <"+call+">", "On it"))
	saysAll(t, p.site.desk.Shelf().One(uuid.MustParse(grave)).Ref("assignee").String(), ben)
	o.now.now.Add(time.Hour.Milliseconds())
	until(t, p, func() bool { return o.deliveries("sent") >= 7 })
	if out := o.out.Take(t); len(out) == 0 || !slices.ContainsFunc(out, func(m *mail.Mail) bool { return strings.Count(m.Text, "assigned to you") == 5 }) {
		t.Errorf("%d mails after the quiet hours: %+v", len(out), cmp.Or(out...))
	}
	if drafts, _ := p.site.desk.CallOuts(p.config.Wall()); len(drafts) > 0 {
		t.Error("somebody is called for what was taken")
	}
	saysAll(t, ask(t, p, "GET", "/on-call.ics", nil).Body.String(), "SUMMARY:Nights: Ben")
}

func TestANodeThatComesLaterGetsTheSecret(t *testing.T) {
	first, second, _ := twoNodes(t, func(*Program) []string { return nil })
	id := connect(t, first, "mailbox", facts{"email": "help@northlake.example"})
	caughtUp(t, second, first)
	desktop := joined(t, first, t.TempDir())
	defer shutAt(t, desktop)
	third := openAt(t, t.TempDir())
	defer shutAt(t, third)
	third.config.Role = Node
	if _, err := third.Join(t.Context(), api.Joining{Invite: inviteFor(t, first, "node")}); err != nil {
		t.Fatal(err)
	}
	mailbox := first.site.desk.Shelf().One(uuid.MustParse(id))
	for _, node := range []*Program{second, third} {
		until(t, node, func() bool {
			secret, _ := node.site.connector.Secret(mailbox)
			return secret == remotetest.Password
		})
	}
	caughtUp(t, desktop, first)
	if _, err := desktop.site.connector.Secret(mailbox); !fault.Is(err, fault.Forbidden) {
		t.Errorf("a desktop opens it: %v", err)
	}
}

// BenchmarkMailBurst takes a thousand mails of as many senders from Dovecot.
func BenchmarkMailBurst(b *testing.B) {
	server, p := remotetest.StartIMAP(b), founded(b, b.TempDir())
	defer shutAt(b, p)
	for i := range 1000 * b.N {
		server.Deliver(b, letterFrom(fmt.Sprint("user", i, "@northlake.example"), "Subject: No network", strings.Repeat("It has not worked since this morning. ", 20)))
	}
	b.ResetTimer()
	connect(b, p, "mailbox", facts{"email": "help@northlake.example", "imap_server": server.Address})
	until(b, p, func() bool { return p.site.tables.For("incident").Len() == 1000*b.N })
	b.StopTimer()
}
