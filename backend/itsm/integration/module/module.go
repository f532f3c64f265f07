// Package module registers connections to other systems with the program.
package module

import (
	"holdfast/backend/itsm/area"
	integrationapi "holdfast/backend/itsm/integration/httpapi"
)

// Module returns everything that the integration area adds to the program.
func Module() area.Module {
	return area.Module{
		// desk

		API: integrationapi.Module(),

		// config

		// jobs
	}
}
