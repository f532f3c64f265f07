// Package workspace serves the full interface at a node's gateway, to agents and approvers who sign in with OIDC, a directory password or a
// passkey. The manual calls this browser access. It also pairs phones and serves the phone app. DESIGN.md explains what sign-in trusts.
package workspace

import (
	"bytes"
	"context"
	"io/fs"
	"net/http"
	"net/url"
	"strings"
	"time"

	"holdfast/app/desktop/browser"
	"holdfast/app/gateway/signin"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/access"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Config holds the dependencies of a Workspace.
type Config struct {
	Node       func() (*signin.Node, error)
	Operations http.Handler // the API
	Files      fs.FS        // the built frontend
}

// Workspace authenticates browsers and passes their requests to the API. It is safe for concurrent use.
type Workspace struct {
	Config
	files    http.Handler
	pages    http.Handler
	sessions sessionTable
	attempts signin.Tokens[attempt]
	limiter  signin.Limiter
	closed   context.Context
	close    context.CancelFunc
}

// sessionCheckInterval is how often a running request, such as an event stream, checks that its session is still valid.
const sessionCheckInterval = time.Second

// New returns a Workspace, which serves nothing until an administrator has set up browser access.
func New(c Config) *Workspace {
	ws := &Workspace{Config: c, files: browser.Interface(http.NotFoundHandler(), c.Files), pages: signInRoutes()}
	ws.closed, ws.close = context.WithCancel(context.Background())
	return ws
}

// Close ends the event streams, which would otherwise delay the gateway's shutdown.
func (ws *Workspace) Close() { ws.close() }

// Serve answers a request and returns true, or leaves it to the gateway's other endpoints: browser access is off, the request has an API
// token, it is for "/" and comes from a visitor of the portal, or it is for neither a page nor a file of the frontend.
func (ws *Workspace) Serve(w http.ResponseWriter, r *http.Request) bool {
	isAPI, isPhone := isBelow(r, web.Base+"/"), isBelow(r, phoneAPIPath)
	if isAPI && r.Header.Get("Authorization") != "" {
		return false
	}
	v := ws.newVisit(w, r)
	switch {
	case isPhone && v.committedSite == nil: // a 401 from the endpoint for scripts would tell the person to pair again
		v.refuse(http.StatusServiceUnavailable, "unavailable", unavailable)
	case !isPhone && !v.isOn(): // a revoked phone is wiped even while browser access is paused
		return false
	case r.URL.Path == "/" && accessservice.ActivePortal(v.records) != nil && v.session() == nil:
		return false
	case !v.isEncrypted():
		v.refuse(http.StatusForbidden, "https_required", i18n.T(
			"workspace.httpsRequired",
			"Browser access needs HTTPS. Open {{.address}}, or ask an administrator to give the gateway a certificate or declare its TLS proxy.",
			"address", v.origin.String(),
		))
	case isNavigation(r) && !v.isProxied() && !strings.EqualFold(r.Host, v.origin.Host):
		v.redirect(v.origin.String() + r.URL.RequestURI()) // cookies and passkeys belong to the configured host name
	case !v.isOwnOrigin(isAPI):
		v.refuse(http.StatusForbidden, "wrong_origin", i18n.T("browser.wrongOrigin", "A request from another website was blocked."))
	case isPhone, isBelow(r, access.PhonePath):
		v.servePhone()
	case isAPI:
		v.serveAPI()
	case isBelow(r, access.SignInPath):
		ws.pages.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), visitKey{}, v)))
	default:
		return v.serveInterface()
	}
	return true
}

// isBelow reports whether a request is for a folder, whose path ends in a slash, or for anything in it.
func isBelow(r *http.Request, folder string) bool { return strings.HasPrefix(r.URL.Path+"/", folder) }

// isNavigation reports whether a browser is opening a page.
func isNavigation(r *http.Request) bool {
	return r.Method == http.MethodGet && strings.Contains(r.Header.Get("Accept"), "text/html")
}

// serveInterface serves the frontend's files, and its page to a person who is signed in; others are redirected to sign in. The files are
// public, so that a page whose session has expired can still load its code. It returns false for a request that is for neither.
func (v *visit) serveInterface() bool {
	name := strings.TrimPrefix(v.r.URL.Path, "/")
	if info, err := fs.Stat(v.workspace.Files, name); err == nil && !info.IsDir() {
		v.workspace.files.ServeHTTP(v.w, v.r)
		return true
	}
	if !isNavigation(v.r) {
		return false
	}
	current := v.session()
	if current == nil {
		v.redirect(access.SignInPath + "?next=" + url.QueryEscape(v.r.URL.RequestURI()))
		return true
	}
	page, err := fs.ReadFile(v.workspace.Files, "index.html")
	if err != nil {
		v.fail(err)
		return true
	}
	v.workspace.sessions.touch(current, v.now)
	browser.SetPageHeaders(v.w.Header())
	v.w.Header().Set("Content-Type", "text/html; charset=utf-8")
	v.w.Header().Set("Cache-Control", "no-store")
	marker := `<meta name="holdfast-session" content="` + current.person.String() + `" /></head>`
	_, _ = v.w.Write(bytes.Replace(page, []byte("</head>"), []byte(marker), 1)) // a failure means that the browser has disconnected
	return true
}

// serveAPI passes a request to the API in the name of the person who is signed in, and cancels it when their session ends.
func (v *visit) serveAPI() {
	current := v.requireSession()
	if current == nil {
		return
	}
	principal := site.Principal{Person: current.person, Channel: site.Browser, Credential: current.method}
	ctx, cancel := context.WithCancel(site.WithPrincipal(v.r.Context(), principal))
	defer cancel()
	if v.r.URL.Path == web.Base+"/events" {
		if !v.workspace.sessions.openStream(current) {
			v.refuse(http.StatusServiceUnavailable, "too_many_streams", unavailable)
			return
		}
		defer v.workspace.sessions.closeStream(current)
		defer context.AfterFunc(v.workspace.closed, cancel)()
	}
	// The gateway's timeouts are meant for clients that have not signed in. They would cut event streams and large transfers short.
	_, absolute := access.SessionTimeouts(v.settings)
	control, deadline := http.NewResponseController(v.w), time.Now().Add(absolute)
	_, _ = control.SetReadDeadline(deadline), control.SetWriteDeadline(deadline) // they fail only without a network connection
	go v.workspace.cancelWhenSignedOut(ctx, cancel, v.sessionToken())
	v.w.Header().Set("X-Content-Type-Options", "nosniff")
	v.workspace.Operations.ServeHTTP(v.w, v.r.WithContext(ctx))
}

// cancelWhenSignedOut calls cancel once the session with a token is no longer valid. It returns when ctx ends.
func (ws *Workspace) cancelWhenSignedOut(ctx context.Context, cancel context.CancelFunc, token string) {
	ticker := time.NewTicker(sessionCheckInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
			if s := ws.currentSite(); !s.isOn() || ws.validSession(s, token) == nil {
				cancel()
			}
		}
	}
}
