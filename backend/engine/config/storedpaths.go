package config

import (
	"path"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
)

// StoredPath returns the path at which a file is stored, given the path by which people know it. The first release rejects a configuration
// with unknown file names in the folders that it knows, but ignores unknown folders. The workflows of kinds that were added later are
// therefore stored in a new folder, so that devices with that release keep following the configuration.
func (s *Schema) StoredPath(file string) string {
	folder, name := path.Split(file)
	if kind, isYAML := strings.CutSuffix(name, ".yaml"); isYAML && folder == folderWorkflows+"/" && !s.hasOwnWorkflowFile(kind) {
		return laterWorkflowPath(kind)
	}
	return file
}

// laterWorkflowPath returns where the workflow of a kind that was added after the first release is stored; see StoredPath.
func laterWorkflowPath(kind string) string { return strings.Replace(filesLaterWorkflow, "*", kind, 1) }

// hasOwnWorkflowFile reports whether an ITSM area lists workflows/<kind>.yaml among the files of its own configuration section.
func (s *Schema) hasOwnWorkflowFile(kind string) bool {
	file := folderWorkflows + "/" + kind + ".yaml"
	return slices.ContainsFunc(s.Sections, func(section Section) bool {
		return slices.ContainsFunc(section.Files, func(shape FileShape) bool { return shape.Pattern == file })
	})
}

// laterKinds returns the kinds with a workflow for which the first release has no file.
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
