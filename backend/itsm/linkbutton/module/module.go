// Package module registers the link buttons with the program.
package module

import (
	"holdfast/backend/engine/config"
	"holdfast/backend/itsm/area"
	"holdfast/backend/itsm/linkbutton/httpapi"
	"holdfast/backend/itsm/linkbutton/linkbuttonconfig"
)

// Module returns everything that the link buttons add to the program.
func Module() area.Module {
	return area.Module{API: httpapi.Module(), Config: []config.Section{linkbuttonconfig.Section()}}
}
