// Package api is Holdfast's HTTP and JSON API, described by OpenAPI 3.1. The interface, scripts and the self-service portal use the
// same operations. This package holds the server and the routes that work for every kind of record; each ITSM area adds its own
// through a Module.
package api

import (
	"context"
	"log/slog"
	"net/http"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"holdfast/backend/core/fault"
)

// Base is the path that every operation begins with.
const Base = "/api/v1"

// Config is what the API is made of.
type Config struct {
	Version string
	// Program is the running program: what works before a site is set up, and the way to its services once it is.
	Program Program
	// Modules add the routes of the ITSM areas, and of import and export.
	Modules []Module
	Log     *slog.Logger
}

// Server carries the operations.
type Server struct {
	program Program
	log     *slog.Logger
}

// The handlers that are not about records are grouped by subject.
type (
	attachmentRoutes struct{ *Server }
	configRoutes     struct{ *Server }
	deviceRoutes     struct{ *Server }
	syncRoutes       struct{ *Server }
)

// New gives the handler of all operations under Base. Who may call it is its host's concern.
func New(c Config) http.Handler {
	mux := http.NewServeMux()
	settings := huma.DefaultConfig("Holdfast", c.Version)
	settings.OpenAPIPath = Base + "/openapi"
	settings.DocsPath, settings.SchemasPath = "", ""
	settings.CreateHooks = nil // no "$schema" member in every answer
	settings.Transformers = append(settings.Transformers, asProblem)
	s := &Server{program: c.Program, log: c.Log}
	operations := humago.New(mux, settings)
	s.register(operations)
	for _, module := range c.Modules {
		if module.Routes != nil {
			module.Routes(operations, s)
		}
	}
	describe(operations.OpenAPI())
	mux.HandleFunc("GET "+Base+"/events", s.events)
	return unstored(mux)
}

// unstored keeps browsers from writing answers to their own disk, where nothing encrypts them.
func unstored(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "no-store")
		next.ServeHTTP(w, r)
	})
}

func (s *Server) register(router huma.API) {
	deviceRoutes{s}.registerSetup(router)
	s.registerRecords(router)
	s.registerTogether(router)
	s.registerReplies(router)
	s.registerMacros(router)
	s.registerPresence(router)
	configRoutes{s}.registerAutomation(router)
	s.registerApprovals(router)
	s.registerLinks(router)
	s.registerTasks(router)
	s.registerPapers(router)
	s.registerMentioned(router)
	s.registerOverviews(router)
	attachmentRoutes{s}.registerAttachments(router)
	s.registerLists(router)
	s.registerSearch(router)
	s.registerReview(router)
	syncRoutes{s}.registerSync(router)
	syncRoutes{s}.registerSettling(router)
	syncRoutes{s}.registerDevices(router)
	deviceRoutes{s}.registerDiagnostics(router)
	deviceRoutes{s}.registerManual(router)
	s.registerNumbers(router)
	syncRoutes{s}.registerStanding(router)
	configRoutes{s}.registerConfig(router)
	configRoutes{s}.registerLevels(router)
	s.registerAudit(router)
	syncRoutes{s}.registerBundles(router)
	deviceRoutes{s}.registerDevice(router)
	deviceRoutes{s}.registerDrafts(router)
}

// Handle registers one operation: method and path below Base, an id for clients and a summary for people.
func Handle[I, O any](router huma.API, method, path, id, summary string, handle func(context.Context, *I) (*O, error)) {
	register(router, huma.Operation{OperationID: id, Method: method, Path: Base + path, Summary: summary}, handle)
}

// HandleChunk is operation for the pieces of files, whose content nobody reads twice to check it: handle bounds it.
func HandleChunk[I, O any](router huma.API, method, path, id, summary string, handle func(context.Context, *I) (*O, error)) {
	register(router, huma.Operation{OperationID: id, Method: method, Path: Base + path, Summary: summary, SkipValidateBody: true}, handle)
}

func register[I, O any](router huma.API, o huma.Operation, handle func(context.Context, *I) (*O, error)) {
	o.DefaultStatus, o.MaxBodyBytes = http.StatusOK, bodyBytesMax
	huma.Register(router, o, func(ctx context.Context, input *I) (*O, error) {
		output, err := handle(ctx, input)
		if err != nil {
			return nil, ProblemFrom(err)
		}
		return output, nil
	})
}

// bodyBytesMax bounds a request: an edit of limit.EditBytesMax as JSON, escaped.
const bodyBytesMax = 4 << 20

// Body is an answer with a JSON body.
type Body[T any] struct{ Body T }

// None is the input of an operation without any.
type None struct{}

func Respond[T any](value T, err error) (*Body[T], error) {
	if err != nil {
		return nil, err
	}
	return &Body[T]{value}, nil
}

// Services gives the services of a set-up site, or a fault that sends the caller to the first run.
func (s *Server) Services(op string) (*Services, error) {
	services := s.program.Services()
	if wiped := s.program.Wiped(); services == nil && wiped != "" {
		return nil, fault.New(CodeNotSetUp, op, wiped+" Join a site with a new invite to work on it again.")
	}
	if locked := s.program.Locked(); services == nil && locked != "" {
		return nil, fault.New(locked, op, "Holdfast waits for its data folder to be unlocked. Unlock it in its window, then try again.")
	}
	if services == nil {
		return nil, fault.New(CodeNotSetUp, op, "This device has no site yet. Start a new site or join one with an invite.")
	}
	return services, nil
}
