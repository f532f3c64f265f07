package config

import (
	"fmt"
	"slices"

	"holdfast/backend/area"
	"holdfast/backend/engine/policy"
)

// roles loads the roles, and what they may do with kinds of records that came after the first release.
func (l *loader) roles() {
	var content struct {
		Roles []policy.Role `yaml:"roles"`
	}
	d := l.read(fileRoles, &content)
	if d == nil {
		return
	}
	defer l.keep(d)
	for i, r := range content.Roles {
		if !d.keyless() {
			l.roleKeys = append(l.roleKeys, r.Key)
		}
		d.tellLater(fmt.Sprintf("roles[%d].may", i), r.May)
	}
	l.each(filesRights, func(file string) { l.rights(file, content.Roles) })
	if d.note(policy.Check(content.Roles, area.Actions()...)...); len(d.problems) > 0 {
		return
	}
	made, err := policy.New(content.Roles, area.Actions()...)
	d.fail("roles", err)
	l.made.Policy = made
}

// tellLater tells of actions that keep devices with the first release from following.
func (d *document) tellLater(path string, may []string) {
	for i, granted := range may {
		if slices.ContainsFunc(area.Actions(), func(a policy.Action) bool { return a.Name == granted }) {
			d.notice(
				d.find(fmt.Sprintf("%s[%d]", path, i)),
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
func (l *loader) rights(file string, roles []policy.Role) {
	var content struct {
		Rights []struct {
			Role string   `yaml:"role"`
			May  []string `yaml:"may"`
		} `yaml:"rights"`
	}
	d := l.read(file, &content)
	if d == nil {
		return
	}
	defer l.keep(d)
	for i, right := range content.Rights {
		at := slices.IndexFunc(roles, func(r policy.Role) bool { return r.Key == right.Role })
		if at < 0 {
			l.checkRole(d, fmt.Sprintf("rights[%d].role", i), right.Role)
			continue
		}
		// What is unknown is told here, where it stands, and grants nothing: the list of the role does without it.
		d.note(policy.Unknown(fmt.Sprintf("rights[%d].may", i), right.May, area.Actions()...)...)
		known := slices.DeleteFunc(slices.Clone(right.May), func(action string) bool {
			return len(policy.Unknown("", []string{action}, area.Actions()...)) > 0
		})
		roles[at].May = append(slices.Clip(roles[at].May), known...)
	}
}
