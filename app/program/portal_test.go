package program

import (
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"time"

	"holdfast/app/portal"
	"holdfast/app/remote/remotetest"
	"holdfast/backend/itsm/integration/connection"
)

// visitor is a browser without scripts.
type visitor struct {
	http.Client
	t       *testing.T
	address string
}

func servePortal(t *testing.T, p *Program) func() *visitor {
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

// sees opens a page, or sends a form where there is one, and gives the page that comes.
func (v *visitor) sees(page, form string, wanted ...string) string {
	v.t.Helper()
	request, _ := http.NewRequest(map[bool]string{true: "GET", false: "POST"}[form == ""], v.address+page, strings.NewReader(form))
	request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	answer, err := v.Do(request)
	if err != nil {
		v.t.Fatal(err)
	}
	defer answer.Body.Close()
	html, _ := io.ReadAll(answer.Body)
	saysAll(v.t, string(html), wanted...)
	return string(html)
}

func TestThePortalShowsEachTheirOwn(t *testing.T) {
	o := newPostOffice(t)
	p := o.Program
	team := made(t, p, "team", facts{"title": "Billing"})
	eva := made(t, p, "person", facts{"title": "Eva", "email": "eva@k.example", "team": team})
	made(t, p, "person", facts{"title": "Colleague", "email": "user1@northlake.example", "team": team})
	for title, shown := range map[string]bool{"VPN at home": true, "VPN admin passwords": false} {
		takeSteps(t, p, made(t, p, "article", facts{"title": title, "body": "x", "in_portal": shown}), "published")
	}
	connect(t, p, "portal", facts{"portal_directory": connectDirectory(t, p, 3)})
	browser := servePortal(t, p)
	guest, colleague, other := browser(), browser(), browser()
	guest.sees("report", "", "Sign in")
	guest.sees("sign-in/mail", "email=stranger@k.example", "If we know")
	guest.sees("sign-in/mail", "email=Eva@k.example", "If we know")
	mails := o.out.Take(t)
	link := regexp.MustCompile(`sign-in/link/\w+`).FindString(mails[0].Text)
	other.sees(link, "", "Go on")
	guest.sees(link, "go", "What does not work?")
	other.sees(link, "go", "was used")
	for range 2 {
		guest.sees("report", "once=1&title=<b>Scanner&text=<script>", "&lt;b&gt;Scanner", "&lt;script&gt;")
	}
	if agreed(t, p); p.site.tables.For("incident").Len() != 1 {
		t.Fatal("a double click reports twice")
	}
	id := p.Services().Numbered("INC-LYO-00001").ID.String()
	sayOn(t, p, id, "notes", "She broke it")
	sayOn(t, p, id, "replies", "Which tray?")
	changeOn(t, p, id, facts{"op": "transition", "to": "on_hold", "with": facts{"hold_reason": "Asked back"}})
	seen := guest.sees("records/"+id, "text=Tray+2", "Which tray?", "Tray 2", "In progress")
	guest.sees("articles", "", "no such page")

	for _, wrong := range []string{"login=user1&password=", "login=user1&password=guess", "login=*1&password=" + remotetest.Password} {
		colleague.sees("sign-in/directory", wrong, "is wrong")
	}
	colleague.sees("sign-in/directory", "login=user1&password="+remotetest.Password, "Colleague")
	colleague.sees("tickets", "", "Scanner", "Eva")
	other.sees("sign-in/directory", "login=user2&password="+remotetest.Password, "User 2")
	agreed(t, p)
	other.sees("tickets", "", "Nothing yet")
	other.sees("records/"+id, "", "no such page")
	other.sees("records/"+id, "text=x", "no such page")
	if seen += other.sees("articles?q=vpn", "", "VPN at home"); strings.Contains(seen, "broke") || strings.Contains(seen, "admin") || len(mails) != 1 {
		t.Errorf("%d links; it shows %s", len(mails), seen)
	}
	for range 5 {
		other.sees("sign-in/directory", "login=user0&password=guess")
	}
	other.sees("sign-in/directory", "login=user0&password="+remotetest.Password, "too often")
	setOn(t, p, eva, "active", false)
	guest.sees("records/"+id, "", "Mail me a link")
	o.now.now.Add(9 * time.Hour.Milliseconds())
	colleague.sees("", "", "Mail me a link")
}

func TestACutOffPortalTakesReports(t *testing.T) {
	first, second, _ := twoNodes(t, func(*Program) []string { return nil })
	connect(t, first, "portal", facts{"portal_directory": connectDirectory(t, first, 2)})
	caughtUp(t, second, first)
	shutAt(t, first)
	second.site.feed.catchUp(t.Context())
	browser := servePortal(t, second)()
	browser.sees("sign-in/directory", "login=user1&password="+remotetest.Password, "User 1")
	browser.sees("report", "title=No+line", "provisional", "-~")
}
