// Package httpapi serves costs, budgets and billing history, loads the cost ledger, and closes months.
package httpapi

import (
	"net/http"

	"holdfast/backend/engine/policy"
	financeservice "holdfast/backend/itsm/finance/service"
	"holdfast/backend/web"
)

// Module returns what the finance area adds to the API.
func Module() web.Module {
	return web.Module{Routes: register, Classes: routeClasses, Exports: map[string]string{"export-costs": policy.ListExport}}
}

// register adds all of the area's routes.
func register(router *web.Router, s *web.Server) {
	web.Handle(router, http.MethodGet, "/records/{id}/billing-history", "get-billing-history",
		"Get the history of prices, rates and shares of a contract, licence, consumable, budget or customer",
		web.WithReadContext(s, web.Localized(billingHistory)))

	web.Handle(
		router, http.MethodGet, "/budgets", "list-budgets", "List budgets with actual and forecast amounts, in cents",
		web.WithReadContext(s, web.Localized(financeservice.ListBudgets)),
	)

	web.Handle(
		router, http.MethodGet, "/finance/costs", "get-costs",
		"Get costs by service and category, charges and adjustments, in cents. For an open month, this previews its close",
		web.WithReadContext(s, web.Localized(financeservice.GetCosts)),
	)
	web.HandleDownload(
		router, "/finance/costs/export", "export-costs", "Export the costs, adjustments or charges as a table", "text/csv",
		web.WithDocument(s, costFile),
	)

	web.Handle(
		router, http.MethodGet, "/finance/months", "list-months", "List the open and closed months with their costs, in cents",
		web.WithReadContext(s, web.Localized(financeservice.ListMonths)),
	)
	web.Handle(
		router, http.MethodPost, "/finance/months/{month}/close", "close-month",
		"Close a month, so that later corrections are booked as adjustments", web.WithReadContext(s, closeMonth),
	)
	web.Handle(
		router, http.MethodPost, "/finance/months/{month}/reopen", "reopen-month", "Reopen the last closed month",
		web.WithReadContext(s, reopenMonth),
	)
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser:       {"get-billing-history", "list-budgets", "close-month", "reopen-month"},
	web.ForUnscopedToken: {"get-costs", "export-costs", "list-months"},
}
