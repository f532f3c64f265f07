// Package module registers staff alerts with the program.
package module

import (
	"holdfast/backend/itsm/area"
	"holdfast/backend/itsm/staffalert/httpapi"
	"holdfast/backend/itsm/staffalert/service"
)

// Module returns everything that staff alerts add to the program. Their sending job belongs to the pager.
func Module() area.Module {
	return area.Module{Desk: service.Module(), API: httpapi.Module(), Extension: service.Extension()}
}
