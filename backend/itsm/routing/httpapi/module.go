// Package httpapi serves the suggestions from similar tickets and the availability of a team's members, and describes automatic
// assignments for a ticket's history.
package httpapi

import (
	"net/http"

	"holdfast/backend/engine/identity"
	routingservice "holdfast/backend/itsm/routing/service"
	"holdfast/backend/web"
)

// Module returns what the routing area adds to the API.
func Module() web.Module {
	return web.Module{
		Routes: register,
		Classes: web.RouteClasses{
			web.ForBrowser: {"ticket-suggestions", "suggestion-accuracy", "team-availability", "ticket-availability"},
		},
	}
}

// register adds all of the area's routes.
func register(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodGet, "/ticket-suggestions", "ticket-suggestions",
		"Suggest a category, service and team from the similar tickets that the user may read",
		web.WithReadContext(s, routingservice.SuggestFields),
	)

	web.Handle(
		router, http.MethodGet, "/ticket-suggestions/accuracy", "suggestion-accuracy",
		"Measure the suggestions on the newest tickets that the user may read, each against the tickets created before it",
		web.WithReadContext(s, routingservice.MeasureAccuracy),
	)

	web.Handle(
		router, http.MethodGet, "/teams/{id}/availability", "team-availability",
		"List a team's members with their open tickets and availability",
		web.OfRecord(s, identity.Team, routingservice.BuildTeamAvailability),
	)
	web.Handle(
		router, http.MethodGet, "/tickets/{id}/availability", "ticket-availability",
		"Check whether automatic assignment has somebody for a ticket", web.WithID(s, routingservice.BuildTicketAvailability),
	)
}
