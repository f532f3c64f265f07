// Package module registers on-call rotas, notifications and leavers with the program.
package module

import (
	"embed"

	"holdfast/backend/engine/config"
	"holdfast/backend/itsm/area"
	peopleapi "holdfast/backend/itsm/people/httpapi"
	"holdfast/backend/itsm/people/peopleconfig"
	peopleservice "holdfast/backend/itsm/people/service"
)

//go:embed sample
var sample embed.FS

// Module returns everything that the people area adds to the program.
func Module() area.Module {
	return area.Module{
		Desk:      peopleservice.Module(),
		API:       peopleapi.Module(),
		Extension: peopleservice.Extension(),
		Config:    []config.Section{peopleconfig.Section()},
		Sample:    sample,
	}
}
