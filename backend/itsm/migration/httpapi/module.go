// Package httpapi serves the requests, progress and reconciliation of imports by API, and the age of read-only copies.
package httpapi

import (
	"net/http"

	migrationservice "holdfast/backend/itsm/migration/service"
	"holdfast/backend/web"
)

// Module returns what the migration area adds to the API.
func Module() web.Module {
	return web.Module{
		Routes:  register,
		Classes: web.RouteClasses{web.ForBrowser: {"api-import", "request-api-import", "api-import-differences", "ticket-copy"}},
	}
}

// register adds all of the area's routes.
func register(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodGet, "/api-imports/{id}", "api-import", "Get the progress of an API import",
		web.WithID(s, migrationservice.GetStatus),
	)
	web.Handle(
		router, http.MethodPost, "/api-imports/{id}/requests", "request-api-import", "Preview, run, stop or cut over an API import",
		web.WithReadContext(s, saveRequest),
	)
	web.Handle(
		router, http.MethodGet, "/api-imports/{id}/differences", "api-import-differences",
		"List the differences that the last reconciliation found", web.WithReadContext(s, listDifferences),
	)
	web.Handle(
		router, http.MethodGet, "/records/{id}/copy", "ticket-copy", "Get the source and age of a read-only copy",
		web.WithID(s, migrationservice.GetCopy),
	)
}
