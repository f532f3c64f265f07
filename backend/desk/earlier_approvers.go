package desk

import (
	"cmp"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/approval"
)

// withEarlierApprovers adds to a policy the groups of a record's earlier rounds that no edit may drop. A group stays if it has rejected,
// if the form was replaced or has lost it, or if the record's own classification, such as a type or risk, selected it. Only a smaller
// order or price ends the need for a group, and peers give way to whoever a higher risk asks.
func (d *Desk) withEarlierApprovers(state *record.State, policy *approval.Policy) *approval.Policy {
	if earlier := approval.EarlierGroups(state); len(earlier) > 0 {
		_, hasForm := state.Fields[trait.FieldForm]
		isFormReplaced := hasForm && state.Origin(trait.FieldForm).Edit != state.Created.Edit
		configured, submission := d.Rulebook().Approvals[state.Kind], d.FormOf(state)
		if submission != nil {
			configured = submission.Approvers("") // A description that does not match the answers gets every group.
		}
		rules := slices.Concat(policy.Rules(), configured.Rules())
		for _, group := range earlier {
			rule, isConfigured := ruleOf(group.Group, rules)
			stays := len(group.Rejecters) > 0 || WasRejected(state) || isFormReplaced
			switch {
			case !isConfigured && (stays || submission != nil):
				policy = d.keepSeats(state, policy, group.Group)
			case isConfigured && (stays || submission == nil && len(rule.When) > 0 && !rule.Colleagues):
				policy = d.keepRule(state, policy, rule, group.Rejecters)
			}
		}
	}
	if policy != nil && len(policy.Groups) == 0 && WasRejected(state) {
		return policy.With(approval.AgentsGroup)
	}
	return policy
}

// WasRejected reports whether a record has ever had a reason for its rejection. Resubmitting only empties that field.
func WasRejected(state *record.State) bool {
	_, hadReason := state.Fields[trait.FieldRejectReason]
	return hadReason
}

// ruleOf finds the rule that a round's group came from by its label, and among several by its quorum.
func ruleOf(group approval.Group, rules []approval.GroupRule) (found approval.GroupRule, isFound bool) {
	for _, rule := range rules {
		if !rule.Advisory && i18n.IsLabelOf(group.Label, rule.Label) &&
			(!isFound || found.Quorum != group.Quorum && rule.Quorum == group.Quorum) {
			found, isFound = rule, true
		}
	}
	return found, isFound
}

// keepRule keeps a group, and those who rejected in it even if another service, team or requester has put other people in their place.
func (d *Desk) keepRule(
	state *record.State, policy *approval.Policy, rule approval.GroupRule, rejecters []record.ID,
) *approval.Policy {
	if policy = policy.Keeping(rule); len(rejecters) == 0 || !rule.DependsOnRecord() {
		return policy
	}
	members := d.votersOf(state, &rule)
	replaced := slices.DeleteFunc(WithoutInactive(d.store, slices.Clone(rejecters)), func(id record.ID) bool {
		return slices.Contains(members, id)
	})
	if len(replaced) == 0 {
		return policy
	}
	if len(members) == 0 { // They are asked instead of the fallback approvers, among whom they may be the only one.
		others := slices.DeleteFunc(slices.Clone(policy.Groups), func(other approval.GroupRule) bool { return other.Label == rule.Label })
		policy = &approval.Policy{EscalationDays: policy.EscalationDays, Groups: others}
	}
	return d.keepSeats(state, policy, approval.Group{Label: rule.Label, Quorum: approval.All, Seats: replaced})
}

// keepSeats keeps the people of a round's group, unless the policy needs as many approvals from them anyway.
func (d *Desk) keepSeats(state *record.State, policy *approval.Policy, group approval.Group) *approval.Policy {
	for _, rule := range policy.Rules() {
		members := d.votersOf(state, &rule)
		if !rule.Advisory && len(members) > 0 && rule.Quorum.Needed(len(members)) >= group.Quorum.Needed(len(group.Seats)) &&
			!slices.ContainsFunc(members, func(id record.ID) bool { return !slices.Contains(group.Seats, id) }) {
			return policy
		}
	}
	return policy.Keeping(approval.GroupRule{Label: group.Label, Quorum: group.Quorum, Seats: group.Seats})
}

// votersOf returns the active members of a group who may vote on a record.
func (d *Desk) votersOf(state *record.State, rule *approval.GroupRule) []record.ID {
	round := approval.Round{Requester: cmp.Or(d.RequesterOf(state), state.Created.Author), Filer: state.Created.Author}
	return WithoutInactive(d.store, round.EligibleApprovers(d.ResolveApprovers(d.store, state, rule)))
}
