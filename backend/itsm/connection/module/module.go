// Package module registers what all connections share with the program.
package module

import (
	"holdfast/backend/desk"
	"holdfast/backend/itsm/area"
	"holdfast/backend/itsm/connection"
	connectionapi "holdfast/backend/itsm/connection/httpapi"
)

// Module returns everything that the connection area adds to the program.
func Module() area.Module {
	return area.Module{Desk: desk.Module{Kinds: connection.Kinds()}, API: connectionapi.Module()}
}
