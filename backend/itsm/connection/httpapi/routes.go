// Package httpapi serves the status, the traffic and the secrets of connections.
package httpapi

import (
	"net/http"

	"holdfast/backend/itsm/connection/overview"
	"holdfast/backend/web"
)

// Module returns what the connection area adds to the API.
func Module() web.Module { return web.Module{Routes: register, Classes: routeClasses} }

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {
		"list-connections", "set-secret", "traffic",
	},
}

// register adds all of the area's routes.
func register(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodGet, "/connections", "list-connections", "List the integrations with their status",
		web.WithoutInput(s, overview.ListConnections),
	)
	web.Handle(
		router, http.MethodPost, "/connections/{id}/secret", "set-secret", "Set or generate the secret of an integration or an API token",
		web.WithIDAndBody(s, overview.SetSecret),
	)
	web.Handle(
		router, http.MethodGet, "/records/{id}/traffic", "traffic",
		"List the emails and webhook calls of an integration, or the emails about a record",
		web.WithID(s, overview.ListTraffic),
	)
}
