package web

import (
	"context"
	"log/slog"
	"net/http"
	"strings"
	"sync"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
)

// HandleList registers GET /path as the list of a kind. label is the kind's plural, for the operation's summary.
func (s *Server) HandleList(router *Router, path, label, kind string) {
	Handle(router, http.MethodGet, "/"+path, "list-"+path, "List "+strings.ToLower(label)+" with filters, sorting and counts",
		func(ctx context.Context, in *site.ListInput) (*Body[site.Page], error) {
			return s.ListPage(ctx, in, kind)
		})
}

// ListPage responds with the result of [Services.ListPage].
func (s *Server) ListPage(ctx context.Context, in *site.ListInput, kind string, others ...string) (*Body[site.Page], error) {
	v, err := s.Services(ctx, "api.list")
	if err != nil {
		return nil, err
	}
	return Respond(v.ListPage(ctx, in, kind, others...))
}

// ByID is the path parameter that identifies a record.
type ByID struct {
	ID string `path:"id" format:"uuid"`
}

// Host is the running program, which provides the services of its site.
type Host interface {
	// Services returns the unfiltered services of this device's site, or nil before the first run is complete. Handlers use
	// Server.Services instead.
	Services() *site.Services
	// Parts returns the other parts of the site, or nil whenever Services does.
	Parts() *Parts
	// Wiped returns a message if an administrator had this device's data erased, and the empty text otherwise.
	Wiped() i18n.Text
	// Locked returns the reason why the encrypted data folder must be unlocked, or "" if it is open.
	Locked() fault.Code
	// AwaitLists blocks until the lists show every edit that is saved now, apart from a running import's, or until ctx ends.
	AwaitLists(ctx context.Context)
}

// Server gives handlers the services of a request's principal.
type Server struct {
	host Host
	log  *slog.Logger

	phoneLocks sync.Map // a mutex for each person, held while an action of theirs is looked up and saved
}

// NewServer returns a server for host. Without a host, it can only describe the API.
func NewServer(host Host, log *slog.Logger) *Server { return &Server{host: host, log: log} }

// Services returns the site's services on behalf of the request's principal, filtered to what they may read. It fails if the device has
// no site yet, was wiped or has a locked data folder, or if the principal is inactive. op only names the calling operation in that error.
func (s *Server) Services(ctx context.Context, op string) (*site.Services, error) {
	services := s.host.Services()
	if services == nil {
		return nil, s.NoSiteError(op)
	}
	return site.InRequestLanguage(ctx, services).ForRequest(ctx, op)
}

// NoSiteError says why no site is open: the device was wiped, its data folder is locked, or it has no site yet.
func (s *Server) NoSiteError(op string) error {
	if wiped := s.host.Wiped(); !wiped.IsZero() {
		return fault.New(
			CodeNotSetUp, op,
			i18n.Join(" ", wiped, i18n.T("api.joinAgain", "Join a site with a new invitation to work on this device again.")),
		)
	}
	if locked := s.host.Locked(); locked != "" {
		return fault.New(locked, op, i18n.T("api.locked", "The data folder is locked. Unlock it in the Holdfast window, then try again."))
	}
	return fault.New(
		CodeNotSetUp, op, i18n.T("api.noSite", "This device has no site yet. Create a site, or join one with an invitation."),
	)
}
