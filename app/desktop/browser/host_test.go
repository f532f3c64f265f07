package browser_test

import (
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/cookiejar"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"testing/fstest"

	"holdfast/app/desktop/browser"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/testtier"
)

func discardLogger() *slog.Logger { return slog.New(slog.DiscardHandler) }

func hasUnixSockets(t *testing.T) bool {
	t.Helper()
	const windowsFamilyUnsupported = syscall.Errno(10047)
	if _, err := net.Dial("unix", "missing.sock"); errors.Is(err, windowsFamilyUnsupported) {
		testtier.ReportNotChecked(t, "the control socket, because this system has no Unix sockets")
		return false
	}
	return true
}

func serve(t *testing.T) *browser.Host {
	t.Helper()
	operations := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { _, _ = io.WriteString(w, "operation "+r.URL.Path) })
	files := fstest.MapFS{"index.html": {Data: []byte("the interface")}, "assets/app.js": {Data: []byte("code")}}
	host, err := browser.Serve(browser.HostConfig{
		Address: "127.0.0.1:0", Handler: browser.Interface(operations, files), Log: discardLogger(),
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := host.Close(); err != nil {
			t.Error(err)
		}
	})
	return host
}

// get returns the status and body of a GET request, which change may modify first.
func get(t *testing.T, url string, change func(*http.Request)) (int, string) {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, nil)
	if err != nil {
		t.Fatal(err)
	}
	if change != nil {
		change(request)
	}
	client := &http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	response, err := client.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response.StatusCode, string(text)
}

func TestRequestsNeedTheToken(t *testing.T) {
	host := serve(t)
	bearer := func(token string) func(*http.Request) {
		return func(r *http.Request) { r.Header.Set("Authorization", "Bearer "+token) }
	}
	cookie := func(name func(port string) string) func(*http.Request) {
		return func(r *http.Request) { r.AddCookie(&http.Cookie{Name: name(r.URL.Port()), Value: host.Token()}) }
	}
	for _, c := range []struct {
		name, path string
		change     func(*http.Request)
		status     int
	}{
		{"no token", "/", nil, http.StatusUnauthorized},
		{"wrong token", "/", bearer("wrong"), http.StatusUnauthorized},
		{"right token", "/", bearer(host.Token()), http.StatusOK},
		{"token in the address", "/?token=" + host.Token(), nil, http.StatusSeeOther},
		{"wrong token in the address", "/?token=wrong", nil, http.StatusUnauthorized},
		{"cookie", "/", cookie(func(port string) string { return "holdfast_token_" + port }), http.StatusOK},
		{"cookie without the port", "/", cookie(func(string) string { return "holdfast_token" }), http.StatusUnauthorized},
		{"foreign host name", "/", func(r *http.Request) { bearer(host.Token())(r); r.Host = "evil.example" }, http.StatusForbidden},
		{"foreign host name, our port", "/", func(r *http.Request) {
			bearer(host.Token())(r)
			r.Host = "evil.example" + host.Origin()[strings.LastIndex(host.Origin(), ":"):]
		}, http.StatusForbidden},
		{
			"foreign page", "/", func(r *http.Request) { bearer(host.Token())(r); r.Header.Set("Origin", "http://evil.example") },
			http.StatusForbidden,
		},
		{"own page", "/", func(r *http.Request) { bearer(host.Token())(r); r.Header.Set("Origin", host.Origin()) }, http.StatusOK},
		{
			"foreign fetch", "/", func(r *http.Request) { bearer(host.Token())(r); r.Header.Set("Sec-Fetch-Site", "cross-site") },
			http.StatusForbidden,
		},
	} {
		if status, text := get(t, host.Origin()+c.path, c.change); status != c.status {
			t.Errorf("%s: %d %s, want %d", c.name, status, text, c.status)
		}
	}
}

// A person with an old bookmark gets a page in their language, and a program gets an error code.
func TestRefusalExplainsWhatToOpen(t *testing.T) {
	host := serve(t)
	for _, c := range []struct{ path, accept, language, want string }{
		{"/", "text/html,*/*", "de-AT,de;q=0.9", "Dieser Browser ist nicht bei Holdfast angemeldet."},
		{"/tickets", "text/html,*/*", "fr", "This browser is not signed in to Holdfast."},
		{"/tickets", "text/html,*/*", "en", "Error code: <code>token_missing</code>"},
		{"/?token=old", "text/html,*/*", "de", "Diese Adresse ist abgelaufen, weil Holdfast neu gestartet wurde."},
		{"/api/v1/setup", "*/*", "de", `"code":"token_missing"`},
	} {
		status, text := get(t, host.Origin()+c.path, func(r *http.Request) {
			r.Header.Set("Accept", c.accept)
			r.Header.Set("Accept-Language", c.language)
		})
		if status != http.StatusUnauthorized || !strings.Contains(text, c.want) {
			t.Errorf("%s in %s: %d %s, want %q", c.path, c.language, status, text, c.want)
		}
	}
}

