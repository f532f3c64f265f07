// Package module registers service continuity and major incidents with the program.
package module

import (
	"embed"

	"holdfast/app/scheduler"
	"holdfast/backend/engine/config"
	"holdfast/backend/itsm/area"
	"holdfast/backend/itsm/continuity/continuityconfig"
	continuityapi "holdfast/backend/itsm/continuity/httpapi"
	continuityservice "holdfast/backend/itsm/continuity/service"
)

//go:embed sample
var sample embed.FS

// Module returns everything that the continuity area adds to the program.
func Module() area.Module {
	return area.Module{
		Desk:   continuityservice.Module(),
		API:    continuityapi.Module(),
		Config: []config.Section{continuityconfig.Section()},
		Jobs:   []scheduler.Job{continuityapi.EmergencyPackJob()},
		Sample: sample,
	}
}
