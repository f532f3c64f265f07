// Package httpapi serves the service catalogue, request forms, the service portfolio and the phone app's approvals.
package httpapi

import (
	"holdfast/app/api"
	"holdfast/backend/itsm/catalog"
)

// Module returns what the catalog area adds to the API.
func Module() api.Module {
	return api.Module{
		Routes:  register,
		Classes: routeClasses,
		Kinds:   map[string]api.Presenter{catalog.Service: {ExportedByTitle: true}},
	}
}

// routes carries the handlers of this package.
type routes struct{ *api.Server }

// register adds all of the area's routes.
func register(router *api.Router, server *api.Server) {
	s := routes{server}
	s.registerForms(router)
	s.registerPortfolio(router)
	s.registerServices(router)
	registerPhoneApprovals(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = api.RouteClasses{
	api.ForBrowser: {"check-form", "get-service", "list-forms", "list-services", "portfolio", "request-form"},
}
