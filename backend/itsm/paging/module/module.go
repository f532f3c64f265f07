// Package module registers notification channels with the program.
package module

import (
	"holdfast/backend/itsm/area"
	pagingapi "holdfast/backend/itsm/paging/httpapi"
	pagingservice "holdfast/backend/itsm/paging/service"
)

// Module returns everything that the paging area adds to the program.
func Module() area.Module {
	return area.Module{Desk: pagingservice.Module(), API: pagingapi.Module(), Extension: pagingservice.Extension()}
}
