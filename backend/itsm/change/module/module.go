// Package module registers change and release management with the program.
package module

import (
	"holdfast/backend/itsm/area"
	changeapi "holdfast/backend/itsm/change/httpapi"
)

// Module returns everything that the change area adds to the program.
func Module() area.Module {
	return area.Module{
		// desk

		API: changeapi.Module(),

		// config

		// jobs
	}
}
