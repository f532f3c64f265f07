// Package module registers risk, compliance and privacy with the program.
package module

import (
	"embed"

	"holdfast/backend/engine/config"
	"holdfast/backend/itsm/area"
	"holdfast/backend/itsm/governance/governanceconfig"
	governanceapi "holdfast/backend/itsm/governance/httpapi"
	governanceservice "holdfast/backend/itsm/governance/service"
)

//go:embed sample
var sample embed.FS

// Module returns everything that the governance area adds to the program.
func Module() area.Module {
	return area.Module{
		Desk:      governanceservice.Module(),
		API:       governanceapi.Module(),
		Extension: governanceservice.Extension(),
		Config:    []config.Section{governanceconfig.Section()},
		Jobs:      governanceservice.Jobs(),
		Sample:    sample,
	}
}
