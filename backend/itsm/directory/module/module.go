// Package module registers directories with the program.
package module

import (
	"holdfast/backend/itsm/area"
	directoryapi "holdfast/backend/itsm/directory/httpapi"
	directoryservice "holdfast/backend/itsm/directory/service"
)

// Module returns everything that the directory area adds to the program.
func Module() area.Module {
	return area.Module{Desk: directoryservice.Module(), API: directoryapi.Module(), Extension: directoryservice.Extension()}
}
