package desk

import (
	"holdfast/backend/area"
	"holdfast/backend/engine/record"
)

// Kinds is the list of all kinds of records: those of the areas, and the desk's own.
func Kinds() record.Catalogue {
	return append(area.Kinds(), repositoryKinds()...)
}
