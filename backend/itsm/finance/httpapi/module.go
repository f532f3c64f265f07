// Package httpapi serves costs, budgets and billing history, loads the cost ledger, and closes months.
package httpapi

import (
	"holdfast/app/api"
	"holdfast/backend/engine/policy"
	"holdfast/backend/itsm/finance"
)

// Module returns what the finance area adds to the API.
func Module() api.Module {
	return api.Module{
		Routes: register, Classes: routeClasses, Exports: map[string]string{"export-costs": policy.ListExport},
		Kinds: map[string]api.Presenter{
			finance.KindClose:      {HiddenFromActivity: true, CreatedByArea: true},
			finance.KindStatement:  {HiddenFromActivity: true, CreatedByArea: true},
			finance.KindLabourRate: {Validate: api.RequireUpgradedNodes},
		},
	}
}

// routes carries the handlers of this package.
type routes struct{ *api.Server }

// register adds all of the area's routes.
func register(router *api.Router, server *api.Server) {
	s := routes{server}
	s.registerBillingHistory(router)
	s.registerBudgets(router)
	s.registerCosts(router)
	s.registerMonths(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = api.RouteClasses{
	api.ForBrowser:       {"get-billing-history", "list-budgets", "close-month", "reopen-month"},
	api.ForUnscopedToken: {"get-costs", "export-costs", "list-months"},
}
