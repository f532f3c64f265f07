package config

import (
	"fmt"
	"slices"

	"holdfast/backend/engine/policy"
)

// roles loads the roles, and what they may do with kinds of records that came after the first release.
func (l *Loader) roles() {
	var content struct {
		Roles []policy.Role `yaml:"roles"`
	}
	d := l.Read(fileRoles, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	for i, r := range content.Roles {
		if !d.keyless() {
			l.roleKeys = append(l.roleKeys, r.Key)
		}
		d.tellLater(fmt.Sprintf("roles[%d].may", i), r.May, l.schema.Actions)
	}
	l.each(filesRights, func(file string) { l.rights(file, content.Roles) })
	if d.note(policy.Check(content.Roles, l.schema.Actions...)...); len(d.problems) > 0 {
		return
	}
	made, err := policy.New(content.Roles, l.schema.Actions...)
	d.AddError("roles", err)
	l.config.Policy = made
}

// tellLater tells of actions that keep devices with the first release from following.
func (d *Document) tellLater(path string, may []string, later []policy.Action) {
	for i, granted := range may {
		if slices.ContainsFunc(later, func(a policy.Action) bool { return a.Name == granted }) {
			d.AddNoticeAt(
				d.Locate(fmt.Sprintf("%s[%d]", path, i)),
				fmt.Sprintf(
					"Devices with the first release of Holdfast stop following the configuration because of %q. Grant it in a file of the folder rights/ instead.",
					granted,
				),
				nil,
			)
		}
	}
}

// rights adds to the roles what a file grants them.
func (l *Loader) rights(file string, roles []policy.Role) {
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
		// What is unknown is told here, where it stands, and grants nothing: the list of the role does without it.
		d.note(policy.Unknown(fmt.Sprintf("rights[%d].may", i), right.May, l.schema.Actions...)...)
		known := slices.DeleteFunc(slices.Clone(right.May), func(action string) bool {
			return len(policy.Unknown("", []string{action}, l.schema.Actions...)) > 0
		})
		roles[at].May = append(slices.Clip(roles[at].May), known...)
	}
}
