// Package portal is the self-service portal for requesters. Its pages are rendered on the node and work without JavaScript. It does not
// expose the API: each page selects what its visitor may see.
package portal

import (
	"net/http"
	"strings"

	"holdfast/app/gateway/htmlpage"
	"holdfast/app/gateway/signin"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/access"
)

// Config holds the dependencies of the portal.
type Config struct {
	Node    func() (*signin.Node, error)
	Secret  []byte // signs the cookies
	Address string // the portal's URL, unless its record names another
}

type portal struct {
	Config
	links   signin.Tokens[signInLink] // the links that were mailed and not used yet
	limiter signin.Limiter
}

const (
	formBytesMax  = 256 << 10
	filesBytesMax = 25 << 20
)

// New returns the handler for everything below access.PortalPath.
func New(c Config) http.Handler {
	p, mux := &portal{Config: c}, http.NewServeMux()
	add := func(level clearance, routes map[string]func(*visit) error) {
		for route, handle := range routes {
			mux.Handle(strings.Replace(route, " ", " "+access.PortalPath, 1), p.pageHandler(level, handle))
		}
	}
	add(anybody, map[string]func(*visit) error{
		"GET sign-in":                  (*visit).signInPage,
		"POST sign-in/mail":            (*visit).requestSignInLink,
		"POST sign-in/directory":       (*visit).signInByDirectory,
		"GET sign-in/link/{token}":     (*visit).linkPage,
		"POST sign-in/link/{token}":    (*visit).signInByLink,
		"GET sign-in/provider":         (*visit).redirectToProvider,
		"GET sign-in/callback":         (*visit).providerCallback,
		"POST sign-out":                (*visit).signOut,
		"GET colour.css":               (*visit).themeStylesheet,
		"GET logo":                     (*visit).logo,
		"POST suggestions":             (*visit).suggestArticles,
		"GET status/feed/{id}/{token}": (*visit).statusFeed,
		"GET status/unsubscribe/{id}":  (*visit).unsubscribePage,
		"POST status/unsubscribe/{id}": (*visit).unsubscribePage,
		"GET ":                         func(*visit) error { return errPageNotFound },
	})
	add(guests, map[string]func(*visit) error{
		"GET {$}":                  (*visit).homePage,
		"GET tickets":              (*visit).ticketListPage,
		"GET report":               (*visit).incidentPage,
		"POST report":              (*visit).submitIncident,
		"GET records/{id}":         (*visit).recordPage,
		"POST records/{id}":        (*visit).submitReply,
		"GET records/{id}/{form}":  (*visit).openFormsPage,
		"GET tickets/{number}":     (*visit).openByNumber,
		"GET policies":             (*visit).policyListPage,
		"GET policies/{id}":        (*visit).policyPage,
		"POST policies/{id}":       (*visit).submitAcknowledgement,
		"POST records/{id}/solved": (*visit).submitSolved,
		"POST records/{id}/vote":   (*visit).submitVote,
		"POST records/{id}/survey": (*visit).submitRating,
		"GET records/{id}/attachments/{file}/content": (*visit).downloadFile,

		"POST records/{id}/withdraw": (*visit).submitWithdrawal,
		"POST records/{id}/resubmit": (*visit).submitResubmission,
	})
	add(members, map[string]func(*visit) error{
		"GET order":              (*visit).cataloguePage,
		"GET order/{id}/{form}":  (*visit).orderPage,
		"POST order/{id}/{form}": (*visit).orderPage,
		"GET articles":           (*visit).articleListPage,
		"GET articles/{id}":      (*visit).articlePage,
		"GET status":             (*visit).statusPage,
		"POST status":            (*visit).submitSubscription,
		"POST status/feed":       (*visit).resetFeed,
		"GET search":             (*visit).searchPage,
	})
	mux.Handle("GET "+access.PortalPath+"static/{file...}", http.HandlerFunc(serveStatic))
	mux.Handle("GET /{$}", http.RedirectHandler(access.PortalPath, http.StatusSeeOther))
	return http.NewCrossOriginProtection().Handler(mux)
}

// clearance is the level that a visitor needs to open a page.
type clearance int

const (
	anybody clearance = iota
	guests            // anybody with a person record, even if it was only created from a mail
	members           // members of the organisation
)

var errPageNotFound = fault.New(
	fault.NotFound, "portal", i18n.T("portal.pageNotFound", "This page does not exist, or you do not have access to it."),
)

// pageHandler wraps a page with the security headers, the access check, form parsing and error handling. If the page requires signing in,
// an anonymous visitor is redirected there, and a cookie remembers the page.
func (p *portal) pageHandler(level clearance, handle func(*visit) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", "default-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'self'")
		w.Header().Set("X-Content-Type-Options", "nosniff")
		w.Header().Set("Referrer-Policy", "same-origin")
		w.Header().Set(access.PortalHeader, "1")
		w.Header().Set("Cache-Control", "no-store")
		v, err := p.newVisit(w, r)
		if err != nil {
			http.Error(w, i18n.For(r.Header.Get("Accept-Language")).Text(fault.MessageOf(err)), http.StatusServiceUnavailable)
			return
		}
		switch {
		case level != anybody && v.person == nil:
			err = v.requireSignIn()
		case level == members && !v.IsMember():
			err = errPageNotFound
		default:
			if err = v.readForm(); err == nil {
				err = handle(v)
			}
		}
		if err != nil {
			v.renderError(err)
		}
	}
}

// serveStatic serves the portal's embedded static file that the request's path names.
func serveStatic(w http.ResponseWriter, r *http.Request) {
	htmlpage.ServeAsset(w, r, r.PathValue("file"))
}
