// Package httpapi serves knowledge articles, with reader feedback and suggestions.
package httpapi

import (
	"holdfast/app/api"
)

// Module returns what the knowledge area adds to the API.
func Module() api.Module {
	return api.Module{Routes: register, Classes: routeClasses}
}

// routes carries the handlers of this package.
type routes struct{ *api.Server }

// register adds all of the area's routes.
func register(router *api.Router, server *api.Server) {
	s := routes{server}
	s.registerArticles(router)
	s.registerFeedback(router)
	s.registerSuggestions(router)
	registerPhone(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = api.RouteClasses{
	api.ForBrowser: {"fitting-articles", "get-article", "list-articles", "waiting-articles"},
}
