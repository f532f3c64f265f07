// Package module registers service continuity and major incidents with the program.
package module

import (
	"holdfast/backend/itsm/area"
	continuityapi "holdfast/backend/itsm/continuity/httpapi"
)

// Module returns everything that the continuity area adds to the program.
func Module() area.Module {
	return area.Module{
		// desk

		API: continuityapi.Module(),

		// config

		// jobs
	}
}
