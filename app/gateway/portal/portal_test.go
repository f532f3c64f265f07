package module_test

import (
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/integration/integrationtest"
	"holdfast/backend/remote/remotetest"
)

// visitor is a browser with cookies and without scripts.
type visitor struct {
	http.Client
	t       *testing.T
	address string
}

func servePortal(t *testing.T, p *apptest.App) func() *visitor {
	p.AwaitLists(t.Context()) // the portal finds its settings and mailbox through the lists
	server := httptest.NewUnstartedServer(nil)
	address := "http://" + server.Listener.Addr().String() + connection.PortalPath
	server.Config.Handler = portal.New(portal.Config{Node: p.Connector, Secret: []byte("test"), Address: address})
	server.Start()
	t.Cleanup(server.Close)
	return func() *visitor {
		jar, _ := cookiejar.New(nil)
		return &visitor{http.Client{Jar: jar}, t, address}
	}
}

// open loads a page, or posts form to it if that is not empty. It checks that the response contains the wanted strings and returns it.
func (v *visitor) open(page, form string, wanted ...string) string {
	v.t.Helper()
	request, _ := http.NewRequest(map[bool]string{true: "GET", false: "POST"}[form == ""], v.address+page, strings.NewReader(form))
	request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	answer, err := v.Do(request)
	if err != nil {
		v.t.Fatal(err)
	}
	defer answer.Body.Close()
	html, _ := io.ReadAll(answer.Body)
	apptest.AssertContains(v.t, string(html), wanted...)
	return string(html)
}

func TestPortalShowsRequestersOnlyTheirOwnTickets(t *testing.T) {
	o := integrationtest.NewMailSite(t)
	p := o.App
	team := p.Create(t, "team", apptest.Fields{"title": "Billing"})
	eva := p.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@k.example", "team": team})
	p.Create(t, "person", apptest.Fields{"title": "Colleague", "email": "user1@northlake.example", "team": team})
	for title, shown := range map[string]bool{"VPN at home": true, "VPN admin passwords": false} {
		p.Transition(t, p.Create(t, "article", apptest.Fields{"title": title, "body": "x", "in_portal": shown}), "published")
	}
	integrationtest.Connect(t, p, "portal", apptest.Fields{"portal_directory": connectDirectory(t, p, 3)})
	browser := servePortal(t, p)
	guest, colleague, other := browser(), browser(), browser()
	guest.open("report", "", "Sign in")
	guest.open("sign-in/mail", "email=stranger@k.example", "If your address is registered")
	guest.open("sign-in/mail", "email=Eva@k.example", "If your address is registered")
	mails := o.SMTP.Take(t)
	link := regexp.MustCompile(`sign-in/link/\w+`).FindString(mails[0].Text)
	other.open(link, "", "Continue to the portal")
	guest.open(link, "go", "Summary of the issue")
	other.open(link, "go", "has already been used")
	for range 2 {
		guest.open("report", "once=1&title=<b>Scanner&text=<script>", "&lt;b&gt;Scanner", "&lt;script&gt;")
	}
	if p.WaitCommitted(t); p.Tables().For("incident").Len() != 1 {
		t.Fatal("a double click reports twice")
	}
	id := p.Services().RecordByNumber("INC-LYO-00001").ID.String()
	p.Comment(t, id, "notes", "She broke it")
	p.Comment(t, id, "replies", "Which tray?")
	p.Edit(t, id, apptest.Fields{"op": "transition", "to": "on_hold", "with": apptest.Fields{"hold_reason": "Asked back"}})
	seen := guest.open("records/"+id, "text=Tray+2", "Which tray?", "Tray 2", "In progress")
	guest.open("articles", "", "Page not found", "page does not exist")

	for _, wrong := range []string{"login=user1&password=", "login=user1&password=guess", "login=*1&password=" + remotetest.Password} {
		colleague.open("sign-in/directory", wrong, "is incorrect")
	}
	colleague.open("sign-in/directory", "login=user1&password="+remotetest.Password, "Colleague")
	colleague.open("tickets", "", "Scanner", "Eva")
	other.open("sign-in/directory", "login=user2&password="+remotetest.Password, "User 2")
	p.WaitCommitted(t)
	other.open("tickets", "", "No tickets yet")
	other.open("records/"+id, "", "page does not exist")
	other.open("records/"+id, "text=x", "page does not exist")
	if seen += other.open("articles?q=vpn", "", "VPN at home"); strings.Contains(seen, "broke") || strings.Contains(seen, "admin") ||
		len(mails) != 1 {
		t.Errorf("%d links; it shows %s", len(mails), seen)
	}
	for range 5 {
		other.open("sign-in/directory", "login=user0&password=guess")
	}
	other.open("sign-in/directory", "login=user0&password="+remotetest.Password, "Too many attempts")
	p.Set(t, eva, "active", false)
	guest.open("records/"+id, "", "Send sign-in link")
	o.Clock.Advance(9 * time.Hour)
	colleague.open("", "", "Send sign-in link")
}

func TestPortalStoresTheLanguageAtTheFirstSignIn(t *testing.T) {
	o := integrationtest.NewMailSite(t)
	eva := o.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@k.example"})
	integrationtest.Connect(t, o.App, "portal", apptest.Fields{"portal_directory": connectDirectory(t, o.App, 1)})
	browser := servePortal(t, o.App)
	for _, language := range []string{"de", "en"} {
		guest := browser()
		guest.open("sign-in?language="+language, "")
		guest.open("sign-in/mail", "email=eva@k.example")
		guest.open(regexp.MustCompile(`sign-in/link/\w+`).FindString(o.SMTP.Take(t)[0].Text), "go")
		if got := o.Desk().Records().Get(uuid.MustParse(eva)).Text("language"); got != "de" {
			t.Errorf("after a sign-in in %s, the person's language is %q", language, got)
		}
	}
}

func TestPortalAcceptsTicketsWithoutQuorum(t *testing.T) {
	first, second := apptest.NewNodePair(t)
	integrationtest.Connect(t, first, "portal", apptest.Fields{"portal_directory": connectDirectory(t, first, 2)})
	second.CatchUpWith(t, first)
	first.Stop(t)
	second.AwaitLists(t.Context())
	browser := servePortal(t, second)()
	browser.open("sign-in/directory", "login=user1&password="+remotetest.Password, "User 1")
	browser.open("report", "title=No+line", "provisional", "-~")
}
