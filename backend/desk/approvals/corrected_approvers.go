package approvals

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/approval"
)

// reseatCorrected asks the present manager or owners in place of those whom a round has seated, in place, and reports whether it did.
// Votes that were cast stand, and so does an administrator's reassignment.
func reseatCorrected(d *desk.Desk, r record.Reader, state *record.State, round *approval.Round) (changed bool) {
	rules := d.ApprovalPolicy(state).Rules()
	if slices.ContainsFunc(state.Fields[trait.FieldApprovals].Items, func(item record.Item) bool {
		return round.CountsVotesOf(item.ID) && item.Author != record.ID{} && len(approval.DecodeRound(item.ID, item.Value).Continues) > 0
	}) {
		return false
	}
	for i, rule := range rules {
		holders := approval.GroupRule{Owner: rule.Owner, AssetOwner: rule.AssetOwner, Manager: rule.Manager}
		isOwn := func(group approval.Group) bool { return i18n.IsLabelOf(group.Label, rule.Label) }
		hasSameLabel := func(other approval.GroupRule) bool { return other.Label == rule.Label }
		if slices.ContainsFunc(slices.Concat(rules[:i], rules[i+1:]), hasSameLabel) {
			continue // only its label ties a round's group to the policy
		}
		newcomers := slices.DeleteFunc(round.EligibleApprovers(d.ResolveApprovers(r, state, &holders)), func(id record.ID) bool {
			return desk.IsInactive(r, id) || round.IsImplementer(id) || slices.ContainsFunc(round.Groups, func(group approval.Group) bool {
				return (isOwn(group) || round.Distinct) && slices.Contains(group.Seats, id)
			})
		})
		if len(newcomers) == 0 {
			continue
		}
		seats := desk.WithoutInactive(r, d.ResolveApprovers(r, state, &rule))
		corrected := approval.Group{Label: rule.Label, Quorum: rule.Quorum, Advisory: rule.Advisory, Seats: seats}
		changed = round.Reseat(isOwn, corrected, newcomers, approval.VotesOn(state)) || changed
	}
	return changed
}
