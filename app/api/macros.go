package api

import (
	"net/http"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerMacros adds the route that lists the macros.
func (s *routes) registerMacros(router *web.Router) {
	web.Handle(router, http.MethodGet, "/macros", "list-macros", "List the macros", web.WithReadContext(s.Server, site.ListMacros))
}
