package httpapi

import (
	"net/http"

	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/web"
)

// registerGroupMappings adds the routes that read and replace a directory's group mappings.
func (s routes) registerGroupMappings(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/connections/{id}/groups", "group-mappings", "List the roles and teams that a directory's groups give",
		web.WithID(s.Server, integrationservice.ListGroupMappings),
	)
	web.Handle(
		router, http.MethodPut, "/connections/{id}/groups", "set-group-mappings", "Replace the group mappings of a directory",
		web.WithIDAndBody(s.Server, integrationservice.SetGroupMappings),
	)
}
