package site

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
)

// IsUnenforced reports whether a permission is one for exporting, on a site that does not enforce those. Nor does an old copy,
// because an export is the only way for its one user to retrieve work that never synced.
func IsUnenforced(v *Services, permission string) bool {
	isExport := permission == policy.RecordExport ||
		slices.ContainsFunc(policy.ExportActions(), func(action policy.Action) bool { return action.Name == permission })
	return isExport && (v.IsOldCopy || !v.Config.Published().Configuration().Exports.RequirePermission)
}

// CheckPermission fails with fault.Forbidden unless the actor has a permission or does not need it. The operator of a node that belongs to
// no person has no roles, and needs none.
func CheckPermission(v *Services, permission string) error {
	if permission == "" || v.Actor.Person == (record.ID{}) || IsUnenforced(v, permission) {
		return nil
	}
	roles, err := desk.RolesOf(v.Desk.Views(), v.Actor.Person)
	if err != nil {
		return err
	}
	if decision := v.Desk.Rulebook().Policy.May(roles, permission); !decision.Allowed {
		return fault.New(fault.Forbidden, "api.admit", decision.Reason)
	}
	return nil
}

// Me is the current user of this device.
type Me struct {
	Person *Ref            `json:"person"`
	Site   string          `json:"site"`
	May    map[string]bool `json:"may" doc:"the actions that the user's roles allow"`
}

// GetMe returns the current user, their site, and whether their roles allow each action.
func GetMe(_ context.Context, r *ReadContext) (Me, error) {
	var actions []string
	for _, action := range append(policy.Actions(), desk.Actions(r.Kinds)...) {
		actions = append(actions, action.Name)
	}
	may, err := r.Desk.May(r.Actor.Person, actions)
	for action, isAllowed := range may {
		may[action] = isAllowed || IsUnenforced(r.Services, action)
	}
	return Me{Person: r.Ref(r.Actor.Person), Site: r.Actor.Site, May: may}, err
}

// RolesWith returns the keys of the roles that grant a permission.
func RolesWith(d *desk.Desk, permission string) (keys []string) {
	rules := d.Rulebook().Policy
	for _, role := range rules.Roles() {
		if rules.May([]string{role.Key}, permission).Allowed {
			keys = append(keys, role.Key)
		}
	}
	return keys
}
