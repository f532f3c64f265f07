package desk

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
)

// PublishedChange is what a publication does to the configuration.
type PublishedChange struct {
	// Before and After are nil for a version in which this release finds errors.
	Before, After *config.Configuration
	// IsSuccessor says that the new commit's first parent is the one that it replaces.
	IsSuccessor bool
	// Reinterpreted names the keys to which After gives another meaning than an earlier version did.
	Reinterpreted []config.Problem
}

var malformedPublicationMessage = i18n.T(
	"desk.malformedPublication", "This is not a complete and valid publication. Publish the draft again under Configuration.",
)

// guardPublications lets the published commit and the list of publications change only together, by a readable publication that stays
// within its publisher's authority and reinterprets no record. It goes by the version that is replaced, because the rulebook lags behind
// within a batch.
func guardPublications(c *GuardContext) (*record.Reason, error) {
	var parts []record.Mutation
	for i := range c.Mutations {
		m := &c.Mutations[i]
		isHarmless := m.Op == record.OpSettle && m.Field == "" || m.Op == record.OpAppend && m.Field == FieldConfirmations
		if (!isHarmless || len(m.With) > 0) && c.KindOf(m.Record) == Repository {
			parts = append(parts, *m)
		}
	}
	if len(parts) == 0 {
		return nil, nil
	}
	rules := c.Desk.Rulebook()
	if !isPublication(c, parts) || rules.ReadPublication == nil {
		return Forbidden(malformedPublicationMessage), nil
	}
	from, to := parts[0].Base.AsText(), parts[0].Value.AsText()
	change, err := rules.ReadPublication(c.Reader, from, to, parts[len(parts)-1].Value.AsNamed()[ItemPack].AsBytes())
	if !ShowsTentative(c.Reader) && c.Existing(RepositoryID).Text(FieldMain) != from {
		return overtakenRefusal(c.Reader, from, err == nil && len(parts) == len(c.Mutations))
	}
	if fault.Is(err, fault.Invalid) {
		return Forbidden(malformedPublicationMessage), nil
	} else if err != nil {
		return nil, err
	}
	before, after := cmp.Or(change.Before, rules.Configuration), change.After
	isAdministrator := before.Policy.May(c.Roles, policy.RoleGrant).Allowed
	relabelling, isFounding := refuseRelabelling(before, after, isAdministrator), from == "" && isAdministrator
	switch publishing := before.Policy.May(c.Roles, policy.ConfigPublish); {
	case !publishing.Allowed:
		return Forbidden(publishing.Reason), nil
	case len(change.Reinterpreted) > 0:
		return Forbidden(change.Reinterpreted[0].What), nil
	case relabelling != nil && !isFounding:
		return relabelling, nil
	case isAdministrator:
		return nil, nil
	case after == nil || !change.IsSuccessor:
		return Forbidden(malformedPublicationMessage), nil
	}
	return cmp.Or(
		refuseRoleChanges(c, before.Policy, after.Policy), refuseWeakerAccessRules(before, after),
		refuseLiftedDefaults(c, &before.Restrictions, &after.Restrictions),
	), nil
}

// overtakenRefusal parks a publication on top of a version that is not the published one. Its pack is kept for others to merge, provided
// that every device can read it.
func overtakenRefusal(r record.Reader, from string, isReadable bool) (*record.Reason, error) {
	message := i18n.T("desk.publicationOvertaken", "Another version was published first. Publish the draft again.")
	reason, isBaseShared := record.NewReason(record.ReasonClaimed, message, nil), from == ""
	err := EachVolume(r, func(volume *record.State) error {
		isBase := func(entry record.Item) bool { return entry.Value.AsNamed()[ItemCommit].AsText() == from }
		isBaseShared = isBaseShared || slices.ContainsFunc(volume.Fields[FieldPacks].Items, isBase)
		return nil
	})
	reason.KeepComments = isReadable && isBaseShared
	return reason, err
}

