package configedit

import (
	"context"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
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
func RightAreas(kinds record.Catalogue, roles *policy.Policy) []RightArea {
	areas := []RightArea{}
	for _, action := range roles.Actions() {
		key := policy.AreaOf(action.Name)
		at := slices.IndexFunc(areas, func(area RightArea) bool { return area.Key == key })
		if at < 0 {
			at, areas = len(areas), append(areas, RightArea{Key: key, Label: areaLabel(kinds, key), CanInherit: roles.CanInherit(key)})
		}
		right := Right{Name: action.Name, Label: i18n.Term(action.Label), Holders: roles.Holders(action.Name)}
		if from, inherits := roles.Inherited(action.Name); inherits {
			right.InheritedFrom = i18n.Term(from.Label)
			if from.Label == from.Name { // only a wildcard grants it
				area := areaLabel(kinds, policy.AreaOf(from.Name))
				right.InheritedFrom = i18n.T("api.allRightsOf", "all permissions for {{.area}}", "area", area)
			}
		}
		areas[at].Rights = append(areas[at].Rights, right)
	}
	return areas
}

// areaLabel returns the heading for the rights of an area.
func areaLabel(kinds record.Catalogue, area string) i18n.Text {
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
	if kind, known := kinds.Kind(area); known {
		return i18n.Term(kind.PluralLabel())
	}
	return i18n.Verbatim(area)
}

// RoleMatrix shows the roles of the configuration draft with their rights.
type RoleMatrix struct {
	Roles    []RoleView      `json:"roles" doc:"empty while their files have problems"`
	Areas    []RightArea     `json:"areas"`
	Rules    map[string]bool `json:"rules" doc:"whether each access rule, such as change_approval, is turned on"`
	Problems []ConfigProblem `json:"problems"`
	Followed []i18n.Text     `json:"followed" doc:"after an edit: the rights that changed too, because they are inherited from the edited one"`
}

// RoleView is one role.
type RoleView struct {
	Key         string `json:"key"`
	Label       string `json:"label"`
	Description string `json:"description"`
	Everything  bool   `json:"everything" doc:"it has all rights, including those of later releases"`
	People      int    `json:"people" doc:"how many people have it"`
}

// RoleEdit is one edit of the roles matrix.
type RoleEdit struct {
	Op          string `json:"op" enum:"grant,revoke,inherit,add,rename,remove,enable,disable"`
	Role        string `json:"role,omitempty" maxLength:"64" doc:"a role's key"`
	Name        string `json:"name,omitempty" doc:"for grant and revoke: a right or a wildcard; for inherit: an area; otherwise a rule"`
	Label       string `json:"label,omitempty" maxLength:"200" doc:"for add and rename"`
	Description string `json:"description,omitempty" maxLength:"1000" doc:"for add and rename"`
}

// accessRules returns the switches of an Access by their names in the configuration.
func accessRules(access *config.Access) map[string]*bool {
	return map[string]*bool{
		"change_approval": &access.Duties.ChangeApproval, "access_grants": &access.Duties.AccessGrants,
		"require_permission": &access.Exports.RequirePermission, "shared_approver": &access.Duties.SharedApprover,
	}
}

// BuildRoleMatrix returns the matrix of the draft.
func BuildRoleMatrix(ctx context.Context, r *Editor) (RoleMatrix, error) {
	access, problems, err := r.Repository.Access(ctx)
	matrix := RoleMatrix{
		Roles: []RoleView{}, Areas: []RightArea{}, Rules: map[string]bool{}, Problems: problems, Followed: []i18n.Text{},
	}
	if access.Policy == nil {
		return matrix, err
	}
	for _, role := range access.Policy.Roles() {
		matrix.Roles = append(matrix.Roles, RoleView{
			Key: role.Key, Label: role.Label, Description: role.Description, Everything: slices.Contains(role.May, policy.Everything),
			People: len(r.Desk.Having(identity.Person, map[string][]string{identity.FieldRoles: {role.Key}})),
		})
	}
	for name, isOn := range accessRules(&access) {
		matrix.Rules[name] = *isOn
	}
	matrix.Areas = RightAreas(r.Kinds, access.Policy)
	return matrix, nil
}

// EditRoles saves one edit of the matrix in the draft, and returns the new matrix.
func EditRoles(ctx context.Context, r *Editor, in *RoleEdit) (RoleMatrix, error) {
	followed := []i18n.Text{}
	err := r.Repository.EditAccess(ctx, func(before config.Access) (config.Access, error) {
		after, err := in.apply(before)
		if err == nil && (in.Op == "grant" || in.Op == "revoke") && in.Name != policy.Everything {
			followed = followingRights(before.Policy, after.Policy, in.Role, policy.AreaOf(in.Name))
		}
		return after, err
	})
	if err != nil {
		return RoleMatrix{}, err
	}
	matrix, err := BuildRoleMatrix(ctx, r)
	matrix.Followed = followed
	return matrix, err
}

// apply returns the roles and access rules as they are after the edit, without saving them. It fails with fault.Conflict if a role to add
// exists already, or one to rename does not.
func (e *RoleEdit) apply(access config.Access) (_ config.Access, err error) {
	const op = "api.editRoles"
	switch roles, label := access.Policy, strings.TrimSpace(e.Label); e.Op {
	case "grant", "revoke":
		access.Policy, err = roles.WithRight(e.Role, e.Name, e.Op == "grant")
	case "inherit":
		access.Policy, err = roles.WithInheritance(e.Name)
	case "remove":
		access.Policy, err = roles.WithoutRole(e.Role)
	case "add", "rename":
		if label == "" {
			return access, fault.New(fault.Invalid, op, i18n.T("api.roleNeedsName", "Enter a name for the role."))
		}
		if roles.Has(e.Role) != (e.Op == "rename") {
			return access, fault.New(fault.Conflict, op, i18n.T("api.rolesChanged", "The roles were changed elsewhere. Reload the page."))
		}
		access.Policy, err = roles.WithRole(e.Role, label, strings.TrimSpace(e.Description))
	default:
		rule := accessRules(&access)[e.Name]
		if rule == nil {
			return access, fault.New(fault.Invalid, op, i18n.T("api.unknownRule", "There is no access rule “{{.name}}”.", "name", e.Name))
		}
		*rule = e.Op == "enable"
	}
	return access, err
}

// followingRights returns the labels of the rights outside an area that a role has gained or lost between two policies.
func followingRights(before, after *policy.Policy, role, area string) []i18n.Text {
	labels := []i18n.Text{}
	for _, action := range after.Actions() {
		if policy.AreaOf(action.Name) != area && (before.Holders(action.Name)[role] == "") != (after.Holders(action.Name)[role] == "") {
			labels = append(labels, i18n.Term(action.Label))
		}
	}
	return labels
}
