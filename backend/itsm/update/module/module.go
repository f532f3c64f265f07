// Package module registers software updates with the program.
package module

import (
	"holdfast/backend/itsm/area"
	updateservice "holdfast/backend/itsm/update/service"
)

// Module returns the area's kind and rules. The program adds the routes itself, because they need its installer.
func Module() area.Module {
	return area.Module{Desk: updateservice.Module(), Extension: updateservice.Extension()}
}
