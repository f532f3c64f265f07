package httpapi

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/people"
)

// GroupMappings lists what the members of a directory's groups get.
type GroupMappings struct {
	Mappings []GroupMapping `json:"mappings" maxItems:"200"`
}

// GroupMapping gives roles and teams to the members of one group and of the groups nested in it.
type GroupMapping struct {
	Group string   `json:"group" maxLength:"512" doc:"its DN in LDAP, its id or email address in a cloud directory, or its name if that is unique"`
	Roles []string `json:"roles" doc:"role keys"`
	Teams []string `json:"teams" doc:"team ids"`
}

type groupMappingsInput struct {
	api.ByID
	Body GroupMappings
}

// registerGroupMappings adds the routes that read and replace a directory's group mappings.
func (s routes) registerGroupMappings(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/connections/{id}/groups", "group-mappings", "List the roles and teams that a directory's groups give",
		api.WithReadContext(s.Server, listGroupMappings),
	)
	api.Handle(
		router, http.MethodPut, "/connections/{id}/groups", "set-group-mappings", "Replace the group mappings of a directory",
		api.WithReadContext(s.Server, setGroupMappings),
	)
}

// listGroupMappings returns a directory's group mappings, sorted by group.
func listGroupMappings(ctx context.Context, r *api.ReadContext, in *api.ByID) (GroupMappings, error) {
	directory, err := findDirectory(ctx, r, in.ID)
	if err != nil {
		return GroupMappings{}, err
	}
	return groupMappingsView(people.DecodeGroupMappings(directory.Shown(connection.FieldGroupMappings))), nil
}

// groupMappingsView converts group mappings to their JSON form.
func groupMappingsView(mappings people.GroupMappings) GroupMappings {
	view := GroupMappings{Mappings: []GroupMapping{}}
	for _, group := range mappings.Groups() {
		mapping := GroupMapping{Group: group, Roles: []string{}, Teams: []string{}}
		for _, grant := range mappings[group] {
			if grant.Role() != "" {
				mapping.Roles = append(mapping.Roles, grant.Role())
			} else {
				mapping.Teams = append(mapping.Teams, grant.Team().String())
			}
		}
		view.Mappings = append(view.Mappings, mapping)
	}
	return view
}

// setGroupMappings replaces a directory's group mappings, which makes the leader sync it at once. Lines for the same group are combined.
func setGroupMappings(ctx context.Context, r *api.ReadContext, in *groupMappingsInput) (GroupMappings, error) {
	directory, err := findDirectory(ctx, r, in.ID)
	if err != nil {
		return GroupMappings{}, err
	}
	mappings := people.GroupMappings{}
	for _, mapping := range in.Body.Mappings {
		grants, err := grantsOf(ctx, r, &mapping)
		if err != nil {
			return GroupMappings{}, err
		}
		group := strings.TrimSpace(mapping.Group)
		mappings[group] = slices.Compact(slices.Sorted(slices.Values(append(mappings[group], grants...))))
	}
	_, err = r.Edit(ctx, directory.ID, "edit", directory.SetMutation(connection.FieldGroupMappings, mappings.Encode()))
	return groupMappingsView(mappings), err
}

// grantsOf returns what a mapping gives. It fails if the mapping is incomplete, or names a role or team that does not exist.
func grantsOf(ctx context.Context, r *api.ReadContext, mapping *GroupMapping) (grants []identity.Grant, err error) {
	const op = "api.setGroupMappings"
	if strings.TrimSpace(mapping.Group) == "" || len(mapping.Roles)+len(mapping.Teams) == 0 {
		return nil, fault.New(fault.Invalid, op, i18n.T(
			"integration.incompleteMapping", "Each mapping needs a group and at least one role or team. Complete or remove the line.",
		))
	}
	for _, role := range mapping.Roles {
		if !r.Desk.Rulebook().Policy.Has(role) {
			return nil, fault.New(fault.Invalid, op, i18n.T(
				"integration.unknownMappedRole", "There is no role “{{.role}}”. Publish it, or remove it from the mapping.", "role", role,
			))
		}
		grants = append(grants, identity.RoleGrant(role))
	}
	for _, id := range mapping.Teams {
		team, err := r.Find(ctx, identity.Team, id)
		if err != nil {
			return nil, err
		}
		grants = append(grants, identity.TeamGrant(team.ID))
	}
	return grants, nil
}

// describeGroupMappings returns the display text of a directory's group mappings, such as "helpdesk → Technician, Service desk". It
// reports false for any other field.
func describeGroupMappings(v *api.Services, field string, value record.Value) (i18n.Text, bool) {
	if field != connection.FieldGroupMappings {
		return i18n.Text{}, false
	}
	mappings := people.DecodeGroupMappings(value)
	var lines []i18n.Text
	for _, group := range mappings.Groups() {
		var names []i18n.Text
		for _, grant := range mappings[group] {
			if grant.Role() != "" {
				names = append(names, v.Desk.Rulebook().Policy.RoleLabel(grant.Role()))
			} else {
				names = append(names, i18n.Verbatim(v.Desk.NameOf(grant.Team())))
			}
		}
		lines = append(lines, i18n.Join(" → ", i18n.Verbatim(group), i18n.Join(", ", names...)))
	}
	return i18n.Join("; ", lines...), true
}
