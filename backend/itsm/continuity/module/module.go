// Package module registers service continuity and major incidents with the program.
package module

import (
	"embed"

	"holdfast/backend/engine/config"
	"holdfast/backend/itsm/area"
	"holdfast/backend/itsm/continuity/continuityconfig"
	continuityapi "holdfast/backend/itsm/continuity/httpapi"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/scheduler"
)

//go:embed sample
var sample embed.FS

// Module returns everything that the continuity area adds to the program.
func Module() area.Module {
	return area.Module{
		Desk:      continuityservice.Module(),
		API:       continuityapi.Module(),
		Extension: continuityapi.Extension(),
		Config:    []config.Section{continuityconfig.Section()},
		Jobs:      []scheduler.Job{continuityservice.EmergencyPackJob()},
		Sample:    sample,
	}
}
