// Package module registers preventive maintenance with the program.
package module

import (
	"holdfast/backend/itsm/area"
	"holdfast/backend/itsm/maintenance/httpapi"
	"holdfast/backend/itsm/maintenance/service"
)

// Module returns everything that the maintenance area adds to the program.
func Module() area.Module {
	return area.Module{Desk: service.Module(), API: httpapi.Module(), Extension: service.Extension(), Jobs: service.Jobs()}
}
