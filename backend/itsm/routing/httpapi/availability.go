package httpapi

import (
	"net/http"

	routingservice "holdfast/backend/itsm/routing/service"
	"holdfast/backend/web"
)

// registerAvailability adds the routes that explain whom automatic assignment can choose.
func (s routes) registerAvailability(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/teams/{id}/availability", "team-availability",
		"List a team's members with their open tickets and availability", web.WithID(s.Server, routingservice.BuildTeamAvailability),
	)
	web.Handle(
		router, http.MethodGet, "/tickets/{id}/availability", "ticket-availability",
		"Check whether automatic assignment has somebody for a ticket", web.WithID(s.Server, routingservice.BuildTicketAvailability),
	)
}
