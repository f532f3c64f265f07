// Package module registers problem management with the program.
package module

import (
	"holdfast/backend/itsm/area"
	problemapi "holdfast/backend/itsm/problem/httpapi"
	problemservice "holdfast/backend/itsm/problem/service"
)

// Module returns everything that the problem area adds to the program.
func Module() area.Module {
	return area.Module{
		Desk: problemservice.Module(),

		API: problemapi.Module(),

		// config

		// jobs
	}
}
