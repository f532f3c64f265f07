package workspace_test

import (
	"crypto/tls"
	"crypto/x509"
	"io"
	"log/slog"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"holdfast/app/apptest"
	"holdfast/app/gateway"
	"holdfast/app/gateway/portal"
	"holdfast/app/gateway/workspace"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/remote/remotetest"
)

// testSite is a node with a frozen clock, a gateway that uses HTTPS, and an OpenLDAP server with the accounts user0 to user3.
type testSite struct {
	*apptest.App
	t         *testing.T
	workspace *workspace.Workspace
	addresses map[string]string
	origin    string
	directory string
}

func newSite(t *testing.T) *testSite {
	apptest.Parallel(t)
	ldap := remotetest.StartLDAP(t, 4)
	s := serveSite(t, apptest.New(t, apptest.Frozen()))
	s.directory = connectiontest.Connect(t, s.App, "directory", apptest.Fields{
		"url": "ldap://" + ldap.Address, "account": remotetest.Reader, "search_base": remotetest.Base,
	})
	return s
}

// serveSite starts a node's gateway, without a directory.
func serveSite(t *testing.T, node *apptest.App) *testSite {
	s := &testSite{App: node, t: t}
	long := &fstest.MapFile{Data: []byte(strings.Repeat("worth compressing ", 100))}
	certificate, key := remotetest.Certificate()
	file := filepath.Join(t.TempDir(), "gateway.pem")
	if err := os.WriteFile(file, []byte(certificate+key), 0o600); err != nil {
		t.Fatal(err)
	}
	s.workspace = workspace.New(workspace.Config{Node: s.GatewayNode, Operations: s.Handler(), Files: fstest.MapFS{
		"index.html": {Data: []byte("<head></head>The interface")}, "assets/app.js": {Data: []byte("code")},
		"phone/index.html": long, "phone/sw.js": long, "phone/manifest.webmanifest": long, "phone/assets/reader.wasm": long,
	}})
	server, err := gateway.Serve(gateway.Config{
		Address: "127.0.0.1:0", Certificate: file, Secret: []byte("test"), Log: slog.New(slog.DiscardHandler), Workspace: s.workspace,
		Scripts:   gateway.Scripts(s.AuthenticateScript),
		Endpoints: map[string]http.Handler{"changes.ics": gateway.ChangeCalendar(s.Handler())},
		Portal: func(address string) http.Handler {
			return portal.New(portal.Config{Node: s.GatewayNode, Secret: []byte("test"), Address: address})
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Close() })
	s.addresses = server.Addresses()
	s.origin = strings.TrimSuffix(s.addresses[gateway.SignInName], "/sign-in/")
	return s
}

// add creates a record and waits until it is committed and listed.
func (s *testSite) add(kind string, fields apptest.Fields) string {
	s.t.Helper()
	id := s.Create(s.t, kind, fields)
	s.sync()
	return id
}

// edit changes a record and waits until that is committed and listed.
func (s *testSite) edit(id, op, field string, value any) {
	s.t.Helper()
	s.Edit(s.t, id, apptest.Fields{"op": op, "field": field, "value": value})
	s.sync()
}

func (s *testSite) sync() {
	s.WaitCommitted(s.t)
	s.AwaitLists(s.t.Context())
}

// turnOn sets up browser access with the directory, and returns its record.
func (s *testSite) turnOn() string {
	return s.add("browser_access", apptest.Fields{"title": "Holdfast", "url": s.origin, "portal_directory": s.directory})
}

// person creates a person with a role and the address of a directory account.
func (s *testSite) person(login, role string) string {
	return s.add("person", apptest.Fields{"title": "Person " + login, "email": login + "@northlake.example", "roles": []string{role}})
}

// browser keeps cookies and follows no redirects.
type browser struct {
	http.Client
	site *testSite
}

func (s *testSite) browser() *browser {
	certificate, _ := remotetest.Certificate()
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(certificate))
	trust := &tls.Config{RootCAs: roots, ServerName: "127.0.0.1"}
	jar, _ := cookiejar.New(nil)
	return &browser{site: s, Client: http.Client{
		Jar: jar, Transport: &http.Transport{TLSClientConfig: trust, DisableKeepAlives: true},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}}
}

// send makes a request as a page of the site would. headers are pairs of name and value, and override the defaults.
func (b *browser) send(method, path, body string, headers ...string) *http.Response {
	b.site.t.Helper()
	request, _ := http.NewRequestWithContext(b.site.t.Context(), method, b.site.origin+path, strings.NewReader(body))
	request.Header.Set("Origin", b.site.origin)
	request.Header.Set("Content-Type", "application/json")
	if !strings.HasPrefix(path, "/api/") {
		request.Header.Set("Accept", "text/html")
		request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	for i := 0; i < len(headers); i += 2 {
		request.Header.Set(headers[i], headers[i+1])
	}
	response, err := b.Do(request)
	if err != nil {
		b.site.t.Fatal(err)
	}
	b.site.t.Cleanup(func() { _ = response.Body.Close() })
	return response
}

// expect checks a response's status, and that its Location header or its body contains a text.
func (b *browser) expect(response *http.Response, status int, want string) {
	b.site.t.Helper()
	body, _ := io.ReadAll(response.Body)
	if got := response.Header.Get("Location") + " " + string(body); response.StatusCode != status || !strings.Contains(got, want) {
		b.site.t.Errorf("%s: %d %.900s, want %d %q", response.Request.URL.Path, response.StatusCode, got, status, want)
	}
}

func (b *browser) get(path string, status int, want string, headers ...string) {
	b.site.t.Helper()
	b.expect(b.send(http.MethodGet, path, "", headers...), status, want)
}

func (b *browser) post(path, body string, status int, want string, headers ...string) {
	b.site.t.Helper()
	b.expect(b.send(http.MethodPost, path, body, headers...), status, want)
}

func password(login string) string {
	return url.Values{"login": {login}, "password": {remotetest.Password}}.Encode()
}

// signedIn returns a new browser in which somebody has signed in with their directory password.
func (s *testSite) signedIn(login string) *browser {
	s.t.Helper()
	b := s.browser()
	b.post("/sign-in/directory", password(login), http.StatusSeeOther, s.origin+"/ ")
	return b
}
