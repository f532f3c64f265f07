// Package httpapi serves on-call rotas, pages, personal notifications and a person's effective access.
package httpapi

import "holdfast/backend/web"

// Module returns what the people area adds to the API.
func Module() web.Module {
	return web.Module{Routes: register, Classes: routeClasses}
}

// routes carries the handlers of this package.
type routes struct{ *web.Server }

// register adds all of the area's routes.
func register(router *web.Router, server *web.Server) {
	s := routes{server}
	s.registerNotifications(router)
	s.registerOnCall(router)
	s.registerPages(router)
	s.registerAccess(router)
	registerPhonePages(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {
		"acknowledge-page", "list-notifications", "on-call-calendar", "page-answers", "person-access", "set-rota-order", "set-wishes",
	},
	web.ForUnscopedToken: {"on-call"},
}
