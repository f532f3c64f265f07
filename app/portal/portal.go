// Package portal serves those who ask for help, in a browser. Its pages are made on the node and work without scripts. It hands out nothing of the API: each
// page picks what its visitor may see.
package portal

import (
	"net/http"
	"strings"

	"holdfast/frontend"

	"holdfast/app/connector"
	"holdfast/backend/core/fault"
	"holdfast/backend/itsm/integration/connection"
)

// Config is what a portal is made of.
type Config struct {
	Node    func() (*connector.Connector, error)
	Secret  []byte // signs its cookies
	Address string // where it is served, unless its record says otherwise
}

type portal struct {
	Config
	links links
	tries tries
}

const (
	formBytesMax  = 256 << 10
	filesBytesMax = 25 << 20
)

// New gives the handler of all below connection.PortalPath.
func New(c Config) http.Handler {
	p, mux := &portal{Config: c}, http.NewServeMux()
	add := func(who access, routes map[string]func(*visit) error) {
		for route, handle := range routes {
			mux.Handle(strings.Replace(route, " ", " "+connection.PortalPath, 1), p.page(who, handle))
		}
	}
	add(anybody, map[string]func(*visit) error{
		"GET sign-in": (*visit).signInPage, "POST sign-in/mail": (*visit).mailLink, "POST sign-in/directory": (*visit).signInByDirectory,
		"GET sign-in/link/{token}": (*visit).linkPage, "POST sign-in/link/{token}": (*visit).signInByLink,
		"GET sign-in/provider": (*visit).toProvider, "GET sign-in/callback": (*visit).fromProvider, "POST sign-out": (*visit).signOut,
		"GET colour.css": (*visit).colour, "GET ": func(*visit) error { return errNotHere },
	})
	add(guests, map[string]func(*visit) error{
		"GET {$}": (*visit).home, "GET tickets": (*visit).tickets, "GET report": (*visit).reportPage, "POST report": (*visit).report,
		"GET records/{id}": (*visit).recordPage, "POST records/{id}": (*visit).answer, "POST records/{id}/vote": (*visit).vote,
		"POST records/{id}/survey":                    (*visit).rate,
		"GET records/{id}/attachments/{file}/content": (*visit).file,
	})
	add(members, map[string]func(*visit) error{
		"GET order": (*visit).catalogue, "GET order/{id}/{form}": (*visit).order, "POST order/{id}/{form}": (*visit).order,
		"GET articles": (*visit).articles, "GET articles/{id}": (*visit).article, "GET status": (*visit).status,
	})
	mux.Handle("GET "+connection.PortalPath+"static/{file}", http.HandlerFunc(static))
	mux.Handle("GET /{$}", http.RedirectHandler(connection.PortalPath, http.StatusSeeOther))
	return http.NewCrossOriginProtection().Handler(mux)
}

// access says for whom a page is.
type access int

const (
	anybody access = iota
	guests         // whom the desk knows, be it from a mail
	members        // of the house
)

var errNotHere = fault.New(fault.NotFound, "portal", "There is no such page, or it is not for you.")

func (p *portal) page(who access, handle func(*visit) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", "default-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'self'")
		w.Header().Set("X-Content-Type-Options", "nosniff")
		w.Header().Set("Referrer-Policy", "same-origin")
		w.Header().Set("Cache-Control", "no-store")
		v, err := p.begin(w, r)
		if err != nil {
			http.Error(w, fault.SentenceOf(err), http.StatusServiceUnavailable)
			return
		}
		switch {
		case who != anybody && v.me == nil:
			v.seal(returnCookie, strings.NewReplacer("/vote", "", "/survey", "").Replace(r.URL.Path), linkTime)
			err = v.goTo("sign-in")
		case who == members && !v.Member():
			err = errNotHere
		default:
			if err = v.readForm(); err == nil {
				err = handle(v)
			}
		}
		if err != nil {
			v.fail(err)
		}
	}
}

func static(w http.ResponseWriter, r *http.Request) {
	http.ServeFileFS(w, r, frontend.Portal, "portal/"+r.PathValue("file"))
}
