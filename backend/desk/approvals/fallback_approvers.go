package approvals

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
)

// fallbackApprovers returns who is asked if a group has too few approvers: everybody whose role may approve. Only administrators replace
// lost approvers, because the others could otherwise gain a vote by removing one.
func fallbackApprovers(d *desk.Desk, r record.Reader, round *approval.Round, approve workflow.Transition, replacesLost bool) []record.ID {
	holders := func(roles []string) (people []record.ID) {
		for _, role := range roles {
			people = append(people, d.PeopleWithRole(r, role)...)
		}
		return round.EligibleApprovers(people)
	}
	if replacesLost {
		// Where one person may approve for several groups, an empty group is left out, which would be worse than asking the others.
		if administrators := holders(desk.RolesWith(d.Rulebook().Policy, policy.RoleGrant)); len(administrators) > 0 || round.Distinct {
			return administrators
		}
	}
	return holders(approve.Roles)
}

// policyHasLostApprovers reports whether any binding group of a record's approval policy has lost approvers.
func policyHasLostApprovers(d *desk.Desk, r record.Reader, state *record.State) bool {
	rules := d.ApprovalPolicy(state)
	return rules != nil && slices.ContainsFunc(rules.Groups, func(rule approval.GroupRule) bool {
		return !rule.Advisory && hasLostApprovers(d, r, state, &rule)
	})
}

// hasLostApprovers reports whether an approver group names an inactive person, or a team that is archived or empty. It does not ask who
// caused that, so it holds for directories and imports too.
func hasLostApprovers(d *desk.Desk, r record.Reader, state *record.State, rule *approval.GroupRule) bool {
	records := d.RecordsFrom(r)
	named := d.ResolveApprovers(r, state, rule) // for its owners, who may be inactive
	if rule.Colleagues {
		named = append(named, records.MembersOf(state.Ref(trait.FieldTeam))...)
	}
	for _, id := range d.Having(identity.Team, nil) {
		if team := records.Get(id); team != nil && rule.Team != "" && d.Refers(team, rule.File, rule.Team) {
			members := records.MembersOf(id)
			if team.Archived || len(members) == 0 {
				return true
			}
			named = append(named, members...)
		}
	}
	roles := append([]string{rule.Role}, rule.PeerRoles...)
	isAsked := func(role string) bool { return slices.Contains(roles, role) }
	if rule.Role != "" {
		for _, person := range records.Find(identity.Person, map[string][]string{identity.FieldRoles: roles}) {
			if slices.ContainsFunc(person.Texts(identity.FieldRoles), isAsked) {
				named = append(named, person.ID)
			}
		}
	}
	// The lists leave out archived people and teams, so a name that finds nobody counts as lost.
	isUnknown := len(named) == 0 && (len(rule.People) > 0 || rule.Team != "")
	return isUnknown || anyInactive(r, named)
}

func anyInactive(r record.Reader, people []record.ID) bool {
	return slices.ContainsFunc(people, func(person record.ID) bool { return desk.IsInactive(r, person) })
}

// reseatReactivated gives approvers who were reactivated since approval was requested their seats back, in place, and reports whether there
// were any. A substitute's vote stands, and so does an administrator's reassignment.
func reseatReactivated(d *desk.Desk, r record.Reader, state *record.State, round *approval.Round) (changed bool) {
	rules := d.ApprovalPolicy(state)
	var first *record.Item
	for _, item := range state.Fields[trait.FieldApprovals].Items {
		switch {
		case !round.CountsVotesOf(item.ID):
		case len(approval.DecodeRound(item.ID, item.Value).Continues) == 0:
			first = &item
		case item.Author != record.ID{}:
			return false
		}
	}
	if rules == nil || first == nil {
		return false
	}
	for _, rule := range rules.Groups {
		hasOtherLabel := func(other approval.GroupRule) bool { return other.Label != rule.Label }
		if len(slices.DeleteFunc(slices.Clone(rules.Groups), hasOtherLabel)) > 1 {
			continue // only its label ties a round's group to the policy
		}
		isOwn := func(group approval.Group) bool { return i18n.IsLabelOf(group.Label, rule.Label) }
		named := round.EligibleApprovers(d.ResolveApprovers(r, state, &rule))
		returned := slices.DeleteFunc(slices.Clone(named), func(id record.ID) bool {
			person, _ := r.Committed(id)
			return person == nil || !identity.IsActive(person) || round.IsImplementer(id) ||
				person.Origin(identity.FieldWasInactive).When() < first.When()
		})
		if len(returned) == 0 {
			continue
		}
		restored := approval.Group{Label: rule.Label, Quorum: rule.Quorum, Advisory: rule.Advisory}
		for _, group := range approval.DecodeRound(first.ID, first.Value).Groups {
			if isOwn(group) {
				restored.Seats = append(restored.Seats, slices.DeleteFunc(group.Seats, func(seat record.ID) bool {
					return !slices.Contains(named, seat) && !desk.IsInactive(r, seat)
				})...)
			}
		}
		changed = round.Reseat(isOwn, restored, returned, approval.VotesOn(state)) || changed
	}
	return changed
}
