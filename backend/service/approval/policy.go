package approval

import (
	"slices"

	"holdfast/backend/engine/record"
)

// GroupRule defines a group of approvers by function (owner, role, team), which is resolved to people when a round starts.
type GroupRule struct {
	File  string // the configuration file that defines it
	Label string
	Owner bool // the owner of each service that the record names
	// AssetOwner selects the owner of each asset that the record names. Colleagues selects the members of the record's team.
	AssetOwner bool
	Colleagues bool
	Manager    bool        // the person to whom the requester reports
	Role       string      // everybody who has the role
	PeerRoles  []string    // everybody who has one of these roles, which count as Role
	Team       string      // everybody in the team of that name
	People     []string    // by their login, e-mail address or name
	Seats      []record.ID // the approvers of an earlier round
	Quorum     Quorum
	Advisory   bool
	When       map[string][]string // applies only if each of these fields or form questions has one of the listed values
	// applies only if the first-year cost exceeds this, in the smallest unit of the form's currency; 0 means any cost
	CostAbove int64
}

// AppliesTo reports whether a record meets the When conditions. value returns the text of one of its fields.
func (r *GroupRule) AppliesTo(value func(field string) string) bool {
	for field, wanted := range r.When {
		if !slices.Contains(wanted, value(field)) {
			return false
		}
	}
	return true
}

// Policy defines who must approve a record.
type Policy struct {
	Groups         []GroupRule
	EscalationDays int // after this many 24-hour days, anybody whose role permits the transition may decide alone; 0 means never
}
