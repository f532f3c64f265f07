package site

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/policy"
)

// RightArea groups the rights for one record type or one part of the administration.
type RightArea struct {
	Key        string    `json:"key"`
	Label      i18n.Text `json:"label"`
	CanInherit bool      `json:"canInherit" doc:"its rights follow other rights for as long as no role names them"`
	Rights     []Right   `json:"rights"`
}

// Right is one permission with the roles that have it.
type Right struct {
	Name          string            `json:"name"`
	Label         i18n.Text         `json:"label"`
	InheritedFrom i18n.Text         `json:"inheritedFrom,omitzero" doc:"the right that it currently follows"`
	Holders       map[string]string `json:"holders" doc:"by role key: the entry that grants it, which may be a wildcard"`
}

// RightAreas returns all rights of a policy, grouped by area.
func (se *Services) RightAreas(roles *policy.Policy) []RightArea {
	areas := []RightArea{}
	for _, action := range roles.Actions() {
		key := policy.AreaOf(action.Name)
		at := slices.IndexFunc(areas, func(area RightArea) bool { return area.Key == key })
		if at < 0 {
			at, areas = len(areas), append(areas, RightArea{Key: key, Label: se.areaLabel(key), CanInherit: roles.CanInherit(key)})
		}
		right := Right{Name: action.Name, Label: i18n.Term(action.Label), Holders: roles.Holders(action.Name)}
		if from, inherits := roles.Inherited(action.Name); inherits {
			right.InheritedFrom = i18n.Term(from.Label)
			if from.Label == from.Name { // only a wildcard grants it
				area := se.areaLabel(policy.AreaOf(from.Name))
				right.InheritedFrom = i18n.T("api.allRightsOf", "all permissions for {{.area}}", "area", area)
			}
		}
		areas[at].Rights = append(areas[at].Rights, right)
	}
	return areas
}

// areaLabel returns the heading for the rights of an area.
func (se *Services) areaLabel(area string) i18n.Text {
	label, isGeneral := map[string]i18n.Text{
		"ticket":        i18n.T("api.areaTickets", "Tickets"),
		"config":        i18n.T("api.areaConfiguration", "Configuration"),
		"cluster":       i18n.T("api.areaCluster", "Sync nodes"),
		"record":        i18n.T("api.areaRecords", "All records"),
		"role":          i18n.T("api.areaRoles", "Roles"),
		"approval":      i18n.T("api.areaApprovals", "Approvals"),
		"list":          i18n.T("api.areaLists", "Lists"),
		"personal_data": i18n.T("api.areaPersonalData", "Personal data"),
		"note":          i18n.T("api.areaNotes", "Internal notes"),
		"cab":           i18n.T("api.areaCAB", "Change advisory board"),
		"audit_pack":    i18n.T("api.areaAuditPacks", "Audit packs"),
	}[area]
	if isGeneral {
		return label
	}
	if kind, known := se.Kinds.Kind(area); known {
		return i18n.Term(kind.PluralLabel())
	}
	return i18n.Verbatim(area)
}
