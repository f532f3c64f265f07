package service

import (
	"context"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/directory"
	"holdfast/backend/itsm/people"
	"holdfast/backend/site"
)

// directoryPermission returns the permission that a mutation of a directory needs beyond the usual one: mapping groups grants roles, and
// taking over people decides which accounts hold theirs.
func directoryPermission(m *record.Mutation) string {
	if m.Field == directory.FieldGroupMappings || m.Field == directory.FieldTakeOver {
		return policy.RoleGrant
	}
	return ""
}

// guardMappedDirectory refuses to point a directory with group mappings at other entries, or to change which of its accounts a person is,
// unless the author may grant roles. Either would give the mapped roles and teams to people of the author's choice. A directory
// that takes over people is guarded in the same way.
func guardMappedDirectory(c *desk.GuardContext) (*record.Reason, error) {
	if c.IsAdministrator || c.IsAutomated && c.Action == desk.ActionDirectory { // the roles and teams of a sync are checked themselves
		return nil, nil
	}
	isMapped := func(id record.ID) bool {
		conn := c.Records.Get(id)
		return conn != nil &&
			(len(conn.Shown(directory.FieldGroupMappings)) > 0 || conn.Shown(directory.FieldTakeOver).AsFlag())
	}
	linksToMapped := func(link string) bool {
		directory, _, _ := strings.Cut(strings.TrimSpace(link), "/")
		id, err := uuid.Parse(directory)
		return err == nil && isMapped(id)
	}
	for i := range c.Mutations {
		m := &c.Mutations[i]
		relinks := !m.Op.Redacts() && slices.ContainsFunc(m.Pairs(), func(pair record.Pair) bool {
			person := c.Existing(m.Record)
			return pair.Field == identity.FieldDirectoryID &&
				(linksToMapped(pair.Value.AsText()) || person != nil && linksToMapped(person.Text(pair.Field)))
		})
		if redirects := m.Writes(accessservice.SourceFields...) && isMapped(m.Record); !relinks && !redirects {
			continue
		}
		return desk.Forbidden(i18n.T(
			"integration.mappedDirectory",
			"The groups of this directory give roles and teams, so only a person who may grant roles can change this. Ask an administrator.",
		)), nil
	}
	return nil, nil
}

// SetGroupMappings replaces a directory's group mappings, which makes the leader sync it at once. Lines for the same group are combined.
func SetGroupMappings(
	ctx context.Context, r *site.ReadContext, recordID string, in *GroupMappings,
) (GroupMappings, error) {
	conn, err := FindDirectory(ctx, r, recordID)
	if err != nil {
		return GroupMappings{}, err
	}
	mappings := people.GroupMappings{}
	for _, mapping := range in.Mappings {
		grants, err := GrantsOf(ctx, r, &mapping)
		if err != nil {
			return GroupMappings{}, err
		}
		group := strings.TrimSpace(mapping.Group)
		mappings[group] = slices.Compact(slices.Sorted(slices.Values(append(mappings[group], grants...))))
	}
	_, err = r.Edit(ctx, conn.ID, "edit", conn.SetMutation(directory.FieldGroupMappings, mappings.Encode()))
	return GroupMappingsView(mappings), err
}
