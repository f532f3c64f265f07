package api

import (
	"net/http"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

func (s *routes) registerSearch(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/search", "search", "Search all records by text, number or address",
		web.WithReadContext(s.Server, site.SearchRecords),
	)
}
