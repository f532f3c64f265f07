package workspace_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/access"
)

const me = "/api/v1/me"

func TestBrowserAccessIsOffUntilSetUpAndLeavesReleasedPathsAlone(t *testing.T) {
	s := newSite(t)
	s.add("portal", apptest.Fields{"title": "Help"})
	token := s.add("script_token", apptest.Fields{
		"title": "Script", "acts_as": s.person("user1", "technician"), "token_rights": "read", "token_until": "2099-01-01T00:00:00Z",
	})
	secret := apptest.Post[map[string]string](t, s.App, "/connections/"+token+"/secret", apptest.Fields{})["secret"]
	s.sync()
	b := s.browser()
	checkReleasedPaths := func() {
		t.Helper()
		b.get("/", http.StatusSeeOther, "/portal/")
		b.get("/portal/sign-in", http.StatusOK, "Help")
		b.get("/api/v1/kinds", http.StatusOK, "incident", "Authorization", "Bearer "+secret)
		b.get("/api/v1/kinds", http.StatusUnauthorized, "")
		b.get(me, http.StatusNotFound, "", "Authorization", "Bearer "+secret)
		b.get(strings.TrimPrefix(s.addresses["changes.ics"], s.origin), http.StatusOK, "VCALENDAR")
		b.get("/0123/changes.ics", http.StatusNotFound, "")
	}
	checkOff := func() {
		t.Helper()
		b.get("/sign-in/", http.StatusNotFound, "")
		b.get("/assets/app.js", http.StatusNotFound, "")
		b.post("/sign-in/directory", password("user1"), http.StatusNotFound, "")
	}
	checkReleasedPaths()
	checkOff()
	access := s.turnOn()
	checkReleasedPaths()
	b.get("/sign-in/", http.StatusOK, "Sign in to Holdfast")
	agent := s.signedIn("user1")
	agent.get("/", http.StatusOK, "The interface")
	s.edit(access, "set", "paused", true)
	checkOff()
	agent.get(me, http.StatusUnauthorized, "")
}

func TestAgentSignsInWithDirectoryPasswordAndWorksAtTheirOwnSite(t *testing.T) {
	s := newSite(t)
	s.turnOn()
	s.add("site", apptest.Fields{"title": "Auckland", "code": "AKL", "zone": "Pacific/Auckland"})
	agent := s.person("user1", "technician")
	s.edit(agent, "set", "site", "AKL")
	b := s.browser()
	b.get("/tickets?view=mine", http.StatusSeeOther, "/sign-in/?next=%2Ftickets%3Fview%3Dmine")
	for _, wrong := range []string{"login=user1&password=", "login=user1&password=guess", password("*1"), password("user1)(uid=*")} {
		b.post("/sign-in/directory", wrong, http.StatusUnprocessableEntity, "is incorrect")
	}
	b.get(me, http.StatusUnauthorized, "session_expired")

	response := b.send(http.MethodPost, "/sign-in/directory?next=%2Ftickets%3Fview%3Dmine", password("user1"))
	b.expect(response, http.StatusSeeOther, s.origin+"/tickets?view=mine")
	first := response.Cookies()[0]
	if first.Name != "__Host-holdfast_session" || !first.Secure || !first.HttpOnly || first.SameSite != http.SameSiteLaxMode {
		t.Errorf("the session cookie is %s", first)
	}
	b.get("/tickets", http.StatusOK, `<meta name="holdfast-session" content="`+agent)
	b.get("/api/v1/setup", http.StatusOK, `"dataFolder":"","zone":"Pacific/Auckland","person":{"id":"`+agent)
	b.post("/api/v1/records/location", `{"fields":{"title":"Room 1"}}`, http.StatusOK, "Room 1")
	s.sync()
	if room := s.Desk().Records().Find("location", nil)[0]; room.Space.Site() != "AKL" || room.Created.Author.String() != agent {
		t.Errorf("the record is in %s and was created by %s", room.Space, room.Created.Author)
	}
	b.post("/api/v1/sync/pause", "", http.StatusForbidden, "local_only")

	// Signing in again replaces the token, and no target leads to another website.
	b.post("/sign-in/directory?next=@elsewhere.example", password("user1"), http.StatusSeeOther, s.origin+"/ ")
	b.post("/sign-in/directory?next=//elsewhere.example", password("user1"), http.StatusSeeOther, s.origin+"//")
	s.browser().get(me, http.StatusUnauthorized, "", "Cookie", first.Name+"="+first.Value)
	for range 3 { // with the first two, these use up the limit; the correct sign-ins do not count
		b.post("/sign-in/directory", "login=user1&password=guess", http.StatusUnprocessableEntity, "is incorrect")
	}
	b.post("/sign-in/directory", password(" USER1"), http.StatusUnprocessableEntity, "Too many attempts")
}

