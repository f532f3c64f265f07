package config

import (
	"fmt"
	"slices"

	"holdfast/backend/engine/policy"
)

// loadRoles builds the access policy from the roles file and the files in rights/, which grant further actions to those roles. If the
// roles file has problems, it reports them and leaves Policy nil.
func (l *Loader) loadRoles() {
	var content struct {
		Roles []policy.Role `yaml:"roles"`
	}
	d := l.Read(fileRoles, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	for _, r := range content.Roles {
		if !d.hasInvalidKey() {
			l.roleKeys = append(l.roleKeys, r.Key)
		}
	}
	l.loadEach(filesRights, func(file string) { l.loadRights(file, content.Roles) })
	if d.addFindings(policy.Check(content.Roles, l.schema.Actions...)...); len(d.problems) > 0 {
		return
	}
	loaded, err := policy.New(content.Roles, l.schema.Actions...)
	d.AddError("roles", err)
	l.config.Policy = loaded
}

// loadRights adds the actions that a file grants to the given roles.
func (l *Loader) loadRights(file string, roles []policy.Role) {
	var content struct {
		Rights []struct {
			Role string   `yaml:"role"`
			May  []string `yaml:"may"`
		} `yaml:"rights"`
	}
	d := l.Read(file, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	for i, right := range content.Rights {
		at := slices.IndexFunc(roles, func(r policy.Role) bool { return r.Key == right.Role })
		if at < 0 {
			l.checkRole(d, fmt.Sprintf("rights[%d].role", i), right.Role)
			continue
		}
		// Unknown actions are reported here, where they are written, and are not added to the role.
		d.addFindings(policy.CheckActions(fmt.Sprintf("rights[%d].may", i), right.May, l.schema.Actions...)...)
		known := slices.DeleteFunc(slices.Clone(right.May), func(action string) bool {
			return len(policy.CheckActions("", []string{action}, l.schema.Actions...)) > 0
		})
		roles[at].May = append(slices.Clip(roles[at].May), known...)
	}
}
