package api

import (
	"net/http"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerCannedResponses adds the route to list the canned responses, filled in for a record.
func (s *routes) registerCannedResponses(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/records/{id}/replies", "ready-replies", "List the canned responses, filled in for a record",
		web.OfRecord(s.Server, site.AnyKind, site.ListCannedResponses),
	)
}