func TestRequestersGetOnlyThePortal(t *testing.T) {
	s := newSite(t)
	s.turnOn()
	s.person("user1", "requester")
	s.person("user2", "finance")
	b := s.browser()
	b.post("/sign-in/directory", password("user1"), http.StatusUnprocessableEntity, "no agent or approver role")
	s.add("portal", apptest.Fields{"title": "Help", "portal_directory": s.directory})
	for _, login := range []string{"user1", "user3"} {
		b.post("/sign-in/directory", password(login), http.StatusSeeOther, "/portal/sign-in?no-role=1")
		b.get(me, http.StatusUnauthorized, "")
	}
	b.get("/portal/sign-in?no-role=1", http.StatusOK, "no agent or approver role")
	// Not even an approver's portal session opens the API.
	b.post("/portal/sign-in/directory", password("user2"), http.StatusSeeOther, "/portal/")
	b.get("/portal/", http.StatusOK, "Person user2")
	b.get(me, http.StatusUnauthorized, "")
	b.get("/tickets", http.StatusSeeOther, "/sign-in/")
	s.signedIn("user2").get(me, http.StatusOK, "Person user2")
}

func TestOtherWebsitesAndOtherPeoplesPagesAreRefused(t *testing.T) {
	s := newSite(t)
	s.turnOn()
	agent := s.person("user1", "technician")
	b := s.signedIn("user1")
	for _, origin := range []string{"https://elsewhere.example", "null", ""} {
		b.post("/api/v1/records/location", `{"fields":{"title":"x"}}`, http.StatusForbidden, "wrong_origin", "Origin", origin)
		b.post("/sign-in/directory", password("user1"), http.StatusForbidden, "wrong_origin", "Origin", origin)
		b.post("/sign-in/sign-out", "", http.StatusForbidden, "wrong_origin", "Origin", origin)
	}
	b.get(me, http.StatusForbidden, "wrong_origin", "Sec-Fetch-Site", "same-site")
	b.get("/tickets", http.StatusOK, "The interface", "Sec-Fetch-Site", "cross-site")
	b.get(me, http.StatusUnauthorized, "other_person", "Holdfast-User", s.Actor().Person.String())
	b.get(me, http.StatusOK, agent, "Holdfast-User", agent)
}

func TestSessionsEnd(t *testing.T) {
	s := newSite(t)
	s.edit(s.turnOn(), "set", "session_hours", 1)
	first, second := s.person("user1", "technician"), s.person("user2", "technician")

	idle, busy := s.signedIn("user1"), s.signedIn("user1")
	for _, status := range []int{http.StatusOK, http.StatusUnauthorized} {
		s.Clock.Advance(20 * time.Minute)
		idle.get(me, status, "") // API requests are not activity
		busy.post("/sign-in/session", "", http.StatusNoContent, "")
	}
	s.Clock.Advance(20 * time.Minute)
	busy.post("/sign-in/session", "", http.StatusUnauthorized, "")

	b := s.signedIn("user1")
	address, _ := url.Parse(s.origin)
	cookie := b.Jar.Cookies(address)[0].String()
	b.post("/sign-in/sign-out", "", http.StatusNoContent, "")
	s.browser().get(me, http.StatusUnauthorized, "", "Cookie", cookie)

	demoted, deactivated := s.signedIn("user1"), s.signedIn("user2")
	stream := demoted.send(http.MethodGet, "/api/v1/events", "")
	s.edit(first, "remove", "roles", "technician")
	demoted.get(me, http.StatusUnauthorized, "")
	s.edit(second, "set", "active", false)
	deactivated.get(me, http.StatusUnauthorized, "")
	if _, err := io.ReadAll(stream.Body); err != nil || stream.StatusCode != http.StatusOK {
		t.Errorf("the event stream ended with status %d and %v", stream.StatusCode, err)
	}
}

