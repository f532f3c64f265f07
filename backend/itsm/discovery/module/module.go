// Package module registers network discovery with the program.
package module

import (
	"holdfast/backend/itsm/area"
	discoveryapi "holdfast/backend/itsm/discovery/httpapi"
	discoveryservice "holdfast/backend/itsm/discovery/service"
	"holdfast/backend/scheduler"
)

// Module returns everything that the discovery area adds to the program.
func Module() area.Module {
	return area.Module{Desk: discoveryservice.Module(), API: discoveryapi.Module(),
		Extension: discoveryservice.Extension(), Jobs: []scheduler.Job{discoveryservice.ScanJob()}}
}
