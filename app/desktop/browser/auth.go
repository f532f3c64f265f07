package browser

import (
	"crypto/subtle"
	"encoding/json"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
)

// cookieName returns the name of the token cookie. It includes the port, because browsers share cookies between the ports of a host.
func (g *authGuard) cookieName() string { return "holdfast_token_" + g.port }

// authGuard only passes on requests that carry the token, use a loopback host name and come from Holdfast's own pages.
type authGuard struct {
	token string
	port  string
	next  http.Handler
	// readTimeout is how long the rest of a refused request may take to arrive.
	readTimeout time.Duration
}

// ServeHTTP refuses a foreign host or origin with 403 and a request without the token with 401, and passes the others on. A request for the
// root path with a token parameter gets the cookie and a redirect instead. An unauthenticated connection gets a read deadline and is closed
// after the response.
func (g *authGuard) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if !g.isLocalHost(r.Host) || !g.isAuthenticated(r) {
		// An unauthenticated client must not hold a connection by sending slowly, and the server reads the rest of a refused request.
		// Setting the deadline only fails for requests that do not come over a network.
		_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(g.readTimeout))
		w.Header().Set("Connection", "close")
	}
	switch {
	case !g.isLocalHost(r.Host):
		refuse(
			w, r, http.StatusForbidden, "wrong_host",
			i18n.T(
				"browser.wrongHost",
				"This address only accepts connections from this computer. Open the address that Holdfast printed at startup.",
			),
		)
	case !g.isSameOrigin(r):
		refuse(w, r, http.StatusForbidden, "wrong_origin", i18n.T("browser.wrongOrigin", "A request from another website was blocked."))
	case r.URL.Path == "/" && r.URL.Query().Get("token") != "":
		g.exchangeTokenForCookie(w, r)
	case !g.isAuthenticated(r):
		refuse(
			w,
			r,
			http.StatusUnauthorized,
			"token_missing",
			i18n.T(
				"browser.tokenMissing",
				"This browser is not signed in to Holdfast. Open the address that Holdfast printed at startup, which includes the access token.",
			),
		)
	default:
		g.next.ServeHTTP(w, r)
	}
}

// isLocalHost checks the Host header against the loopback names, which defeats DNS rebinding.
func (g *authGuard) isLocalHost(host string) bool {
	name, port, err := net.SplitHostPort(host)
	return err == nil && port == g.port && (name == "127.0.0.1" || name == "localhost")
}

// isSameOrigin reports whether a request comes from Holdfast's own pages, from the address bar, or from a client that is not a browser.
func (g *authGuard) isSameOrigin(r *http.Request) bool {
	origin := r.Header.Get("Origin")
	if origin == "" {
		site := r.Header.Get("Sec-Fetch-Site")
		return site == "" || site == "same-origin" || site == "none"
	}
	from, err := url.Parse(origin)
	return err == nil && from.Scheme == "http" && g.isLocalHost(from.Host)
}

// isAuthenticated reports whether the request has the token as a bearer token or, without such a header, in a cookie.
func (g *authGuard) isAuthenticated(r *http.Request) bool {
	if token, found := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer "); found {
		return g.isValidToken(token)
	}
	cookie, err := r.Cookie(g.cookieName())
	return err == nil && g.isValidToken(cookie.Value)
}

func (g *authGuard) isValidToken(token string) bool {
	return subtle.ConstantTimeCompare([]byte(token), []byte(g.token)) == 1
}

// exchangeTokenForCookie moves the token from the URL into a cookie and redirects to the start page. A wrong token gets 401.
func (g *authGuard) exchangeTokenForCookie(w http.ResponseWriter, r *http.Request) {
	if !g.isValidToken(r.URL.Query().Get("token")) {
		refuse(
			w, r, http.StatusUnauthorized, "token_wrong",
			i18n.T(
				"browser.tokenExpired",
				"This address has expired because Holdfast was restarted. Open the address that it printed most recently.",
			),
		)
		return
	}
	http.SetCookie(w, &http.Cookie{Name: g.cookieName(), Value: g.token, Path: "/", HttpOnly: true, SameSite: http.SameSiteStrictMode})
	w.Header().Set("Referrer-Policy", "no-referrer")
	http.Redirect(w, r, "/", http.StatusSeeOther)
}

// refuse writes an error response: an HTML page for a browser that is opening a page, and problem JSON otherwise.
func refuse(w http.ResponseWriter, r *http.Request, status int, code string, message i18n.Text) {
	locale := i18n.For(r.Header.Get("Accept-Language"))
	if wantsHTML(r) {
		writeRefusalPage(w, locale, status, code, message)
		return
	}
	w.Header().Set("Content-Type", "application/problem+json")
	w.WriteHeader(status)
	problem := site.Failure{Type: "about:blank", Title: http.StatusText(status), Status: status, Code: code, Detail: locale.Text(message)}
	// A failure means that the client has disconnected.
	_ = json.NewEncoder(w).Encode(problem)
}