// deadlineRecorder notes the deadlines that a handler sets on its connection.
type deadlineRecorder struct {
	*httptest.ResponseRecorder
	read, write time.Time
}

func (d *deadlineRecorder) SetReadDeadline(at time.Time) error  { d.read = at; return nil }
func (d *deadlineRecorder) SetWriteDeadline(at time.Time) error { d.write = at; return nil }

func TestSignedInRequestsOutlastTheGatewaysTimeoutsButStreamsAreLimited(t *testing.T) {
	s := newSite(t)
	s.turnOn()
	s.person("user1", "technician")
	b := s.signedIn("user1")
	for _, signedIn := range []bool{false, true} {
		request := httptest.NewRequest(http.MethodGet, s.origin+me, nil)
		recorder := &deadlineRecorder{ResponseRecorder: httptest.NewRecorder()}
		if signedIn {
			request.AddCookie(b.Jar.Cookies(request.URL)[0])
		}
		s.workspace.Serve(recorder, request)
		if extended := time.Until(recorder.read) > time.Hour && time.Until(recorder.write) > time.Hour; extended != signedIn {
			t.Errorf("signed in: %t, deadlines %v and %v", signedIn, recorder.read, recorder.write)
		}
	}
	var stream *http.Response
	for range 4 {
		stream = b.send(http.MethodGet, "/api/v1/events", "")
	}
	b.get("/api/v1/events", http.StatusServiceUnavailable, "too_many_streams")
	s.workspace.Close()
	b.expect(stream, http.StatusOK, "") // returns when the stream has ended
}

func TestPlainHTTPIsRefusedExceptOnLoopbackAndBehindADeclaredProxy(t *testing.T) {
	s := newSite(t)
	access := s.turnOn()
	s.edit(access, "add", "tls_proxies", "192.0.2.0/28")
	for _, c := range []struct {
		address, peer, proto, client string
		want                         int
	}{
		{"https://desk.example", "192.0.2.99", "", "", http.StatusForbidden},
		{"https://desk.example", "192.0.2.99", "https", "", http.StatusForbidden},
		{"https://desk.example", "127.0.0.1", "https", "", http.StatusForbidden},
		{"https://desk.example", "192.0.2.5", "https, http", "", http.StatusForbidden},
		{"https://desk.example", "192.0.2.5", "https", "198.51.100.1", http.StatusOK},
		{"http://localhost", "192.0.2.99", "", "", http.StatusForbidden},
		{"http://localhost", "127.0.0.1", "", "198.51.100.1", http.StatusForbidden},
		{"http://localhost", "127.0.0.1", "", "", http.StatusOK},
	} {
		s.edit(access, "set", "url", c.address)
		request, response := httptest.NewRequest(http.MethodGet, "http://localhost/sign-in/", nil), httptest.NewRecorder()
		request.RemoteAddr = c.peer + ":4000"
		request.Header.Set("X-Forwarded-Proto", c.proto)
		request.Header.Set("X-Forwarded-For", c.client)
		if s.workspace.Serve(response, request); response.Code != c.want {
			t.Errorf("%+v: status %d", c, response.Code)
		}
	}
	for field, value := range map[string]any{"url": "http://desk.example", "oidc_issuer": "http://id.example", "idle_minutes": 1} {
		s.AssertRefused(t, "/records/"+access+"/changes", set(field, value), `"invalid"`)
	}
}

func set(field string, value any) apptest.Fields {
	return apptest.EditBody(apptest.Fields{"op": "set", "field": field, "value": value})
}

