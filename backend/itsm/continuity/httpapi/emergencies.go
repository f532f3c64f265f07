package httpapi

import (
	"net/http"

	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/web"
)

// registerEmergencies adds the route to list the active continuity events and major incidents, with the user's part in them.
func (s routes) registerEmergencies(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/continuity/now", "emergencies",
		"List the ongoing continuity events and major incidents, and your part in them",
		web.WithoutInput(s.Server, continuityservice.ListEmergencies),
	)
}