func TestASecondStartLearnsTheAddress(t *testing.T) {
	if !hasUnixSockets(t) {
		return
	}
	folder := t.TempDir()
	if url := browser.RunningAddress(t.Context(), folder); url != "" {
		t.Errorf("nothing runs, and yet its address is %s", url)
	}
	host := serve(t)
	control, err := browser.ServeControl(folder, browser.WithAddress(http.NotFoundHandler(), host.URL()), discardLogger())
	if err != nil {
		t.Fatal(err)
	}
	if url := browser.RunningAddress(t.Context(), folder); url != host.URL() {
		t.Errorf("got %q, want %q", url, host.URL())
	}
	if err := control.Close(); err != nil {
		t.Error(err)
	}
}

// Browsers share a host's cookies across all its ports.
func TestTwoHoldfastsShareABrowser(t *testing.T) {
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	person := http.Client{Jar: jar}
	hosts := []*browser.Host{serve(t), serve(t)}
	for _, path := range []string{"/?token=", "/tickets?again="} {
		for i, host := range hosts {
			answer, err := person.Get(host.Origin() + path + host.Token())
			if err != nil {
				t.Fatal(err)
			}
			answer.Body.Close()
			if answer.StatusCode != http.StatusOK {
				t.Errorf("the page %s of number %d gives %s", path, i+1, answer.Status)
			}
		}
	}
}

func TestInterfaceAndAPIRouting(t *testing.T) {
	host := serve(t)
	for path, want := range map[string]string{
		"/": "the interface", "/tickets/42": "the interface", "/assets/app.js": "code", "/api/v1/tickets": "operation /api/v1/tickets",
	} {
		_, text := get(t, host.Origin()+path, func(r *http.Request) { r.Header.Set("Authorization", "Bearer "+host.Token()) })
		if text != want {
			t.Errorf("%s gives %q, want %q", path, text, want)
		}
	}
}

func TestPortInUseIsReported(t *testing.T) {
	host := serve(t)
	_, err := browser.Serve(browser.HostConfig{
		Address: strings.TrimPrefix(host.Origin(), "http://"), Handler: http.NotFoundHandler(), Log: discardLogger(),
	})
	if !fault.Is(err, fault.PortInUse) {
		t.Errorf("got %v, want %s", err, fault.PortInUse)
	}
}

func TestOnlyThisComputerIsServed(t *testing.T) {
	for _, address := range []string{"0.0.0.0:0", ":0", "example.org:80", "7400"} {
		if _, err := browser.Serve(browser.HostConfig{
			Address: address, Handler: http.NotFoundHandler(), Log: discardLogger(),
		}); !fault.Is(err, fault.Invalid) {
			t.Errorf("%s: got %v, want %s", address, err, fault.Invalid)
		}
	}
}

func TestCommandsReachTheProgramThroughItsFolder(t *testing.T) {
	if !hasUnixSockets(t) {
		return
	}
	folder := t.TempDir()
	if _, running := browser.DialControl(t.Context(), folder); running {
		t.Fatal("nothing runs, and yet it answers")
	}
	control, err := browser.ServeControl(
		folder, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "here") }), discardLogger(),
	)
	if err != nil {
		t.Fatal(err)
	}
	transport, running := browser.DialControl(t.Context(), folder)
	if !running {
		t.Fatal("it runs and does not answer")
	}
	client := &http.Client{Transport: transport}
	response, err := client.Get("http://holdfast/api/v1/setup")
	if err != nil {
		t.Fatal(err)
	}
	text, err := io.ReadAll(response.Body)
	if err := errors.Join(err, response.Body.Close()); err != nil || string(text) != "here" {
		t.Errorf("got %q, %v", text, err)
	}
	client.CloseIdleConnections()
	if err := control.Close(); err != nil {
		t.Error(err)
	}
	if _, running := browser.DialControl(t.Context(), folder); running {
		t.Error("it answers after it was closed")
	}
}

func TestServeControlSucceedsWithoutASocket(t *testing.T) {
	control, err := browser.ServeControl(filepath.Join(t.TempDir(), "gone"), http.NotFoundHandler(), discardLogger())
	if err != nil {
		t.Fatal(err)
	}
	if err := control.Close(); err != nil {
		t.Error(err)
	}
}
