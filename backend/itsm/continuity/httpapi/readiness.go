package httpapi

import (
	"net/http"

	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/web"
)

// registerReadiness adds the route to list the plans, the exercises that are due, and what was never exercised.
func (s routes) registerReadiness(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/continuity/readiness", "readiness",
		"List the plans, the exercises that are due, and the services that were never exercised",
		web.WithoutInput(s.Server, continuityservice.ComputeReadiness),
	)
}
