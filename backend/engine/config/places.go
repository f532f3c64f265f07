package config

import (
	"path"
	"strings"

	"holdfast/backend/area"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket"
)

// PlaceOf gives where a file is kept that people know by another path. The first released program takes in no configuration that has files of unknown names in
// its folders, and passes over folders that it does not know: the life cycles of later kinds lie in one of these, so that such devices go on following.
func PlaceOf(file string) string {
	folder, name := path.Split(file)
	if kind, yaml := strings.CutSuffix(name, ".yaml"); yaml && folder == folderLifecycles+"/" && !ticket.Is(kind) {
		return pathOfLifecycle(kind)
	}
	return file
}

func pathOfLifecycle(kind string) string { return strings.Replace(filesLifecycle, "*", kind, 1) }

// laterKinds names the kinds with a life cycle that the first released program has no file for.
func laterKinds() []string {
	var kinds []string
	for _, kind := range area.Kinds() {
		for _, field := range kind.Fields {
			if field.Rule == record.RuleState && !ticket.Is(kind.Name) {
				kinds = append(kinds, kind.Name)
			}
		}
	}
	return kinds
}
