package httpapi

import (
	"net/http"

	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/web"
)

// registerProposals adds the route to propose improvements from the trends of metrics.
func (s routes) registerProposals(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/improvements/proposals", "propose-improvements", "Suggest improvements based on trends",
		web.WithReadContext(s.Server, web.Localized(reportingservice.ImprovementProposals)),
	)
}
