package httpapi

import (
	"net/http"

	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/web"
)

// registerHandover adds the routes that list the shift handover notes of the user's teams, and the tickets that the next shift must attend
// to.
func (s routes) registerHandover(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/handovers", "list-handovers", "List the last shift's handover notes for the user's teams",
		web.WithoutInput(s.Server, ticketservice.ListHandovers),
	)
	web.Handle(
		router, http.MethodGet, "/handovers/attention", "list-attention",
		"List the tickets that are overdue, or are due or come off hold in the next shift, for a handover note",
		web.WithReadContext(s.Server, ticketservice.ListAttention),
	)
}
