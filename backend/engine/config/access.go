package config

import (
	"maps"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/policy"
)

// fileMatrixRights takes the areas' permissions (Schema.Actions) that the roles matrix grants.
const fileMatrixRights = "rights/roles.yaml"

// Access is the part of a configuration that says who may do what. It is spread over roles.yaml, rights/ and access/.
type Access struct {
	Policy  *policy.Policy
	Duties  policy.Duties
	Exports ExportPolicy
}

// LoadAccess reads the roles and the access rules, whatever problems other files have. If there are problems, Policy is nil.
func (s *Schema) LoadAccess(tree Tree) (Access, []Problem) {
	l := &Loader{schema: s, tree: tree, config: &Configuration{schema: s, Exports: defaultExportPolicy}}
	l.loadRoles()
	l.loadEach(FileDuties, l.loadDuties)
	l.loadEach(fileExports, l.loadExports)
	if len(l.problems) > 0 {
		return Access{}, l.problems
	}
	return Access{Policy: l.config.Policy, Duties: l.config.Duties, Exports: l.config.Exports}, nil
}

// EditAccess loads the access settings from a tree, passes them to edit, and returns a copy of the tree with the result written to its
// files. Comments, and entries that this release does not know, are preserved. It fails with fault.Invalid if the files have problems
// before or after the edit.
func (s *Schema) EditAccess(tree Tree, edit func(Access) (Access, error)) (Tree, error) {
	const op = "config.EditAccess"
	before, _ := s.LoadAccess(tree)
	if before.Policy == nil {
		return nil, fault.New(fault.Invalid, op, i18n.T("config.fixRolesFirst", "The roles have errors. Correct them in the files first."))
	}
	after, err := edit(before)
	if err != nil {
		return nil, err
	}
	files := accessFiles{}
	for _, file := range append(tree.Matching(filesRights), fileRoles, FileDuties, fileExports) {
		parsed, _ := ParseYAML(tree[file])
		files[file], _ = parsed.(map[string]any)
	}
	changed := files.setRoles(before.Policy.Roles(), after.Policy.Roles())
	if after.Duties != before.Duties {
		duties := files.content(FileDuties)
		duties["change_approval"], duties["access_grants"] = after.Duties.ChangeApproval, after.Duties.AccessGrants
		if after.Duties.SharedApprover != before.Duties.SharedApprover {
			duties["shared_approver"] = after.Duties.SharedApprover
		}
		changed[FileDuties] = true
	}
	if after.Exports != before.Exports {
		files.content(fileExports)["require_permission"], changed[fileExports] = after.Exports.RequirePermission, true
	}
	edited := maps.Clone(tree)
	for file := range changed {
		if rights, isRights := files[file]["rights"].([]any); isRights && len(rights) == 0 {
			delete(edited, file)
		} else if edited[file], err = Rewrite(tree[file], files[file], s.shapeOf(file)); err != nil {
			return nil, err
		}
	}
	if _, problems := s.LoadAccess(edited); len(problems) > 0 {
		return nil, fault.New(fault.Invalid, op, problems[0].What)
	}
	return edited, nil
}

// accessFiles holds the parsed content of the files that Access is read from, by path.
type accessFiles map[string]map[string]any

// content returns the content of a file, which it creates if necessary.
func (f accessFiles) content(file string) map[string]any {
	if f[file] == nil {
		f[file] = map[string]any{}
	}
	return f[file]
}

// setRoles applies the differences between the roles before and after to the parsed files, and returns the paths of the changed files.
func (f accessFiles) setRoles(before, after []policy.Role) map[string]bool {
	changed := map[string]bool{}
	for _, file := range slices.Collect(maps.Keys(f)) {
		changed[file] = f.dropRevoked(file, before, after)
	}
	for _, role := range after {
		var was policy.Role
		if at := slices.IndexFunc(before, func(r policy.Role) bool { return r.Key == role.Key }); at >= 0 {
			was = before[at]
		}
		if role.Key != was.Key || role.Label != was.Label || role.Description != was.Description {
			entry := f.entryOf(fileRoles, role.Key)
			entry["label"], entry["description"], changed[fileRoles] = role.Label, role.Description, true
			if role.Description == "" {
				delete(entry, "description")
			}
		}
		for _, action := range role.May {
			if slices.Contains(was.May, action) {
				continue
			}
			file := fileRoles
			if len(policy.CheckActions("", []string{action})) > 0 {
				file = fileMatrixRights
			}
			entry := f.entryOf(file, role.Key)
			may, _ := entry["may"].([]any)
			entry["may"], changed[file] = append(may, action), true
		}
	}
	maps.DeleteFunc(changed, func(_ string, is bool) bool { return !is })
	return changed
}

// accessKeys returns the name of a file's list of roles, and of the entry that holds a role's key.
func accessKeys(file string) (list, key string) {
	if file == fileRoles {
		return "roles", "key"
	}
	return "rights", "role"
}

// entryOf returns a role's entry in a file, which it adds without permissions if necessary.
func (f accessFiles) entryOf(file, role string) map[string]any {
	list, key := accessKeys(file)
	entries, _ := f.content(file)[list].([]any)
	for _, item := range entries {
		if entry, _ := item.(map[string]any); entry[key] == role {
			return entry
		}
	}
	entry := map[string]any{key: role, "may": []any{}}
	f[file][list] = append(entries, entry)
	return entry
}

// dropRevoked removes from a file the roles and permissions that before has and after lacks, and reports whether there were any.
func (f accessFiles) dropRevoked(file string, before, after []policy.Role) (changed bool) {
	list, key := accessKeys(file)
	entries, _ := f[file][list].([]any)
	kept := []any{}
	for _, item := range entries {
		entry, _ := item.(map[string]any)
		isRole := func(r policy.Role) bool { return entry[key] == r.Key }
		was, is := slices.IndexFunc(before, isRole), slices.IndexFunc(after, isRole)
		if was >= 0 && is < 0 {
			changed = true
			continue
		}
		may, _ := entry["may"].([]any)
		rest := slices.DeleteFunc(slices.Clone(may), func(granted any) bool {
			action, _ := granted.(string)
			return was >= 0 && slices.Contains(before[was].May, action) && !slices.Contains(after[is].May, action)
		})
		if len(rest) < len(may) {
			if entry["may"], changed = rest, true; len(rest) == 0 && file != fileRoles {
				continue
			}
		}
		kept = append(kept, item)
	}
	if changed {
		f[file][list] = kept
	}
	return changed
}
