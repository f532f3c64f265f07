// Package module registers network discovery with the program.
package module

import (
	"holdfast/app/scheduler"
	"holdfast/backend/itsm/area"
	discoveryapi "holdfast/backend/itsm/discovery/httpapi"
	discoveryservice "holdfast/backend/itsm/discovery/service"
)

// Module returns everything that the discovery area adds to the program.
func Module() area.Module {
	return area.Module{Desk: discoveryservice.Module(), API: discoveryapi.Module(), Jobs: []scheduler.Job{discoveryapi.ScanJob()}}
}
