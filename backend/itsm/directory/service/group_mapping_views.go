package service

import (
	"context"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/directory"
	"holdfast/backend/itsm/people"
	"holdfast/backend/site"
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

// ListGroupMappings returns a directory's group mappings, sorted by group.
func ListGroupMappings(ctx context.Context, r *site.ReadContext, id string) (GroupMappings, error) {
	conn, err := FindDirectory(ctx, r, id)
	if err != nil {
		return GroupMappings{}, err
	}
	return GroupMappingsView(people.DecodeGroupMappings(conn.Shown(directory.FieldGroupMappings))), nil
}

// GroupMappingsView converts group mappings to their JSON form.
func GroupMappingsView(mappings people.GroupMappings) GroupMappings {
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

// GrantsOf returns what a mapping gives. It fails if the mapping is incomplete, or names a role or team that does not exist.
func GrantsOf(ctx context.Context, r *site.ReadContext, mapping *GroupMapping) (grants []identity.Grant, err error) {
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

// DescribeGroupMappings returns the display text of a directory's group mappings, such as "helpdesk → Technician, Service desk". It
// reports false for any other field.
func DescribeGroupMappings(v *site.Services, field string, value record.Value) (i18n.Text, bool) {
	if field != directory.FieldGroupMappings {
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
