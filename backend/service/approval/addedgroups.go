package approval

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// ManagerPlaceholder stands for the requester's manager among a group's people.
const ManagerPlaceholder = "{manager}"

// The values of a service's trait.FieldRequestApproval.
const (
	ByManager         = "manager"
	ByOwner           = "owner"
	ByManagerAndOwner = "manager_and_owner"
)

// addedEscalationDays keeps a request from waiting for ever for an approver who cannot sign in anywhere.
const addedEscalationDays = 5

// The groups that a request can have besides those of its form. Rounds store their labels, which therefore must not change.
var (
	managerGroup = GroupRule{Label: "Manager (required by the service)", Manager: true, Quorum: Any}
	ownerGroup   = GroupRule{Label: "Owner (required by the service)", Owner: true, Quorum: Any}
	// AgentsGroup names nobody, so everybody whose role may approve is asked.
	AgentsGroup = GroupRule{Label: "Approval requested by an agent", Quorum: Any}
)

// GroupsOfService returns the groups that approve every request for a service.
func GroupsOfService(service *record.State) []GroupRule {
	switch service.Text(trait.FieldRequestApproval) {
	case ByManager:
		return []GroupRule{managerGroup}
	case ByOwner:
		return []GroupRule{ownerGroup}
	case ByManagerAndOwner:
		return []GroupRule{managerGroup, ownerGroup}
	}
	return nil
}

// AddedEarlier returns the groups that a service or an agent added to a request's rounds so far. They stay if its service changes.
func AddedEarlier(request *record.State) (added []GroupRule) {
	for _, item := range request.Fields[trait.FieldApprovals].Items {
		for _, group := range DecodeRound(item.ID, item.Value).Groups {
			for _, rule := range []GroupRule{managerGroup, ownerGroup, AgentsGroup} {
				if group.Label == rule.Label {
					added = append(added, rule)
				}
			}
		}
	}
	return added
}

// With returns the policy, which may be nil and is not modified, with further groups. It leaves out those that it already asks.
func (p *Policy) With(groups ...GroupRule) *Policy {
	if len(groups) == 0 {
		return p
	}
	extended := Policy{EscalationDays: addedEscalationDays}
	if p != nil && len(p.Groups) > 0 {
		extended = *p
	}
	for _, group := range groups {
		asksSame := func(g GroupRule) bool {
			asksOthers := g.AssetOwner || g.Colleagues || g.Role != "" || g.Team != "" || len(g.People) > 0
			return g.Manager == group.Manager && g.Owner == group.Owner && !asksOthers && !g.Advisory
		}
		if !slices.ContainsFunc(extended.Groups, asksSame) {
			extended.Groups = append(slices.Clip(extended.Groups), group)
		}
	}
	return &extended
}
