// Package httpapi serves budgets and billing history, and computes the cost ledger.
package httpapi

import (
	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
)

// Module returns what the finance area adds to the API.
func Module() api.Module {
	return api.Module{Routes: register, Classes: routeClasses}
}

// routes carries the handlers of this package.
type routes struct{ *api.Server }

// register adds all of the area's routes.
func register(router huma.API, server *api.Server) {
	s := routes{server}
	s.registerBillingHistory(router)
	s.registerBudgets(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = api.RouteClasses{
	api.ForBrowser: {"get-billing-history", "list-budgets"},
}
