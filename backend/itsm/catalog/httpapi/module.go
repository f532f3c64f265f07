// Package httpapi serves the service catalogue, request forms, the service portfolio and the phone app's approvals.
package httpapi

import "holdfast/backend/web"

// Module returns what the catalog area adds to the API.
func Module() web.Module {
	return web.Module{Routes: register, Classes: routeClasses}
}

// routes carries the handlers of this package.
type routes struct{ *web.Server }

// register adds all of the area's routes.
func register(router *web.Router, server *web.Server) {
	s := routes{server}
	s.registerForms(router)
	s.registerPortfolio(router)
	s.registerServices(router)
	registerPhoneApprovals(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {
		"check-form", "complete-answers", "get-answers", "get-service", "list-forms", "list-services", "portfolio", "request-form",
	},
}
