// Package api is the one API of Holdfast: HTTP and JSON, described by OpenAPI 3.1. The UI, scripts and self-service use the same operations; each
// area has a file of its own.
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
	Log     *slog.Logger
}

// server carries the operations.
type server struct {
	program Program
	log     *slog.Logger
}

// New gives the handler of all operations under Base. Who may call it is its host's concern.
func New(c Config) http.Handler {
	mux := http.NewServeMux()
	settings := huma.DefaultConfig("Holdfast", c.Version)
	settings.OpenAPIPath = Base + "/openapi"
	settings.DocsPath, settings.SchemasPath = "", ""
	settings.CreateHooks = nil // no "$schema" member in every answer
	settings.Transformers = append(settings.Transformers, asProblem)
	s := &server{program: c.Program, log: c.Log}
	operations := humago.New(mux, settings)
	s.register(operations)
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

func (s *server) register(api huma.API) {
	s.registerSetup(api)
	s.registerRecords(api)
	s.registerTogether(api)
	s.registerReplies(api)
	s.registerMacros(api)
	s.registerPresence(api)
	s.registerAutomation(api)
	s.registerApprovals(api)
	s.registerForms(api)
	s.registerChanges(api)
	s.registerAftermath(api)
	s.registerNotices(api)
	s.registerChangeCalendar(api)
	s.registerMeetings(api)
	s.registerReleases(api)
	s.registerAnalyses(api)
	s.registerPlans(api)
	s.registerContacts(api)
	s.registerContinuityEvents(api)
	s.registerReadiness(api)
	s.registerEmergencies(api)
	s.registerMajors(api)
	s.registerServiceStatus(api)
	s.registerPacks(api)
	s.registerPaperNumbers(api)
	s.registerAlerts(api)
	s.registerChecks(api)
	s.registerConnections(api)
	s.registerNotifications(api)
	s.registerOnCall(api)
	s.registerReports(api)
	s.registerDashboards(api)
	s.registerReportFiles(api)
	s.registerTargets(api)
	s.registerProposals(api)
	s.registerBudgets(api)
	s.registerBillingHistory(api)
	s.registerPortfolio(api)
	s.registerSurveys(api)
	s.registerDue(api)
	s.registerRisks(api)
	s.registerControls(api)
	s.registerCoverage(api)
	s.registerAccessReviews(api)
	s.registerAudits(api)
	s.registerPolicies(api)
	s.registerPrivacy(api)
	s.registerRetention(api)
	s.registerHelping(api)
	s.registerFeedback(api)
	s.registerLinks(api)
	s.registerImpact(api)
	s.registerTasks(api)
	s.registerParts(api)
	s.registerVisits(api)
	s.registerStocktake(api)
	s.registerSupplies(api)
	s.registerReceipts(api)
	s.registerTidying(api)
	s.registerPapers(api)
	s.registerMentioned(api)
	s.registerHandover(api)
	s.registerProblems(api)
	s.registerContracts(api)
	s.registerLicences(api)
	s.registerSuppliers(api)
	s.registerEndings(api)
	s.registerDepreciation(api)
	s.registerTickets(api)
	s.registerOverviews(api)
	s.registerMoving(api)
	s.registerAttachments(api)
	s.registerLists(api)
	s.registerSearch(api)
	s.registerReview(api)
	s.registerSync(api)
	s.registerSettling(api)
	s.registerDevices(api)
	s.registerDiagnostics(api)
	s.registerManual(api)
	s.registerNumbers(api)
	s.registerStanding(api)
	s.registerConfig(api)
	s.registerLevels(api)
	s.registerAttention(api)
	s.registerExchange(api)
	s.registerAudit(api)
	s.registerBundles(api)
	s.registerDevice(api)
	s.registerDrafts(api)
}

// operation registers one operation: method and path below Base, an id for clients and a summary for people.
func operation[I, O any](api huma.API, method, path, id, summary string, handle func(context.Context, *I) (*O, error)) {
	register(api, huma.Operation{OperationID: id, Method: method, Path: Base + path, Summary: summary}, handle)
}

// pieces is operation for the pieces of files, whose content nobody reads twice to check it: handle bounds it.
func pieces[I, O any](api huma.API, method, path, id, summary string, handle func(context.Context, *I) (*O, error)) {
	register(api, huma.Operation{OperationID: id, Method: method, Path: Base + path, Summary: summary, SkipValidateBody: true}, handle)
}

func register[I, O any](api huma.API, o huma.Operation, handle func(context.Context, *I) (*O, error)) {
	o.DefaultStatus, o.MaxBodyBytes = http.StatusOK, bodyBytesMax
	huma.Register(api, o, func(ctx context.Context, input *I) (*O, error) {
		output, err := handle(ctx, input)
		if err != nil {
			return nil, problemOf(err)
		}
		return output, nil
	})
}

// bodyBytesMax bounds a request: an edit of limit.EditBytesMax as JSON, escaped.
const bodyBytesMax = 4 << 20

// body is an answer with a JSON body.
type body[T any] struct{ Body T }

// none is the input of an operation without any.
type none struct{}

func answer[T any](value T, err error) (*body[T], error) {
	if err != nil {
		return nil, err
	}
	return &body[T]{value}, nil
}

// services gives the services of a set-up site, or a fault that sends the caller to the first run.
func (s *server) services(op string) (*Services, error) {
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
