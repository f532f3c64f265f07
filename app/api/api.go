// Package api is Holdfast's HTTP and JSON API, described by OpenAPI 3.1. The interface, scripts and the self-service portal use the
// same operations. This package holds the server and the routes that work for every kind of record; each ITSM area adds its own
// through a Module.
package api

import (
	"context"
	"log/slog"
	"net/http"
	"sync"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Base is the path that every operation begins with.
const Base = "/api/v1"

// Config holds the dependencies of the API.
type Config struct {
	Version string
	// Program is the running program. It serves requests before a site is set up, and provides the site's services afterwards.
	Program Program
	// Modules add the routes of the ITSM areas, and of import and export.
	Modules []Module
	Log     *slog.Logger
}

// Server holds the state that all handlers share.
type Server struct {
	program Program
	log     *slog.Logger

	phoneLocks    sync.Map   // a mutex for each person, held while an action of theirs is looked up and saved
	phonePictures sync.Mutex // held while a picture is decoded, which can take hundreds of megabytes
}

// The handlers that are not about records are grouped by subject.
type (
	attachmentRoutes struct{ *Server }
	configRoutes     struct{ *Server }
	deviceRoutes     struct{ *Server }
	phoneRoutes      struct{ *Server }
	syncRoutes       struct{ *Server }
)

// New returns the handler of all operations under Base. The host authenticates each request and names its principal; the handler checks
// the route's class and filters what the principal reads.
func New(c Config) http.Handler {
	s := &Server{program: c.Program, log: c.Log}
	router := newRouter(s, c.Version, c.Modules)
	s.register(router)
	registerBatch(router)
	registerPhone(router)
	for _, module := range c.Modules {
		if module.Routes != nil {
			module.Routes(router, s)
		}
	}
	return withNoStore(withLocale(s.withComputerLock(s.withReadYourWrites(router.mux))))
}

// withNoStore stops browsers from caching responses on disk, where they would be unencrypted.
func withNoStore(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "no-store")
		next.ServeHTTP(w, r)
	})
}

// register adds the routes that belong to no ITSM area. New adds the areas' routes.
func (s *Server) register(router *Router) {
	deviceRoutes{s}.registerSetup(router)
	s.registerRecords(router)
	s.registerBulkEdit(router)
	s.registerCannedResponses(router)
	s.registerMacros(router)
	s.registerPresence(router)
	configRoutes{s}.registerAutomation(router)
	s.registerApprovals(router)
	s.registerLinks(router)
	s.registerTasks(router)
	s.registerPDFs(router)
	s.registerMentions(router)
	s.registerOverviews(router)
	attachmentRoutes{s}.registerAttachments(router)
	s.registerDirectoryAndPreview(router)
	s.registerSearch(router)
	s.registerConflictsAndActivity(router)
	syncRoutes{s}.registerSync(router)
	syncRoutes{s}.registerCommitWait(router)
	syncRoutes{s}.registerDevices(router)
	deviceRoutes{s}.registerDiagnostics(router)
	deviceRoutes{s}.registerManual(router)
	s.registerNumbers(router)
	s.registerRestriction(router)
	syncRoutes{s}.registerDeviceSettings(router)
	configRoutes{s}.registerConfig(router)
	configRoutes{s}.registerConfigForms(router)
	s.registerHistoryExport(router)
	syncRoutes{s}.registerBundles(router)
	deviceRoutes{s}.registerDevice(router)
	deviceRoutes{s}.registerDrafts(router)
	deviceRoutes{s}.registerTeamRemovals(router)
	deviceRoutes{s}.registerLocalSignIn(router)
	syncRoutes{s}.registerDevicePeople(router)
}

// Handle registers a JSON operation. path is relative to Base, and id is the OpenAPI operation id.
func Handle[I, O any](router *Router, method, path, id, summary string, handle func(context.Context, *I) (*O, error)) {
	register(router, huma.Operation{OperationID: id, Method: method, Path: Base + path, Summary: summary}, handle)
}

// HandleChunk is like Handle for uploads of file chunks. It skips body validation, which would parse the content twice, so handle must
// check the size.
func HandleChunk[I, O any](router *Router, method, path, id, summary string, handle func(context.Context, *I) (*O, error)) {
	register(router, huma.Operation{OperationID: id, Method: method, Path: Base + path, Summary: summary, SkipValidateBody: true}, handle)
}

// register adds a JSON operation that responds with status 200, limits its body to maxBodyBytes and converts its errors to Failures.
func register[I, O any](router *Router, o huma.Operation, handle func(context.Context, *I) (*O, error)) {
	o.DefaultStatus, o.MaxBodyBytes = http.StatusOK, maxBodyBytes
	addRoute(router, func() huma.Operation { return o }, func(ctx context.Context, input *I) (*O, error) {
		output, err := handle(ctx, input)
		if err != nil {
			return nil, ProblemFrom(err)
		}
		return output, nil
	})
}

// maxBodyBytes limits a request body. It fits an edit of limit.EditBytesMax as escaped JSON.
const maxBodyBytes = 4 << 20

// Body is a response with a JSON body.
type Body[T any] struct{ Body T }

// None is the input of an operation without parameters.
type None struct{}

// Respond wraps value in a response body, or returns err if it is not nil.
func Respond[T any](value T, err error) (*Body[T], error) {
	if err != nil {
		return nil, err
	}
	return &Body[T]{value}, nil
}

// Services returns the site's services on behalf of the request's principal, filtered to what they may read. It fails if the device has
// no site yet, was wiped or has a locked data folder, or if the principal is inactive. op only names the calling operation in that error.
func (s *Server) Services(ctx context.Context, op string) (*Services, error) {
	services := s.program.Services()
	if wiped := s.program.Wiped(); services == nil && !wiped.IsZero() {
		return nil, fault.New(
			CodeNotSetUp, op,
			i18n.Join(" ", wiped, i18n.T("api.joinAgain", "Join a site with a new invitation to work on this device again.")),
		)
	}
	if locked := s.program.Locked(); services == nil && locked != "" {
		return nil, fault.New(
			locked, op, i18n.T("api.locked", "The data folder is locked. Unlock it in the Holdfast window, then try again."),
		)
	}
	if services == nil {
		return nil, fault.New(
			CodeNotSetUp, op, i18n.T("api.noSite", "This device has no site yet. Create a site, or join one with an invitation."),
		)
	}
	services = inRequestLanguage(ctx, services)
	return services.forRequest(ctx, op)
}
