package httpapi

import (
	"net/http"

	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/web"
)

// registerDispatch adds the route of the dispatch board.
func (s routes) registerDispatch(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/dispatch", "dispatch-board",
		"List a day's planned visits by technician, and the unplanned jobs. To plan one, set its assignee, start and end",
		web.WithReadContext(s.Server, ticketservice.BuildDispatchBoard),
	)
}
