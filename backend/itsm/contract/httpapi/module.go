// Package httpapi serves contracts, licences, suppliers and upcoming expiries.
package httpapi

import (
	"holdfast/app/api"
	"holdfast/backend/engine/policy"
	"holdfast/backend/itsm/contract"
)

// Module returns what the contract area adds to the API.
func Module() api.Module {
	return api.Module{
		Routes:  register,
		Classes: routeClasses,
		Exports: map[string]string{"export-endings": policy.ListExport},
		Kinds: map[string]api.Presenter{
			contract.Contract: {ComputedFields: []string{contract.FieldNoticeDeadline, contract.FieldAnnualCost, contract.FieldReminded}},
		},
	}
}

// routes carries the handlers of this package.
type routes struct{ *api.Server }

// register adds all of the area's routes.
func register(router *api.Router, server *api.Server) {
	s := routes{server}
	s.registerContracts(router)
	s.registerExpiries(router)
	s.registerLicences(router)
	s.registerSuppliers(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = api.RouteClasses{
	api.ForBrowser: {
		"export-endings", "get-licence-position", "get-score", "get-terms", "list-contract-reminders", "list-endings",
		"list-licence-positions", "note-reminder", "renew-contract",
	},
}
