// Package httpapi serves contracts, licences, suppliers and upcoming expiries.
package httpapi

import (
	"holdfast/backend/engine/policy"
	"holdfast/backend/web"
)

// Module returns what the contract area adds to the API.
func Module() web.Module {
	return web.Module{
		Routes:  register,
		Classes: routeClasses,
		Exports: map[string]string{"export-endings": policy.ListExport},
	}
}

// routes carries the handlers of this package.
type routes struct{ *web.Server }

// register adds all of the area's routes.
func register(router *web.Router, server *web.Server) {
	s := routes{server}
	s.registerContracts(router)
	s.registerExpiries(router)
	s.registerLicences(router)
	s.registerSuppliers(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {
		"export-endings", "get-licence-position", "get-score", "get-terms", "list-contract-reminders", "list-endings",
		"list-licence-positions", "note-reminder", "renew-contract",
	},
}