// isPublication reports whether mutations are those of Cluster.Publish: a claim, perhaps the next volume, and a new entry for the claimed
// commit in the author's own name.
func isPublication(c *GuardContext, parts []record.Mutation) bool {
	claim, entry := &parts[0], &parts[len(parts)-1]
	isDisguised := func(m record.Mutation) bool { return len(m.With) > 0 || m.On != 0 || m.By != record.ID{} }
	if c.IsAutomated || slices.ContainsFunc(parts, isDisguised) || c.Existing(RepositoryID) == nil ||
		claim.Op != record.OpClaim || claim.Record != RepositoryID || claim.Field != FieldMain ||
		entry.Op != record.OpAppend || entry.Field != FieldPacks || !entry.Value.AsNamed()[ItemCommit].Equal(claim.Value) {
		return false
	}
	if len(parts) > 3 || len(parts) == 3 && (parts[1].Op != record.OpCreate || parts[1].Record != entry.Record) {
		return false
	}
	for number := 0; volumeID(number) != entry.Record; number++ {
		if c.Existing(volumeID(number)) == nil {
			return false
		}
	}
	volume := c.Existing(entry.Record)
	return volume == nil || !HasAllEntries(volume, parts[len(parts)-1:])
}

// refuseRoleChanges refuses to give a role a permission that the publisher lacks, or to take such an administrative one away.
func refuseRoleChanges(c *GuardContext, before, after *policy.Policy) *record.Reason {
	permissions := slices.Clone(administrativePermissions)
	for _, action := range after.Actions() {
		if !slices.Contains(permissions, action.Name) {
			permissions = append(permissions, action.Name)
		}
	}
	changed := slices.DeleteFunc(permissions, func(permission string) bool {
		had, have := RolesWith(before, permission), RolesWith(after, permission)
		isGiven := slices.ContainsFunc(have, func(role string) bool { return !slices.Contains(had, role) })
		isTaken := len(have) < len(had) && slices.Contains(administrativePermissions, permission)
		return !isGiven && !isTaken || before.May(c.Roles, permission).Allowed
	})
	if len(changed) == 0 || lacksAdministrator(c.Desk, before) {
		return nil
	}
	return Forbidden(i18n.T(
		"desk.roleChangeForbidden",
		"The draft grants or removes permissions that you do not have: {{.permissions}}. "+
			"Undo that change to the roles, or ask an administrator to make it. Your draft is kept.",
		"permissions", strings.Join(changed, ", "),
	))
}

// lacksAdministrator reports whether nobody has a role that may grant roles, which only a publication can repair. Lists that are not
// loaded yet prove nothing.
func lacksAdministrator(d *Desk, p *policy.Policy) bool {
	roles := RolesWith(p, policy.RoleGrant)
	return len(roles) == 0 ||
		len(d.Having(identity.Person, nil)) > 0 && len(d.Having(identity.Person, map[string][]string{identity.FieldRoles: roles})) == 0
}

// RolesWith returns the sorted keys of the roles that have a permission.
func RolesWith(p *policy.Policy, permission string) []string {
	return slices.Sorted(maps.Keys(p.Holders(permission)))
}

// refuseWeakerAccessRules refuses to relax the separation of duties or the export permissions.
func refuseWeakerAccessRules(before, after *config.Configuration) *record.Reason {
	if !after.Duties.Relaxes(before.Duties) && (after.Exports.RequirePermission || !before.Exports.RequirePermission) {
		return nil
	}
	return Forbidden(i18n.T(
		"desk.accessRulesByAdministrator",
		"Only an administrator can relax the separation of duties or turn off export permissions. "+
			"Undo that change, or ask an administrator to make it. Your draft is kept.",
	))
}

// refuseLiftedDefaults refuses to remove or redirect a default restriction of a team that the publisher does not belong to.
func refuseLiftedDefaults(c *GuardContext, before, after *config.Restrictions) *record.Reason {
	for _, pair := range [][2]map[string]string{
		{before.Kinds, after.Kinds}, {before.Forms, after.Forms}, {before.Categories, after.Categories},
	} {
		for _, key := range slices.Sorted(maps.Keys(pair[0])) {
			name := pair[0][key]
			if pair[1][key] == name {
				continue
			}
			team, err := c.Desk.RestrictionTeam(c.Reader, name)
			if err != nil || !identity.IsMember(c.Reader, c.Author, team) {
				return Forbidden(i18n.T(
					"desk.defaultRestrictionByMembers",
					"Only a member of the team “{{.team}}” or an administrator can remove or change its default restriction "+
						"for “{{.key}}”. Undo that change, or ask one of them to make it. Your draft is kept.",
					"team", name, "key", key,
				))
			}
		}
	}
	return nil
}
