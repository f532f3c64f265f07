package httpapi

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/itsm/people"
	"holdfast/backend/site"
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
		web.WithIDAndBody(s.Server, setGroupMappings),
	)
}

// setGroupMappings replaces a directory's group mappings, which makes the leader sync it at once. Lines for the same group are combined.
func setGroupMappings(
	ctx context.Context, r *site.ReadContext, recordID string, in *integrationservice.GroupMappings,
) (integrationservice.GroupMappings, error) {
	directory, err := integrationservice.FindDirectory(ctx, r, recordID)
	if err != nil {
		return integrationservice.GroupMappings{}, err
	}
	mappings := people.GroupMappings{}
	for _, mapping := range in.Mappings {
		grants, err := integrationservice.GrantsOf(ctx, r, &mapping)
		if err != nil {
			return integrationservice.GroupMappings{}, err
		}
		group := strings.TrimSpace(mapping.Group)
		mappings[group] = slices.Compact(slices.Sorted(slices.Values(append(mappings[group], grants...))))
	}
	_, err = r.Edit(ctx, directory.ID, "edit", directory.SetMutation(connection.FieldGroupMappings, mappings.Encode()))
	return integrationservice.GroupMappingsView(mappings), err
}
