// Package httpapi serves problems, known errors and workarounds.
package httpapi

import (
	"net/http"

	problemservice "holdfast/backend/itsm/problem/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Module returns what the problem area adds to the API.
func Module() web.Module {
	return web.Module{Routes: register, Classes: routeClasses}
}

// register adds all of the area's routes.
func register(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodGet, "/problems/candidates", "problem-candidates",
		"List groups of similar incidents that may indicate a problem",
		web.WithoutInput(s, problemservice.ListCandidates),
	)
	web.Handle(
		router, http.MethodGet, "/problems/known-errors", "known-errors",
		"List problems that have a workaround, by service and text", web.WithReadContext(s, problemservice.ListKnownErrors),
	)
	web.Handle(
		router, http.MethodPost, "/problems/behind", "make-problem", "Create a problem from incidents and link them to it",
		web.WithReadContext(s, createProblem),
	)
	web.Handle(
		router, http.MethodGet, "/problems/{id}/workaround", "see-workaround", "Preview a problem's workaround and its recipients",
		web.OfRecord(s, site.AnyKind, problemservice.PreviewWorkaround),
	)
	web.Handle(
		router,
		http.MethodPost,
		"/problems/{id}/workaround",
		"send-workaround",
		"Send the workaround to the requesters of a problem's open incidents, once each",
		web.WithRecord(s, site.AnyKind, sendWorkaround),
	)
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {"known-errors", "make-problem", "problem-candidates", "see-workaround", "send-workaround"},
}
