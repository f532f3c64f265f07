// Package module registers connections to other systems with the program.
package module

import (
	"holdfast/backend/engine/config"
	"holdfast/backend/itsm/area"
	integrationapi "holdfast/backend/itsm/integration/httpapi"
	"holdfast/backend/itsm/integration/integrationconfig"
	integrationservice "holdfast/backend/itsm/integration/service"
)

// Module returns everything that the integration area adds to the program.
func Module() area.Module {
	return area.Module{
		Desk:      integrationservice.Module(),
		API:       integrationapi.Module(),
		Extension: integrationservice.Extension(),
		Config:    []config.Section{integrationconfig.Section()},
	}
}
