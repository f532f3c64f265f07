package api

import (
	"net/http"

	"holdfast/backend/engine/identity"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerRestriction adds the routes that tell a client whether records can be restricted, and who could then read them.
func (s *routes) registerRestriction(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/restriction", "restriction-options", "Get whether records can be restricted, and a new record's default",
		web.WithReadContext(s.Server, site.GetRestrictionOptions),
	)
	web.Handle(
		router, http.MethodGet, "/teams/{id}/readers", "team-readers", "List who can read the records that are restricted to a team",
		web.OfRecord(s.Server, identity.Team, site.ListTeamReaders),
	)
}
