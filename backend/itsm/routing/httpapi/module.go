// Package httpapi serves the suggestions from similar tickets and the availability of a team's members, and describes automatic
// assignments for a ticket's history.
package httpapi

import "holdfast/backend/web"

// Module returns what the routing area adds to the API.
func Module() web.Module {
	return web.Module{
		Routes: func(router *web.Router, server *web.Server) {
			routes{server}.registerSuggestions(router)
			routes{server}.registerAccuracy(router)
			routes{server}.registerAvailability(router)
		},
		Classes: web.RouteClasses{
			web.ForBrowser: {"ticket-suggestions", "suggestion-accuracy", "team-availability", "ticket-availability"},
		},
	}
}

// routes carries the handlers of this package.
type routes struct{ *web.Server }
