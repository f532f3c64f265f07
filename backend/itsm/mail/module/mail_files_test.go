package module_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/mail/mailtest"
	"holdfast/backend/remote/remotetest"
	"holdfast/backend/site"
)

type mailFileResult struct {
	Outcome, Reason string
	Ticket          site.Ref
}

// addMailFiles uploads files and returns what they became. outcomes lists what is expected, separated by spaces.
func addMailFiles(t *testing.T, p *apptest.App, outcomes string, contents ...string) []mailFileResult {
	t.Helper()
	var files []apptest.Fields
	for i, content := range contents {
		item := uuid.NewString()
		apptest.Call[any](t, p, http.MethodPut, "/mail-files/"+item,
			apptest.Fields{"size": len(content), "offset": 0, "data": []byte(content)})
		files = append(files, apptest.Fields{"item": item, "name": fmt.Sprintf("saved%d.EML", i), "size": len(content)})
	}
	results := apptest.Post[struct{ Results []mailFileResult }](t, p, "/mail-files", apptest.Fields{"files": files}).Results
	if !slices.EqualFunc(results, strings.Fields(outcomes), func(got mailFileResult, want string) bool { return got.Outcome == want }) {
		t.Fatalf("got %+v, want %s", results, outcomes)
	}
	return results
}

func mailWithLog(headers string) string {
	return mailtest.Message("Eva Kern <eva@kern.example>", headers+"\r\nContent-Type: multipart/mixed; boundary=b",
		"--b\r\n\r\nIt jams.\r\n--b\r\nContent-Type: text/plain\r\nContent-Disposition: attachment; filename=log.txt\r\n\r\nE12\r\n--b--")
}

func attachedNames(state *record.State) (names []string) {
	for _, file := range attachment.Of(state) {
		names = append(names, file.Name)
	}
	slices.Sort(names)
	return names
}

func TestAMailFileBecomesOneTicketWithoutAReceipt(t *testing.T) {
	o := mailtest.NewMailSite(t)
	first := mailWithLog("Subject: Printer\r\nDate: Mon, 2 Nov 2026 09:00:00 +0000")
	second := mailtest.Message("eva@kern.example",
		"Subject: Re: Printer\r\nDate: Mon, 2 Nov 2026 10:00:00 +0000\r\n"+inReplyTo(first), "Again.")
	results := addMailFiles(t, o.App, "added failed created known", second, "%PDF-1.7", first, "\uFEFF"+first)
	apptest.AssertContains(t, results[1].Reason, "not an email")
	addMailFiles(t, o.App, "known", second)
	o.WaitCommitted(t)

	received := mailtest.Message("tom@kern.example", "Subject: Mouse", "It is broken.")
	third := mailtest.Message("eva@kern.example", "Subject: More\r\n"+inReplyTo(first), "Tray 2.")
	tickets := o.Receive(t, first, second, third, received)
	state := o.Record(t, results[2].Ticket.ID)
	if replies := entriesOf(state, "replies"); len(tickets) != 2 || !slices.Equal(replies, []string{"Again.", "Tray 2."}) {
		t.Errorf("%d tickets, and the replies %q", len(tickets), replies)
	}
	if requesterOf(o, state) != "eva@kern.example" || state.Text("description") != "It jams." || state.Created.Author != o.Actor().Person {
		t.Errorf("%q from %s", state.Text("description"), requesterOf(o, state))
	}
	if names := attachedNames(state); !slices.Equal(names, []string{"log.txt", "saved0.EML", "saved2.EML"}) {
		t.Errorf("the files are %q", names)
	}
	if sent := o.Sent(t, 1); len(sent) != 1 || sent[0].Others[0].Email != "tom@kern.example" {
		t.Errorf("only Tom should get a receipt, but %d mails were sent", len(sent))
	}
	if known := addMailFiles(t, o.App, "known", received)[0]; known.Ticket.Title != "Mouse" {
		t.Errorf("the received mail leads to %+v", known.Ticket)
	}
}

func TestTheDesksAddressInAMailFileIsNoWatcherBeforeAMailboxIsSetUp(t *testing.T) {
	p := apptest.New(t)
	for _, headers := range []string{"Subject: Printer", "Subject: Scanner\r\nTo: IT <help@works.example>"} {
		id := addMailFiles(t, p, "created", mailWithLog(headers+"\r\nCc: Ida <ida@kern.example>"))[0].Ticket.ID
		if watchers := p.Record(t, id).Refs("watchers"); len(watchers) != 1 || p.Desk().NameOf(watchers[0]) != "Ida" {
			t.Errorf("with %q the watchers are %v, want only Ida", headers, watchers)
		}
	}
}

