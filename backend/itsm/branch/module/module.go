// Package module registers the daily work of sites with the program.
package module

import (
	"holdfast/backend/itsm/area"
	"holdfast/backend/itsm/branch/httpapi"
	"holdfast/backend/itsm/branch/service"
)

// Module returns everything that the branch area adds to the program.
func Module() area.Module {
	return area.Module{
		Desk: service.Module(), API: httpapi.Module(), Jobs: service.Jobs(), Extension: service.Extension(), Lists: service.Lists(),
	}
}
