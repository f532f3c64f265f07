package httpapi

import (
	"net/http"

	financeservice "holdfast/backend/itsm/finance/service"
	"holdfast/backend/web"
)

// registerCosts adds the routes that return and export the costs by service and category.
func (s routes) registerCosts(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/finance/costs", "get-costs",
		"Get costs by service and category, charges and adjustments, in cents. For an open month, this previews its close",
		web.WithReadContext(s.Server, web.Localized(financeservice.GetCosts)),
	)
	web.HandleDownload(
		router, "/finance/costs/export", "export-costs", "Export the costs, adjustments or charges as a table", "text/csv", s.exportCosts,
	)
}
