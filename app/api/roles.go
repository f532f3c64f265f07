package api

import (
	"net/http"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerRoles adds the routes that read and edit the roles of the configuration draft.
func (s *routes) registerRoles(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/config/roles", "role-matrix", "Show the draft's roles and their rights",
		web.WithoutInput(s.Server, site.BuildRoleMatrix),
	)
	web.Handle(
		router, http.MethodPost, "/config/roles", "edit-roles", "Edit the roles in the draft", web.WithBody(s.Server, site.EditRoles),
	)
}
