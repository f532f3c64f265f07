// Package module registers monitoring alerts and checks with the program.
package module

import (
	"holdfast/backend/itsm/area"
	monitoringapi "holdfast/backend/itsm/monitoring/httpapi"
	monitoringservice "holdfast/backend/itsm/monitoring/service"
)

// Module returns everything that the monitoring area adds to the program.
func Module() area.Module {
	return area.Module{
		Desk:      monitoringservice.Module(),
		API:       monitoringapi.Module(),
		Extension: monitoringservice.Extension(),
		Jobs:      monitoringservice.Jobs(),
	}
}
