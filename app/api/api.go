// Package api assembles Holdfast's HTTP and JSON API, which the interface, commands and scripts share. It holds the routes that belong to
// no ITSM area; each area adds its own through a web.Module.
package api

import (
	"log/slog"
	"net/http"
	"sync"

	"holdfast/backend/web"
)

// Config holds the dependencies of the API.
type Config struct {
	Version string
	// Program is the running program. It serves requests before a site is set up, and provides the site's services afterwards.
	Program Program
	// Modules add the routes of the ITSM areas, and of import and export.
	Modules []web.Module
	Log     *slog.Logger
}

// routes holds the handlers that belong to no ITSM area.
type routes struct {
	*web.Server
	sources
	program Program
	log     *slog.Logger

	phonePictures sync.Mutex // held while a picture is decoded, which can take hundreds of megabytes
}

// New returns the handler of all operations under Base. The host authenticates each request and names its principal; the handler checks
// the route's class and filters what the principal reads.
func New(c Config) http.Handler {
	s := &routes{Server: web.NewServer(c.Program, c.Log), program: c.Program, log: c.Log}
	s.sources = newSources(s.Server)
	generic := web.Module{Routes: s.register, Classes: genericRouteClasses, Exports: genericExports, DraftEdits: draftOperations}
	router := web.NewRouter(s.Server, c.Version, append([]web.Module{generic}, c.Modules...))
	return withNoStore(withLocale(s.withComputerLock(s.withPriority(s.withReadYourWrites(router)))))
}

// withNoStore stops browsers from caching responses on disk, where they would be unencrypted.
func withNoStore(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "no-store")
		next.ServeHTTP(w, r)
	})
}

// withPriority serves each request ahead of bulk work.
func (s *routes) withPriority(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if s.program != nil {
			defer s.program.PauseBulkWork()()
		}
		next.ServeHTTP(w, r)
	})
}

// register adds the routes that belong to no ITSM area. New adds the areas' routes.
func (s *routes) register(router *web.Router, _ *web.Server) {
	router.HandleEvents(s.streamEvents)
	s.registerSetup(router)
	s.registerEncryption(router)
	s.registerRecords(router)
	s.registerPresence(router)
	s.registerAutomation(router)
	s.registerApprovals(router)
	s.registerLinks(router)
	s.registerUses(router)
	s.registerTasks(router)
	s.registerPDFs(router)
	s.registerAttachments(router)
	s.registerLists(router)
	s.registerConflictsAndActivity(router)
	s.registerSync(router)
	s.registerConnection(router)
	s.registerDevices(router)
	s.registerDiagnostics(router)
	s.registerManual(router)
	s.registerJobs(router)
	s.registerNumbers(router)
	s.registerDeviceSettings(router)
	s.registerConfig(router)
	s.registerConfigForms(router)
	s.registerHistoryExport(router)
	s.registerBundles(router)
	s.registerDevice(router)
	s.registerDrafts(router)
	s.registerTeamRemovals(router)
	s.registerLocalSignIn(router)
	s.registerDevicePeople(router)
	web.HandleBatch(router)
	s.registerPhone(router)
}
