// Package httpapi serves costs, budgets and billing history, loads the cost ledger, and closes months.
package httpapi

import (
	"holdfast/backend/engine/policy"
	"holdfast/backend/web"
)

// Module returns what the finance area adds to the API.
func Module() web.Module {
	return web.Module{Routes: register, Classes: routeClasses, Exports: map[string]string{"export-costs": policy.ListExport}}
}

// routes carries the handlers of this package.
type routes struct{ *web.Server }

// register adds all of the area's routes.
func register(router *web.Router, server *web.Server) {
	s := routes{server}
	s.registerBillingHistory(router)
	s.registerBudgets(router)
	s.registerCosts(router)
	s.registerMonths(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser:       {"get-billing-history", "list-budgets", "close-month", "reopen-month"},
	web.ForUnscopedToken: {"get-costs", "export-costs", "list-months"},
}
