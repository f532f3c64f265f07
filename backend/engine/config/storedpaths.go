package config

import (
	"path"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
)

// StoredPath returns the path of a file, given another by which people or scripts know it: one in a former folder, or workflows/KIND.yaml
// for a workflow that belongs in workflows/kinds/.
func (s *Schema) StoredPath(file string) string {
	folder, name := path.Split(file)
	if kind, isYAML := strings.CutSuffix(name, ".yaml"); isYAML && folder == folderWorkflows+"/" && !s.hasOwnWorkflowFile(kind) {
		return laterWorkflowPath(kind)
	}
	current, _ := currentPath(file)
	return current
}

// laterWorkflowPath returns where the workflow of one of the laterKinds is stored.
func laterWorkflowPath(kind string) string { return strings.Replace(filesLaterWorkflow, "*", kind, 1) }

// hasOwnWorkflowFile reports whether an ITSM area lists workflows/<kind>.yaml among the files of its own configuration section.
func (s *Schema) hasOwnWorkflowFile(kind string) bool {
	file := folderWorkflows + "/" + kind + ".yaml"
	return slices.ContainsFunc(s.Sections, func(section Section) bool {
		return slices.ContainsFunc(section.Files, func(shape FileShape) bool { return shape.Pattern == file })
	})
}

// laterKinds returns the kinds whose workflow is built in, unless a file in workflows/kinds/ replaces it.
func (s *Schema) laterKinds() []string {
	var kinds []string
	for _, kind := range s.Kinds {
		for _, field := range kind.Fields {
			if field.Rule == record.RuleState && !s.hasOwnWorkflowFile(kind.Name) {
				kinds = append(kinds, kind.Name)
			}
		}
	}
	return kinds
}
