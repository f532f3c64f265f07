// Package httpapi serves the mappings of a directory's groups.
package httpapi

import (
	"net/http"

	directoryservice "holdfast/backend/itsm/directory/service"
	"holdfast/backend/web"
)

// Module returns what the directory area adds to the API.
func Module() web.Module { return web.Module{Routes: register, Classes: routeClasses} }

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {
		"group-mappings", "set-group-mappings",
	},
}

// register adds all of the area's routes.
func register(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodGet, "/connections/{id}/groups", "group-mappings", "List the roles and teams that a directory's groups give",
		web.WithID(s, directoryservice.ListGroupMappings),
	)
	web.Handle(
		router, http.MethodPut, "/connections/{id}/groups", "set-group-mappings", "Replace the group mappings of a directory",
		web.WithIDAndBody(s, directoryservice.SetGroupMappings),
	)
}
