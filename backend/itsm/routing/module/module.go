// Package module registers automatic assignment, absences and the suggestions from similar tickets with the program.
package module

import (
	"holdfast/backend/itsm/area"
	routingapi "holdfast/backend/itsm/routing/httpapi"
	routingservice "holdfast/backend/itsm/routing/service"
)

// Module returns everything that the routing area adds to the program.
func Module() area.Module {
	return area.Module{Desk: routingservice.Module(), API: routingapi.Module(),
		Extension: routingservice.Extension(), Jobs: routingservice.Jobs()}
}
