package service

import (
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
)

// directoryPermission returns the permission that a mutation of a directory needs beyond the usual one: mapping groups grants roles, and
// taking over people decides which accounts hold theirs.
func directoryPermission(m *record.Mutation) string {
	if m.Field == connection.FieldGroupMappings || m.Field == connection.FieldTakeOver {
		return policy.RoleGrant
	}
	return ""
}

// sourceFields are the fields of a directory that decide whose groups are read.
var sourceFields = []string{
	connection.FieldURL, connection.FieldCertificate, connection.FieldUser, connection.FieldBase, connection.FieldFilter,
	connection.FieldGroupBase, connection.FieldTenant, connection.FieldClient, connection.FieldSignInURL, connection.FieldGraphURL,
	connection.FieldAdministrator, connection.FieldAdminAPIURL, connection.FieldScopeGroup, connection.FieldOrgUnit, connection.FieldGuests,
}

// guardMappedDirectory refuses to point a directory with group mappings at other entries, or to change which of its accounts a person is,
// unless the author may grant roles. Either would give the mapped roles and teams to people of the author's choice. A directory
// that takes over people is guarded in the same way.
func guardMappedDirectory(c *desk.GuardContext) (*record.Reason, error) {
	records := c.Desk.RecordsFrom(c.Reader)
	isMapped := func(id record.ID) bool {
		directory := records.Get(id)
		return directory != nil &&
			(len(directory.Shown(connection.FieldGroupMappings)) > 0 || directory.Shown(connection.FieldTakeOver).AsFlag())
	}
	linksToMapped := func(link string) bool {
		directory, _, _ := strings.Cut(link, "/")
		id, err := uuid.Parse(directory)
		return err == nil && isMapped(id)
	}
	for id, values := range desk.ValuesSetBy(c.Mutations) {
		link, relinks := values[identity.FieldDirectoryID]
		if relinks {
			person := records.Get(id)
			relinks = linksToMapped(link.AsText()) || person != nil && linksToMapped(person.Text(identity.FieldDirectoryID))
		}
		redirects := slices.ContainsFunc(sourceFields, func(field string) bool { _, set := values[field]; return set }) && isMapped(id)
		if !relinks && !redirects {
			continue
		}
		if roles, err := desk.RolesOf(c.Reader, c.Author); err != nil || c.Desk.Rulebook().Policy.May(roles, policy.RoleGrant).Allowed {
			return nil, err
		}
		return desk.Forbidden(i18n.T(
			"integration.mappedDirectory",
			"The groups of this directory give roles and teams, so only a person who may grant roles can change this. Ask an administrator.",
		)), nil
	}
	return nil, records.Err()
}