func TestEditingPeopleDoesNotAllowTakingOverAnAdministrator(t *testing.T) {
	s := newSite(t)
	manager := s.As(s.person("user1", "service-manager"))
	admin, agent, requester := s.person("admin", "requester"), s.person("agent", "technician"), s.person("user3", "requester")
	manager.Set(t, admin, "email", "user2@northlake.example") // allowed before the promotion
	s.edit(admin, "add", "roles", "administrator")
	manager.AssertRefused(t, "/records/browser_access", apptest.CreateBody("title", "Mine", "url", s.origin), "grant roles")
	access := s.turnOn()
	s.browser().post("/sign-in/directory", password("user2"), http.StatusUnprocessableEntity, "cannot safely tell")

	const refusal = "only an administrator can change it"
	for _, field := range []string{"email", "other_emails", "login", "directory_id"} {
		manager.AssertRefused(t, "/records/"+admin+"/changes", set(field, "x@northlake.example"), refusal)
		asImport := set(field, "x@northlake.example")
		asImport["action"] = "import"
		manager.AssertRefused(t, "/records/"+agent+"/changes", asImport, refusal)
	}
	manager.AssertRefused(t, "/records/"+s.directory+"/changes", set("url", "ldaps://mine.example"), refusal)
	manager.AssertRefused(t, "/records/"+access+"/changes", set("oidc_issuer", "https://mine.example"), "grant roles")
	manager.Set(t, agent, "phone", "123")
	manager.Set(t, requester, "email", "new@northlake.example")

	s.edit(admin, "set", "email", "user0@northlake.example")
	s.signedIn("user0").get(me, http.StatusOK, admin)
	// Once an account is linked, another one with the same address does not get in.
	s.edit(admin, "set", "email", "user2@northlake.example")
	s.browser().post("/sign-in/directory", password("user2"), http.StatusUnprocessableEntity, "cannot safely tell")
}

func TestSetupLinksAreForOneselfOrFromAnAdministrator(t *testing.T) {
	s := newSite(t)
	s.turnOn()
	agent, requester := s.person("user1", "technician"), s.person("user3", "requester")
	own, manager := s.As(agent), s.As(s.person("user2", "service-manager"))
	create := func(by *apptest.App) (path, id string) {
		path = strings.TrimPrefix(apptest.Post[map[string]string](t, by, "/people/"+agent+"/setup-link", nil)["url"], s.origin)
		return path, access.TokenRecord(strings.TrimPrefix(path, "/sign-in/setup/")).String()
	}
	manager.AssertRefused(t, "/people/"+agent+"/setup-link", nil, "Only an administrator")
	s.AssertRefused(t, "/people/"+requester+"/setup-link", nil, "agent or approver role")
	b := s.browser()
	link, id := create(own)
	b.get(link, http.StatusOK, "Person user1")
	b.get(link+"X", http.StatusUnprocessableEntity, "has expired")
	b.get(link+"/provider", http.StatusSeeOther, "/sign-in/ ", "Sec-Fetch-Site", "cross-site")
	b.get(me, http.StatusUnauthorized, "")

	archive := apptest.EditBody(apptest.Fields{"op": "archive"})
	manager.AssertRefused(t, "/records/"+id+"/changes", archive, "Only an administrator")
	own.AssertRefused(t, "/records/"+id+"/changes", set("person", s.Actor().Person.String()), "cannot be edited")
	forged := apptest.CreateBody("person", agent, "method_type", "account", "credential", "https://id.example mine")
	forged["action"] = "import"
	s.AssertRefused(t, "/records/sign_in_method", forged, "cannot be edited")
	own.CommitEdit(t, id, apptest.Fields{"op": "archive"})
	b.get(link, http.StatusUnprocessableEntity, "has expired")
	own.AssertRefused(t, "/records/"+id+"/changes", apptest.EditBody(apptest.Fields{"op": "restore"}), "cannot be edited")

	link, _ = create(s.App)
	b.get(link, http.StatusOK, "Person user1")
	s.Clock.Advance(access.SetupLinkLifetime)
	b.get(link, http.StatusUnprocessableEntity, "has expired")
}
