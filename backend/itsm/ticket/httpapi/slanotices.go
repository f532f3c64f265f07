package httpapi

import (
	"net/http"

	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/web"
)

// registerSLANotices adds the route that lists SLA warnings and breaches for the user's tickets and their teams' unassigned ones.
func (s routes) registerSLANotices(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/clock-notices", "list-clock-notices",
		"List SLA warnings and breaches for the user's tickets and their teams' unassigned tickets",
		web.WithoutInput(s.Server, ticketservice.ListSLANotices),
	)
}
