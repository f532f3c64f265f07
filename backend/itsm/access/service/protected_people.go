package service

import (
	"maps"
	"math"
	"slices"
	"strings"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/service/approval"
)

// isProtectedFrom reports whether somebody with the given roles would gain by signing in as a person: an agent's permissions, an
// approver's vote, or restricted records. Inactive people count, because they can be reactivated.
func isProtectedFrom(records *desk.RecordCache, roles []string, person *record.State) bool {
	return HasAgentOrApproverRole(records.Desk().Rulebook(), person) && permissionBeyond(records, roles, person) != "" ||
		belongsToConfidentialTeam(records, person) || isApprover(records, person) || isApproversDeputy(records, person) ||
		isNamedIn(records, trait.FieldCaller, person, func(state *record.State) bool {
			return state.RestrictedTo() != record.ID{} && state.Ref(trait.FieldCaller) == person.ID
		})
}

// isApprover reports whether an approval waits for a person, or a policy asks them by name, role or team, or as an owner or manager.
func isApprover(records *desk.RecordCache, person *record.State) bool {
	d, asksOwners := records.Desk(), false
	teams := slices.DeleteFunc(records.Find(identity.Team, nil), func(team *record.State) bool { return !identity.BelongsTo(person, team) })
	for _, group := range append(approverGroups(d.Rulebook()), groupsOfServices(records)...) {
		isAsked := func(team *record.State) bool { return group.Team != "" && d.Refers(team, group.File, group.Team) }
		if slices.Contains(person.Texts(identity.FieldRoles), group.Role) || d.Refers(person, group.File, group.People...) ||
			slices.ContainsFunc(teams, isAsked) ||
			group.Manager && len(records.Referring(identity.Person, identity.FieldSuperior, person.ID)) > 0 {
			return true
		}
		asksOwners = asksOwners || group.Owner
	}
	owns := func(state *record.State) bool {
		return (state.Kind == catalog.Service || state.Kind == governance.KindRight) && state.Ref(trait.FieldOwner) == person.ID
	}
	decides := func(state *record.State) bool { return slices.Contains(state.Refs(trait.FieldDeciders), person.ID) }
	return asksOwners && isNamedIn(records, trait.FieldOwner, person, owns) || isNamedIn(records, trait.FieldDeciders, person, decides)
}

// hasRoleOfApproverGroup reports whether a policy asks one of a person's roles.
func hasRoleOfApproverGroup(d *desk.Desk, person *record.State) bool {
	return slices.ContainsFunc(approverGroups(d.Rulebook()), func(group approval.GroupRule) bool {
		return slices.Contains(person.Texts(identity.FieldRoles), group.Role)
	})
}

// isApproversDeputy reports whether a person deputises for an approver or a service's owner.
func isApproversDeputy(records *desk.RecordCache, person *record.State) bool {
	return isNamedIn(records, identity.FieldDeputy, person, func(state *record.State) bool {
		return state.Ref(identity.FieldDeputy) == person.ID &&
			(state.Kind == catalog.Service || state.Kind == identity.Person && isApprover(records, state))
	})
}

// approverGroups returns the groups in the approval policies of all kinds and request forms.
func approverGroups(rules *desk.Rulebook) (groups []approval.GroupRule) {
	policies := slices.Collect(maps.Values(rules.Approvals))
	if rules.Configuration != nil {
		for i := range rules.Configuration.Forms {
			policies = append(policies, rules.Configuration.Forms[i].Approval)
		}
	}
	for _, p := range policies {
		if p != nil {
			groups = append(groups, p.Groups...)
		}
	}
	return groups
}

// groupsOfServices returns the groups that services add to the approval of their requests.
func groupsOfServices(records *desk.RecordCache) (groups []approval.GroupRule) {
	for _, service := range records.Find(catalog.Service, nil) {
		groups = append(groups, approval.GroupsOfService(service)...)
	}
	return groups
}

// asksManagers reports whether any policy or service asks the requester's manager.
func asksManagers(records *desk.RecordCache) bool {
	groups := append(approverGroups(records.Desk().Rulebook()), groupsOfServices(records)...)
	return slices.ContainsFunc(groups, func(group approval.GroupRule) bool { return group.Manager })
}

// isNamedIn reports whether a committed record of any kind and space names a person in an indexed field, and matches.
func isNamedIn(records *desk.RecordCache, field string, person *record.State, matches func(*record.State) bool) bool {
	committed := records.Desk().CommittedRecords()
	isNamed := slices.ContainsFunc(records.Desk().Kinds(), func(kind record.Kind) bool {
		definition, _ := kind.Field(field)
		return (definition.Filter || definition.Facet) && slices.ContainsFunc(committed.Referring(kind.Name, field, person.ID), matches)
	})
	records.Fail(committed.Err())
	return isNamed
}

// hasAdministratorRole reports whether a person, active or not, has a role that may grant roles.
func hasAdministratorRole(records *desk.RecordCache, person *record.State) bool {
	return records.Desk().Rulebook().Policy.May(person.Texts(identity.FieldRoles), policy.RoleGrant).Allowed
}

// permissionBeyond returns a permission that a person, active or not, has and the given roles lack, or "".
func permissionBeyond(records *desk.RecordCache, roles []string, person *record.State) string {
	return permissionOnlyIn(records.Desk(), person.Texts(identity.FieldRoles), roles)
}

// permissionOnlyIn returns a permission that roles have and others lack, or "".
func permissionOnlyIn(d *desk.Desk, roles, others []string) string {
	rules := d.Rulebook().Policy
	for _, permission := range allPermissions(d) {
		if !rules.May(others, permission).Allowed && rules.May(roles, permission).Allowed {
			return permission
		}
	}
	return ""
}

// rankOf orders people by their number of permissions. Administrators rank highest, and inactive people lowest.
func rankOf(records *desk.RecordCache, person record.ID) int {
	d := records.Desk()
	if d.IsAdministrator(records.Reader(), person) {
		return math.MaxInt
	}
	roles, err := desk.RolesOf(records.Reader(), person)
	records.Fail(err)
	return len(slices.DeleteFunc(allPermissions(d), func(name string) bool { return !d.Rulebook().Policy.May(roles, name).Allowed }))
}

// allPermissions returns the permissions in which roles can differ, beginning with that of an administrator. Areas that no role names
// are left out, because they follow the built-in permissions.
func allPermissions(d *desk.Desk) []string {
	var names []string
	actions := policy.Actions()
	for _, role := range d.Rulebook().Policy.Roles() {
		for _, entry := range role.May {
			area, isWildcard := strings.CutSuffix(entry, "."+policy.Everything)
			isOfArea := func(action policy.Action) bool { return strings.HasPrefix(action.Name, area+".") }
			if kind, known := d.Kinds().Kind(area); known && kind.Like != "" {
				actions = append(actions, policy.ActionsOf(area, kind.Like, "")...)
			} else if !isWildcard || !slices.ContainsFunc(actions, isOfArea) {
				names = append(names, entry)
			}
		}
	}
	for _, action := range actions {
		names = append(names, action.Name)
	}
	slices.Sort(names)
	return slices.Insert(slices.Compact(names), 0, policy.RoleGrant)
}