func TestTwoOfflineDesktopsCreateOneTicketFromAMailFile(t *testing.T) {
	ana, ben, cem := apptest.NewOffice(t)
	forward := mailWithLog("Subject: Fwd: Printer\r\nCc: ida@kern.example")
	forward = strings.Replace(forward, "It jams.", "Please help.\r\n\r\n---------- Forwarded message ---------\r\n"+
		"From: Tom <tom@kern.example>\r\nDate: Mon, 2 Nov 2026\r\nSubject: Printer\r\nTo: eva@kern.example\r\n\r\nIt jams.", 1)
	ana.Set(t, ana.Actor().Person.String(), "email", "eva@kern.example") // the forwarder is an agent
	ana.WaitCommitted(t)
	var id string
	for _, desktop := range []*apptest.App{ben, cem} {
		desktop.CatchUpWith(t, ana)
		desktop.GoOffline(t)
		id = addMailFiles(t, desktop, "created", forward)[0].Ticket.ID
	}
	for _, desktop := range []*apptest.App{ben, cem} {
		desktop.GoOnline(t)
		desktop.WaitCommitted(t)
		if desktop.Services().Sync.Status().Decisions > 0 {
			t.Errorf("there are sync conflicts: %s", desktop.Body(t, "/conflicts"))
		}
	}
	state, records := ana.CommittedRecord(t, id), ana.Desk().Records()
	if len(records.Find("incident", nil)) != 1 || records.Get(state.Ref("caller")).Text("email") != "tom@kern.example" ||
		state.Text("description") != "It jams." || len(entriesOf(state, "notes")) != 1 || len(attachment.Of(state)) != 2 {
		t.Errorf("%q with the notes %q and the files %q", state.Text("description"), entriesOf(state, "notes"), attachedNames(state))
	}
	if public := entryfile.Of(state).Files(state.ID); len(public) > 0 {
		t.Errorf("the original sender sees the forwarder's %+v", public)
	}
}

func TestMailFilesFollowPermissionsAndRestrictions(t *testing.T) {
	p := apptest.New(t)
	person := func(name string, roles ...string) string {
		return p.Create(t, "person", apptest.Fields{"title": name, "roles": append([]string{}, roles...)})
	}
	nobody, requester, outsider := person("Nobody"), person("Rita", "requester"), person("Otto", "technician")
	team := p.CreateTeam(t, "HR", p)
	p.WaitCommitted(t)
	connectiontest.Connect(t, p, "mailbox", apptest.Fields{
		"email": "hr@northlake.example", "smtp_server": "localhost:1", "restrict_tickets_to": team, "paused": true,
	})
	files := []apptest.Fields{{"item": uuid.NewString(), "name": "a.eml", "size": 1}}
	p.As(nobody).AssertRefused(t, "/mail-files", apptest.Fields{"files": files}, "permission to create tickets")

	own := addMailFiles(t, p.As(requester), "created", mailWithLog("Subject: Printer"))[0].Ticket.ID
	p.WaitCommitted(t)
	if state := p.CommittedRecord(t, own); state.Text("caller_name") != "Eva Kern <eva@kern.example>" || len(attachment.Of(state)) != 2 {
		t.Errorf("from %q with %q", state.Text("caller_name"), attachedNames(state))
	}

	draft := addMailFiles(t, p, "created", "X-Unsent: 1\nSubject: Draft\n\nText")[0].Ticket.ID
	if got := p.Record(t, draft).Text("caller_name"); got != "Unknown sender" {
		t.Errorf("a draft is from %q", got)
	}

	private := mailWithLog("Subject: Salary\r\nTo: hr@northlake.example")
	apptest.AssertContains(t, addMailFiles(t, p.InBrowser(outsider), "failed", private)[0].Reason, "restricted")
	id := addMailFiles(t, p, "created", private)[0].Ticket.ID
	p.WaitCommitted(t)
	if got := p.CommittedRecord(t, id).RestrictedTo().String(); got != team {
		t.Errorf("the ticket is restricted to %s", got)
	}
	answer := mailtest.Message("eva@kern.example", "Subject: Re: Salary\r\n"+inReplyTo(private), "Any news?")
	if results := addMailFiles(t, p.InBrowser(outsider), "known failed", private, answer); !results[0].Ticket.Placeholder ||
		!strings.Contains(results[0].Reason, "Only the Message-ID") {
		t.Errorf("an outsider sees %+v", results[0].Ticket)
	}
}

func TestAnEmployeeWhoForwardsPhishingStaysTheRequester(t *testing.T) {
	o := mailtest.NewMailSite(t)
	forward := mailtest.Message("eva@kern.example", "Subject: Fwd: Invoice", "Is this phishing?\r\n\r\n"+
		"---------- Forwarded message ---------\r\nFrom: Billing <billing@outside.example>\r\nSubject: Invoice\r\n\r\nPay now")
	state := o.Record(t, addMailFiles(t, o.App, "created", forward)[0].Ticket.ID)
	if got := requesterOf(o, state); got != "eva@kern.example" {
		t.Errorf("the requester is %s", got)
	}
	apptest.AssertContains(t, state.Text("description"), "Is this phishing?", "Pay now")
}

func TestAMailFileStandsForTheCopyOfOneMailbox(t *testing.T) {
	o := mailtest.NewMailSite(t)
	team := o.CreateTeam(t, "Facilities", o.App)
	facilities := &mailtest.MailSite{App: o.App, IMAP: remotetest.StartIMAP(t)}
	connectiontest.Connect(t, o.App, "mailbox", apptest.Fields{
		"email": "facilities@northlake.example", "imap_server": facilities.IMAP.Address, "team": team,
	})
	raw := mailtest.Message("eva@kern.example", "Subject: Desk\r\nTo: help@northlake.example, facilities@northlake.example", "x")
	addMailFiles(t, o.App, "created", raw)
	o.WaitCommitted(t)
	for range 2 {
		o.Receive(t, raw)
		tickets := facilities.Receive(t, raw)
		if len(tickets) != 2 || tickets[0].Ref("team") == tickets[1].Ref("team") {
			t.Fatalf("%d tickets, want one for each mailbox", len(tickets))
		}
	}
}
