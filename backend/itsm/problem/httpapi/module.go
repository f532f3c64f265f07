// Package httpapi serves problems, known errors and workarounds.
package httpapi

import "holdfast/backend/web"

// Module returns what the problem area adds to the API.
func Module() web.Module {
	return web.Module{Routes: register, Classes: routeClasses}
}

// routes carries the handlers of this package.
type routes struct{ *web.Server }

// register adds all of the area's routes.
func register(router *web.Router, server *web.Server) {
	s := routes{server}
	s.registerProblems(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {"known-errors", "make-problem", "problem-candidates", "see-workaround", "send-workaround"},
}
