package portal_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/directory/directorytest"
	"holdfast/backend/itsm/mail/mailtest"
	"holdfast/backend/remote/remotetest"
)

func TestPortalShowsRequestersOnlyTheirOwnTickets(t *testing.T) {
	o := mailtest.NewMailSite(t)
	p := o.App
	team := p.Create(t, "team", apptest.Fields{"title": "Billing"})
	eva := p.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@k.example", "team": team})
	p.Create(t, "person", apptest.Fields{"title": "Colleague", "email": "user1@northlake.example", "team": team})
	for title, shown := range map[string]bool{"VPN at home": true, "VPN admin passwords": false} {
		p.Transition(t, p.Create(t, "article", apptest.Fields{"title": title, "body": "x", "in_portal": shown}), "published")
	}
	connectiontest.Connect(t, p, "portal", apptest.Fields{"portal_directory": directorytest.ConnectDirectory(t, p, 3)})
	browser := portaltest.Serve(t, p)
	guest, colleague, other := browser(), browser(), browser()
	guest.Open("report", "", "Sign in")
	guest.Open("sign-in/mail", "email=stranger@k.example", "If your address is registered")
	guest.Open("sign-in/mail", "email=Eva@k.example", "If your address is registered")
	mails := o.SMTP.Take(t)
	link := regexp.MustCompile(`sign-in/link/\w+`).FindString(mails[0].Text)
	other.Open(link, "", "Continue to the portal")
	guest.Open(link, "go", "Summary of the issue")
	other.Open(link, "go", "has already been used")
	for range 2 {
		guest.Open("report", "once=1&title=<b>Scanner&text=<script>", "&lt;b&gt;Scanner", "&lt;script&gt;")
	}
	if p.WaitCommitted(t); p.Tables().For("incident").Len() != 1 {
		t.Fatal("a double click reports twice")
	}
	id := p.Services().RecordByNumber("INC-LYO-00001").ID.String()
	p.Comment(t, id, "notes", "She broke it")
	p.Comment(t, id, "replies", "Which tray?")
	p.Edit(t, id, apptest.Fields{"op": "transition", "to": "on_hold", "with": apptest.Fields{"hold_reason": "Asked back"}})
	seen := guest.Open("records/"+id, "text=Tray+2", "Which tray?", "Tray 2", "In progress")
	guest.Open("articles", "", "Page not found", "page does not exist")

	for _, wrong := range []string{"login=user1&password=", "login=user1&password=guess", "login=*1&password=" + remotetest.Password} {
		colleague.Open("sign-in/directory", wrong, "is incorrect")
	}
	colleague.Open("sign-in/directory", "login=user1&password="+remotetest.Password, "Colleague")
	colleague.Open("tickets", "", "Scanner", "Eva")
	other.Open("sign-in/directory", "login=user2&password="+remotetest.Password, "User 2")
	p.WaitCommitted(t)
	other.Open("tickets", "", "No tickets yet")
	other.Open("records/"+id, "", "page does not exist")
	other.Open("records/"+id, "text=x", "page does not exist")
	if seen += other.Open("articles?q=vpn", "", "VPN at home"); strings.Contains(seen, "broke") || strings.Contains(seen, "admin") ||
		len(mails) != 1 {
		t.Errorf("%d links; it shows %s", len(mails), seen)
	}
	for range 5 {
		other.Open("sign-in/directory", "login=user0&password=guess")
	}
	other.Open("sign-in/directory", "login=user0&password="+remotetest.Password, "Too many attempts")
	p.Set(t, eva, "active", false)
	guest.Open("records/"+id, "", "Send sign-in link")
	o.Clock.Advance(9 * time.Hour)
	colleague.Open("", "", "Send sign-in link")
}

func TestPortalStoresTheLanguageAtTheFirstSignIn(t *testing.T) {
	o := mailtest.NewMailSite(t)
	eva := o.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@k.example"})
	connectiontest.Connect(t, o.App, "portal", apptest.Fields{"portal_directory": directorytest.ConnectDirectory(t, o.App, 1)})
	browser := portaltest.Serve(t, o.App)
	for _, language := range []string{"de", "en"} {
		guest := browser()
		guest.Open("sign-in?language="+language, "")
		guest.Open("sign-in/mail", "email=eva@k.example")
		guest.Open(regexp.MustCompile(`sign-in/link/\w+`).FindString(o.SMTP.Take(t)[0].Text), "go")
		if got := o.Desk().Records().Get(uuid.MustParse(eva)).Text("language"); got != "de" {
			t.Errorf("after a sign-in in %s, the person's language is %q", language, got)
		}
	}
}

func TestPortalAcceptsTicketsWithoutQuorum(t *testing.T) {
	first, second := apptest.NewNodePair(t)
	connectiontest.Connect(t, first, "portal", apptest.Fields{"portal_directory": directorytest.ConnectDirectory(t, first, 2)})
	second.CatchUpWith(t, first)
	first.Stop(t)
	second.AwaitLists(t.Context())
	browser := portaltest.Serve(t, second)()
	browser.Open("sign-in/directory", "login=user1&password="+remotetest.Password, "User 1")
	browser.Open("report", "title=No+line", "provisional", "-~")
}
