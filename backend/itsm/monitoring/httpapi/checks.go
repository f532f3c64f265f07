package httpapi

import (
	"net/http"

	monitoringservice "holdfast/backend/itsm/monitoring/service"
	"holdfast/backend/web"
)

// registerChecks adds the route that lists the monitoring checks with their latest results.
func (s routes) registerChecks(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/checks", "check-board", "List the checks with their latest results",
		web.WithoutInput(s.Server, monitoringservice.GetCheckBoard),
	)
}
