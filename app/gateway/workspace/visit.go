package workspace

import (
	"cmp"
	"encoding/json"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"time"

	"holdfast/app/gateway/signin"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/site"
)

// committedSite is the node's committed state at one moment. Sign-in trusts nothing tentative, because the leader has not checked it.
type committedSite struct {
	node     *signin.Node
	records  *desk.RecordCache
	settings *record.State // the record of browser access
	now      time.Time
}

// currentSite returns nil unless this is a running node and browser access is set up. It may be paused.
func (ws *Workspace) currentSite() *committedSite {
	node, err := ws.Node()
	if err != nil {
		return nil
	}
	records := node.Services.Desk.CommittedRecords()
	settings := accessservice.ConfiguredBrowserAccess(records)
	if settings == nil {
		return nil
	}
	return &committedSite{node: node, records: records, settings: settings, now: node.Services.Now()}
}

// isOn reports whether browser access is set up and not paused. s may be nil.
func (s *committedSite) isOn() bool { return s != nil && connection.IsActive(s.settings) }

// visit is the context of one request.
type visit struct {
	*committedSite
	workspace *Workspace
	w         http.ResponseWriter
	r         *http.Request
	origin    *url.URL // as configured; never taken from the request
	locale    i18n.Locale
}

type visitKey struct{}

// newVisit returns the context of a request. Its site and origin are nil if currentSite is.
func (ws *Workspace) newVisit(w http.ResponseWriter, r *http.Request) *visit {
	v := &visit{committedSite: ws.currentSite(), workspace: ws, w: w, r: r}
	v.locale = cmp.Or(i18n.For(r.Header.Get("Accept-Language")), i18n.For("en"))
	if v.committedSite != nil {
		v.origin = access.BrowserOrigin(v.settings.Text(connection.FieldURL))
	}
	return v
}

// peer returns the IP address at the other end of the connection.
func (v *visit) peer() netip.Addr {
	address, _ := netip.ParseAddrPort(v.r.RemoteAddr) // the zero address is neither loopback nor a proxy
	return address.Addr()
}

// isProxied reports whether the request comes from a declared TLS proxy. Only then do its X-Forwarded headers count.
func (v *visit) isProxied() bool { return access.IsDeclaredProxy(v.settings, v.peer()) }

// forwarded returns the last value of a header, which is the one that the nearest proxy added.
func (v *visit) forwarded(header string) string {
	all := strings.Join(v.r.Header.Values(header), ",")
	return strings.TrimSpace(all[strings.LastIndex(all, ",")+1:])
}

// isEncrypted reports whether the browser's connection uses TLS, to this node or to a declared proxy, or stays on this computer.
func (v *visit) isEncrypted() bool {
	switch {
	case v.isProxied():
		return v.forwarded("X-Forwarded-Proto") == "https"
	case v.r.TLS != nil:
		return true
	}
	return v.origin.Scheme == "http" && v.peer().IsLoopback() && v.forwarded("X-Forwarded-For") == ""
}

// clientAddress returns the browser's IP address, for rate limits.
func (v *visit) clientAddress() string { return signin.VisitorAddress(v.r, v.settings) }

// isOwnOrigin is the defence against cross-site request forgery. A request that changes anything must name the configured origin. Other
// websites may link to pages, but not read from the API.
func (v *visit) isOwnOrigin(isAPI bool) bool {
	if v.r.Method != http.MethodGet && v.r.Method != http.MethodHead {
		return v.r.Header.Get("Origin") == v.origin.String()
	}
	from := v.r.Header.Get("Sec-Fetch-Site")
	return !isAPI || from == "" || from == "none" || from == "same-origin"
}

// cookieName adds the prefix that stops other hosts of the domain from setting a cookie. Browsers accept it only over HTTPS.
func (v *visit) cookieName(name string) string {
	if v.origin.Scheme == "https" {
		return "__Host-" + name
	}
	return name
}

// setCookie sets a cookie that lasts until the browser closes. An empty value deletes it.
func (v *visit) setCookie(name, value string) { v.setCookieFor(name, value, 0) }

// setCookieFor is like setCookie, but with a lifetime other than zero the cookie survives a restart of the browser.
func (v *visit) setCookieFor(name, value string, lifetime time.Duration) {
	cookie := &http.Cookie{
		Name: v.cookieName(name), Value: value, Path: "/", HttpOnly: true, Secure: v.origin.Scheme == "https",
		MaxAge:   int(lifetime.Seconds()),
		SameSite: http.SameSiteLaxMode, // Strict would withhold it after a link in a mail, and from the OIDC callback
	}
	if value == "" {
		cookie.MaxAge = -1
	}
	http.SetCookie(v.w, cookie)
}

// cookie returns a cookie's value, or "".
func (v *visit) cookie(name string) string {
	cookie, err := v.r.Cookie(v.cookieName(name))
	if err != nil {
		return ""
	}
	return cookie.Value
}

// redirect responds with a 303 redirect.
func (v *visit) redirect(to string) { http.Redirect(v.w, v.r, to, http.StatusSeeOther) }

// writeJSON responds with a JSON document of a media type.
func (v *visit) writeJSON(status int, media string, body any) {
	v.w.Header().Set("Content-Type", media)
	v.w.Header().Set("Cache-Control", "no-store")
	v.w.WriteHeader(status)
	_ = json.NewEncoder(v.w).Encode(body) // a failure means that the browser has disconnected
}

// refuse responds with an error: as text for a browser that is opening a page, and as problem JSON otherwise.
func (v *visit) refuse(status int, code string, message i18n.Text) {
	if isNavigation(v.r) {
		http.Error(v.w, v.locale.Text(message), status)
		return
	}
	v.writeJSON(status, "application/problem+json", site.Failure{
		Type: "about:blank", Title: http.StatusText(status), Status: status, Code: code, Detail: v.locale.Text(message),
	})
}
