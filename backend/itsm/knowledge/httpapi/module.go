// Package httpapi serves knowledge articles, with reader feedback and suggestions.
package httpapi

import "holdfast/backend/web"

// Module returns what the knowledge area adds to the API.
func Module() web.Module {
	return web.Module{Routes: register, Classes: routeClasses}
}

// routes carries the handlers of this package.
type routes struct{ *web.Server }

// register adds all of the area's routes.
func register(router *web.Router, server *web.Server) {
	s := routes{server}
	s.registerArticles(router)
	s.registerFeedback(router)
	s.registerSuggestions(router)
	registerPhone(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {"fitting-articles", "get-article", "list-articles", "waiting-articles"},
}
